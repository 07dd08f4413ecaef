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

/** Runs group members as processes, and kills one of them. */
@ThreeServerTestBase
@Tag("e2e")
class GroupIT {
    private static final String GROUP = "it/crew";
    /** The session timeout of the member that is killed; long enough not to expire earlier on a busy machine. */
    private static final Duration SESSION = Duration.ofSeconds(12);

    /** The group as one server reports it, and all events received from that server. */
    private record Watcher(LockClient client, GroupView view, EventLog log) {}

    private record EventLog(List<String> events) implements GroupListener {
        @Override
        public void onAdded(String id, byte[] data) {
            events.add("+" + id);
        }

        @Override
        public void onUpdated(String id, byte[] data) {
            events.add("*" + id);
        }

        @Override
        public void onRemoved(String id) {
            events.add("-" + id);
        }
    }

    @TempDir
    Path dir;

    private Cluster cluster;
    private final List<Program> members = new ArrayList<>();
    private final List<Watcher> watchers = new ArrayList<>();

    @BeforeEach
    void start(Cluster shared) {
        cluster = shared;
        for (int server = 1; server <= cluster.size(); server++) {
            LockClient client = TolerantClients.lockClient(cluster.server(server));
            EventLog status = new EventLog(new CopyOnWriteArrayList<>());
            watchers.add(new Watcher(client, client.group(GROUP).members(status, Runnable::run), status));
        }
    }

    @AfterEach
    void stop() {
        members.forEach(Program::close);
        watchers.forEach(one -> one.client().close());
    }

    private Program member(String name, Duration session) {
        Program member = Program.sample(
                dir.resolve("member-" + members.size()),
                cluster.servers(),
                "group",
                "--name",
                GROUP,
                "--as",
                name,
                "--session",
                String.valueOf(session.toSeconds()));
        members.add(member);
        member.awaitOutput("joined as ");
        return member;
    }

    private static String id(Program member) {
        return member.output()
                .lines()
                .filter(line -> line.startsWith("joined as "))
                .map(line -> line.substring("joined as ".length()))
                .findFirst()
                .orElseThrow();
    }

    private void awaitEvent(String event) {
        Waiting.until(
                "all watchers report " + event,
                () -> watchers.toString(),
                () -> watchers.stream().allMatch(one -> one.log().events().contains(event)));
    }

    @Test
    void killed_member_is_removed_once_on_session_expiry_and_rejoins_with_a_new_id() throws Exception {
        Program survivor = member("anna", TolerantClients.SESSION);
        Program killed = member("ben", SESSION);
        awaitEvent("+" + id(killed));
        long from = System.nanoTime();
        killed.kill();
        Program successor = member("ben", TolerantClients.SESSION);
        awaitEvent("-" + id(killed));
        assertThat(Duration.ofNanos(System.nanoTime() - from))
                .as("the last heartbeat was up to a third of the session timeout earlier")
                .isGreaterThan(SESSION.dividedBy(2));
        awaitEvent("+" + id(successor));
        for (Watcher one : watchers) {
            assertThat(one.log().events())
                    .containsExactlyInAnyOrder(
                            "+" + id(survivor), "+" + id(killed), "-" + id(killed), "+" + id(successor));
            assertThat(one.view().snapshot()).containsOnlyKeys(id(survivor), id(successor));
        }
    }
}
