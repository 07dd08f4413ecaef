package io.latchkey.zab.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.core.DurableState;
import io.latchkey.zab.core.Zxid;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Repeatedly kills a process that appends to the same directory. */
@Tag("e2e")
class KillTest {
    private static final int KILLS = 4;

    @TempDir
    private Path dir;

    @Test
    void acknowledged_appends_survive_sigkill() throws Exception {
        Random random = new Random(5);
        long acknowledged = 0;
        for (int i = 0; i < KILLS; i++) {
            Process child = ChildJvm.start(Appender.class, dir.toString());
            try {
                acknowledged = killAfter(child, acknowledged + 50 + random.nextInt(1500));
            } finally {
                child.destroyForcibly();
            }
            DurableState state = Disk.stateOf(dir);
            assertThat((long) state.log().size()).as("kill %d", i).isGreaterThanOrEqualTo(acknowledged);
            assertThat(state.log())
                    .allSatisfy(p -> assertThat(p.txn())
                            .isEqualTo(Disk.proposal(p.zxid(), p.txn().length).txn()));
        }
    }

    /** Kills the child once it has acknowledged {@code counter}, and returns the last counter that it reported. */
    private static long killAfter(Process child, long counter) throws IOException, InterruptedException {
        long acknowledged = 0;
        try (BufferedReader reports = child.inputReader()) {
            for (String line = reports.readLine(); line != null; line = reports.readLine()) {
                if (!line.startsWith("acked ")) {
                    continue;
                }
                acknowledged = Long.parseLong(line.substring("acked ".length()));
                if (acknowledged >= counter) {
                    // Process.destroyForcibly() would close the output that has not been read yet.
                    child.toHandle().destroyForcibly();
                }
            }
        }
        assertThat(child.waitFor(300, TimeUnit.SECONDS)).isTrue();
        assertThat(acknowledged)
                .as("the child process exited before it was killed")
                .isGreaterThanOrEqualTo(counter);
        return acknowledged;
    }

    /** Appends until it is killed, and reports what is durable. */
    static final class Appender {
        private Appender() {}

        public static void main(String[] arguments) throws IOException {
            DiskStorage storage = Disk.open(Path.of(arguments[0]));
            DurableState state = storage.recover();
            long next = state.log().isEmpty()
                    ? 1
                    : Zxid.counter(state.log().getLast().zxid()) + 1;
            Random random = new Random(next);
            while (true) {
                int batch = 1 + random.nextInt(20);
                for (int i = 0; i < batch; i++) {
                    storage.journal()
                            .append(new JournalRecord.Append(Disk.proposal(Disk.z(next++), 8 + random.nextInt(1500))));
                }
                storage.journal().force();
                System.out.println("acked " + (next - 1));
            }
        }
    }
}
