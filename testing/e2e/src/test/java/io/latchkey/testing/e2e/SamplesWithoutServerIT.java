package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the samples when no server is running or the server crashes. */
@Tag("e2e")
class SamplesWithoutServerIT {
    private static final String LONG = "600";

    @TempDir
    Path dir;

    private Cluster cluster;
    private final List<Program> samples = new ArrayList<>();

    @BeforeEach
    void choosePorts() {
        cluster = new Cluster(dir, 1);
    }

    @AfterEach
    void stop() {
        samples.forEach(Program::close);
        cluster.close();
    }

    @Test
    @Tag("long")
    void server_crash_makes_holders_lose_their_locks_and_others_resume_on_restart() throws Exception {
        cluster.startAll();
        // one at a time, because each has only a few seconds to connect, even on a busy machine
        Program writer = startSample("WRITING", "rwlock", "write", "--seconds", LONG);
        Program multi = startSample("all locks acquired", "multilock", "--seconds", LONG);
        Program shift = startSample("ENTERED:", "double-barrier", "--members", "1", "--seconds", LONG);
        Program counter = startSample("my number: 2", "counter", "--seconds", LONG);
        Program latch = startSample("waiting for 1", "latch", "wait", "--count", "1", "--seconds", LONG);
        Program worker = startSample("step 1", "barrier", "work", "--seconds", LONG);
        Program member = startSample("  Anna", "group", "--as", "Anna");

        cluster.program(1).kill();
        writer.awaitOutput("LOST: SESSION_EXPIRED");
        multi.awaitOutput("LOST: SESSION_EXPIRED");
        shift.awaitOutput("LOST: SESSION_EXPIRED");
        worker.awaitOutput("no server is reachable");
        member.awaitOutput("state: REJOINING");
        assertThat(writer.awaitExit()).isEqualTo(1);
        assertThat(multi.awaitExit()).isEqualTo(1);
        assertThat(shift.awaitExit()).isEqualTo(1);
        int drawn = linesStartingWith(counter, "my number: ").size();
        int worked = linesStartingWith(worker, "step ").size();

        cluster.start(1);
        member.awaitOutput("state: JOINED");
        Waiting.until(
                "the counter sample resumes",
                counter::output,
                () -> linesStartingWith(counter, "my number: ").size() > drawn);
        Waiting.until(
                "the worker sample resumes",
                worker::output,
                () -> linesStartingWith(worker, "step ").size() > worked);
        assertThat(linesStartingWith(counter, "my number: ")).doesNotHaveDuplicates();
        startSample("the latch is OPEN", "latch", "done");
        latch.awaitOutput("OPEN: the count has reached zero.");
    }

    private static List<String> linesStartingWith(Program program, String text) {
        return program.output().lines().filter(line -> line.startsWith(text)).toList();
    }

    /** Starts a sample with a session short enough to wait for its expiry, and waits for the given output. */
    private Program startSample(String text, String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("--session", "20"));
        Program sample =
                Program.sample(dir.resolve("sample-" + samples.size()), cluster.server(1), all.toArray(String[]::new));
        samples.add(sample);
        sample.awaitOutput(text);
        return sample;
    }

    @Test
    void sample_without_a_server_suggests_starting_one() throws Exception {
        try (Program sample = Program.sample(dir.resolve("alone"), cluster.server(1), "lock", "--session", "5")) {
            assertThat(sample.awaitExit()).isEqualTo(1);
            assertThat(sample.output()).contains("bin/latchkey dev");
        }
    }
}
