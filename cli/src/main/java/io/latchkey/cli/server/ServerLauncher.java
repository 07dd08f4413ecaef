package io.latchkey.cli.server;

import io.latchkey.cli.LatchkeyCommand;
import io.latchkey.cli.support.Background;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.ProcessTree;
import io.latchkey.server.NodeProcess;
import io.latchkey.server.ProcessContext;
import io.latchkey.server.backup.ImportTarget;
import io.latchkey.server.logging.LogSetup;
import io.latchkey.server.settings.ConfigException;
import io.latchkey.server.settings.ResolvedSettings;
import io.latchkey.server.settings.SettingsLoader;
import io.latchkey.server.setup.ServerConfig;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs {@code latchkey server} with parsed arguments.
 *
 * @param output receives the configuration errors, line by line
 */
public record ServerLauncher(ProcessContext context, ServerArguments arguments, Consumer<String> output) {
    private static final long PARENT_POLL_MILLIS = 300;

    /** Not a constant, because every command calls {@link #runIfSimple}, and most never initialize logging. */
    private static Logger log() {
        return LoggerFactory.getLogger(ServerLauncher.class);
    }

    /**
     * Runs a server without {@link LatchkeyCommand} if its command line is simple.
     *
     * @param err receives the configuration errors
     * @return the exit code, or null if the command line is not simple and nothing was done
     */
    public static @Nullable Integer runIfSimple(ProcessContext context, PrintWriter err, String... args) {
        ServerArguments arguments = ServerArguments.parseSimple(args);
        if (arguments == null) {
            return null;
        }
        Consumer<String> output = line -> err.println("latchkey " + ServerArguments.COMMAND + ": " + line);
        try {
            return new ServerLauncher(context, arguments, output).run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return ExitCode.INTERRUPTED;
        } catch (RuntimeException e) {
            e.printStackTrace(err); // As for any command, the process must exit even if other threads are running.
            return ExitCode.FAILED;
        } finally {
            err.flush();
        }
    }

    /** @return the exit code, once the server has stopped */
    public int run() throws InterruptedException {
        ServerConfig config;
        try {
            // A training run must not open the journal or contact the peers that the real server's variables name.
            Map<String, String> environment = arguments.rehearse() ? Map.of() : context.environment();
            ResolvedSettings settings = SettingsLoader.load(arguments.file(), environment, arguments.settings());
            LogSetup.apply(settings);
            config = ServerConfig.of(settings);
            settings.notices().forEach(notice -> log().warn("{}", notice));
        } catch (ConfigException e) {
            String.valueOf(e.getMessage()).lines().forEach(output);
            return ExitCode.USAGE;
        }
        if (!config.ignoreZooKeeper() && hasZooKeeperData(config)) {
            return ExitCode.FAILED;
        }
        if (arguments.rehearse()) {
            new ClassArchiveRun(config.dataDir().resolve("rehearsal")).run();
        }
        return new NodeProcess(config, context).run(shutdownTrigger()) ? ExitCode.OK : ExitCode.FAILED;
    }

    private boolean hasZooKeeperData(ServerConfig config) {
        try {
            String problem = ZooKeeperDataCheck.problem(
                    config.dataDir(), config.logDir(), config.logDir().resolve("journal"));
            if (problem != null) {
                output.accept(problem);
            }
            return problem != null;
        } catch (IOException e) {
            output.accept("cannot read " + config.dataDir() + ": " + e);
            return true;
        }
    }

    /**
     * Completes when the parent process exits, so that its crash leaves no orphaned nodes, or when standard input
     * closes, which the parent can also trigger deliberately.
     */
    private CompletableFuture<?> shutdownTrigger() {
        Long parent = arguments.parent();
        if (parent == null) {
            return new CompletableFuture<>();
        }
        return Background.supply("parent", () -> {
            if (parent == ServerArguments.STANDARD_INPUT) {
                readToEnd();
                return true;
            }
            Optional<ProcessHandle> process = ProcessHandle.of(parent);
            while (process.isPresent() && ProcessTree.isRunning(process.get())) {
                TimeUnit.MILLISECONDS.sleep(PARENT_POLL_MILLIS);
            }
            return true;
        });
    }

    private void readToEnd() {
        try {
            context.stdin().transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            log().info("cannot read standard input; treating it as closed", e);
        }
    }

    /**
     * Detects ZooKeeper data in a data directory, as when a server is started with a ZooKeeper server's {@code
     * zoo.cfg}. It must be imported first, or the server would serve an empty tree to applications that expect their
     * data.
     */
    static final class ZooKeeperDataCheck {
        private static final String DIRECTORY = "version-2";
        private static final String FILES = "{snapshot,log}.*";

        private ZooKeeperDataCheck() {}

        /**
         * Returns why the server must not start there, and what to do.
         *
         * @param own this server's journal directory
         * @return null if there is no ZooKeeper data, or this server already has its own data there
         * @throws IOException if the directory cannot be read
         */
        static @Nullable String problem(Path dataDir, Path logDir, Path own) throws IOException {
            for (Path dir : List.of(dataDir, logDir)) {
                if (Files.exists(dir.resolve(ImportTarget.UNFINISHED)) && !Files.exists(own)) {
                    return "an import or restore into " + dir + " was interrupted; run it again, or delete "
                            + dir.resolve(ImportTarget.UNFINISHED) + " to start with empty data";
                }
            }
            List<Path> found = new ArrayList<>();
            for (Path dir : dataDir.equals(logDir) ? List.of(dataDir) : List.of(dataDir, logDir)) {
                Path theirs = dir.resolve(DIRECTORY);
                if (Files.isDirectory(theirs)) {
                    try (DirectoryStream<Path> files = Files.newDirectoryStream(theirs, FILES)) {
                        files.forEach(found::add);
                    }
                }
            }
            if (found.isEmpty() || Files.exists(own)) {
                return null;
            }
            return found.get(0).getParent() + " contains Apache ZooKeeper data (files: " + found.size()
                    + "), which this server would ignore. Stop ZooKeeper and import it with: "
                    + command(dataDir, logDir)
                    + ". To import from a running ZooKeeper, use a separate data.dir and run: latchkey import zookeeper"
                    + " --live HOST:PORT. To start with empty data anyway, set data.ignoreZooKeeper: true";
        }

        /**
         * Returns the command that imports the data into the directory next to ZooKeeper's where this server looks for
         * it.
         */
        private static String command(Path dataDir, Path logDir) {
            String command = "latchkey import zookeeper " + dataDir;
            return dataDir.equals(logDir)
                    ? command + " --data-dir " + dataDir
                    : command + " --zookeeper-logs " + logDir + " --data-dir " + dataDir + " --data-log-dir " + logDir;
        }
    }
}
