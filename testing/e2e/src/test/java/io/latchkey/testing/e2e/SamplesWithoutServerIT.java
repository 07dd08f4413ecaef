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

/** What the samples do when no server runs, or none any more. */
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
    void what_is_held_is_lost_when_the_server_dies_and_what_waits_goes_on_when_it_is_back() throws Exception {
        cluster.startAll();
        // one after another: each has some seconds to find the server, also on a busy machine
        Program writer = brief("WRITING", "rwlock", "write", "--seconds", LONG);
        Program multi = brief("all locks acquired", "multilock", "--seconds", LONG);
        Program shift = brief("ENTERED:", "double-barrier", "--members", "1", "--seconds", LONG);
        Program counter = brief("my number: 2", "counter", "--seconds", LONG);
        Program latch = brief("waiting for 1", "latch", "wait", "--count", "1", "--seconds", LONG);
        Program worker = brief("step 1", "barrier", "work", "--seconds", LONG);
        Program member = brief("  Anna", "group", "--as", "Anna");

        cluster.program(1).kill();
        writer.awaitSaid("LOST: SESSION_EXPIRED");
        multi.awaitSaid("LOST: SESSION_EXPIRED");
        shift.awaitSaid("LOST: SESSION_EXPIRED");
        worker.awaitSaid("no server is reachable");
        member.awaitSaid("state: REJOINING");
        assertThat(writer.awaitEnd()).isEqualTo(1);
        assertThat(multi.awaitEnd()).isEqualTo(1);
        assertThat(shift.awaitEnd()).isEqualTo(1);
        int drawn = said(counter, "my number: ").size();
        int worked = said(worker, "step ").size();

        cluster.start(1);
        member.awaitSaid("state: JOINED");
        Waiting.until(
                "it draws again",
                counter::said,
                () -> said(counter, "my number: ").size() > drawn);
        Waiting.until(
                "it works again", worker::said, () -> said(worker, "step ").size() > worked);
        assertThat(said(counter, "my number: ")).doesNotHaveDuplicates();
        brief("the latch is OPEN", "latch", "done");
        latch.awaitSaid("OPEN: the count has reached zero.");
    }

    private static List<String> said(Program program, String words) {
        return program.said().lines().filter(line -> line.startsWith(words)).toList();
    }

    /** Starts one that loses its session soon enough to wait for it, and waits until it says something. */
    private Program brief(String words, String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("--session", "20"));
        Program sample =
                Program.sample(dir.resolve("sample-" + samples.size()), cluster.server(1), all.toArray(String[]::new));
        samples.add(sample);
        sample.awaitSaid(words);
        return sample;
    }

    @Test
    void without_a_server_a_sample_says_what_to_do() throws Exception {
        try (Program sample = Program.sample(dir.resolve("alone"), cluster.server(1), "lock", "--session", "5")) {
            assertThat(sample.awaitEnd()).isEqualTo(1);
            assertThat(sample.said()).contains("bin/latchkey dev");
        }
    }
}
