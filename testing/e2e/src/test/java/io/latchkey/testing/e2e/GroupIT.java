package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.GroupListener;
import io.latchkey.client.GroupView;
import io.latchkey.client.LockClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members of a group are processes; one of them is killed. */
@ThreeServerTestBase
@Tag("e2e")
class GroupIT {
    private static final String GROUP = "it/crew";
    /** Of the one that is killed; long enough that a busy machine does not end it before. */
    private static final Duration SESSION = Duration.ofSeconds(12);

    /** The group as one server shows it, and all that it has told. */
    private record Watching(LockClient client, GroupView view, News news) {}

    private record News(List<String> told) implements GroupListener {
        @Override
        public void onAdded(String id, byte[] data) {
            told.add("+" + id);
        }

        @Override
        public void onUpdated(String id, byte[] data) {
            told.add("*" + id);
        }

        @Override
        public void onRemoved(String id) {
            told.add("-" + id);
        }
    }

    @TempDir
    Path dir;

    private Cluster cluster;
    private final List<Program> members = new ArrayList<>();
    private final List<Watching> watching = new ArrayList<>();

    @BeforeEach
    void start(Cluster shared) {
        cluster = shared;
        for (int node = 1; node <= cluster.size(); node++) {
            LockClient client = TolerantClients.lockClient(cluster.server(node));
            News status = new News(new CopyOnWriteArrayList<>());
            watching.add(new Watching(client, client.group(GROUP).members(status, Runnable::run), status));
        }
    }

    @AfterEach
    void stop() {
        members.forEach(Program::close);
        watching.forEach(one -> one.client().close());
    }

    private Program member(String card, Duration session) {
        Program member = Program.sample(
                dir.resolve("member-" + members.size()),
                cluster.servers(),
                "group",
                "--name",
                GROUP,
                "--as",
                card,
                "--session",
                String.valueOf(session.toSeconds()));
        members.add(member);
        member.awaitSaid("joined as ");
        return member;
    }

    private static String id(Program member) {
        return member.said()
                .lines()
                .filter(line -> line.startsWith("joined as "))
                .map(line -> line.substring("joined as ".length()))
                .findFirst()
                .orElseThrow();
    }

    private void awaitTold(String what) {
        Waiting.until(
                "all tell " + what,
                () -> watching.toString(),
                () -> watching.stream().allMatch(one -> one.news().told().contains(what)));
    }

    @Test
    void a_killed_member_goes_once_with_its_session_and_its_successor_is_another() throws Exception {
        Program stays = member("anna", TolerantClients.SESSION);
        Program killed = member("ben", SESSION);
        awaitTold("+" + id(killed));
        long from = System.nanoTime();
        killed.kill();
        Program successor = member("ben", TolerantClients.SESSION);
        awaitTold("-" + id(killed));
        assertThat(Duration.ofNanos(System.nanoTime() - from))
                .as("its last sign of life was up to a third of its time ago")
                .isGreaterThan(SESSION.dividedBy(2));
        awaitTold("+" + id(successor));
        for (Watching one : watching) {
            assertThat(one.news().told())
                    .containsExactlyInAnyOrder(
                            "+" + id(stays), "+" + id(killed), "-" + id(killed), "+" + id(successor));
            assertThat(one.view().snapshot()).containsOnlyKeys(id(stays), id(successor));
        }
    }
}
