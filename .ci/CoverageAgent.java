import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Timer;
import java.util.TimerTask;
import org.jacoco.agent.rt.RT;

/**
 * Saves the JaCoCo data of one JVM periodically. JaCoCo saves it only on a normal exit, but most processes that the
 * tests start are killed. Used by {@code bin/coverage}.
 */
public final class CoverageAgent extends TimerTask {
    private static final long PERIOD_MILLIS = 1000;

    private final Path file;

    private CoverageAgent(Path file) {
        this.file = file;
    }

    public static void premain(String directory) {
        // Some tests run a server as another user.
        if (!Files.isWritable(Path.of(directory))) {
            return;
        }
        String name = ProcessHandle.current().pid() + "-" + System.currentTimeMillis() + ".exec";
        CoverageAgent agent = new CoverageAgent(Path.of(directory, name));
        new Timer("coverage", true).schedule(agent, PERIOD_MILLIS, PERIOD_MILLIS);
        Runtime.getRuntime().addShutdownHook(new Thread(agent, "coverage-at-exit"));
    }

    @Override
    public synchronized void run() {
        try {
            Path partial = Files.write(Path.of(file + ".tmp"), RT.getAgent().getExecutionData(false));
            Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
