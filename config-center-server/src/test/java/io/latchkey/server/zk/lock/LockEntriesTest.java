package io.latchkey.server.zk.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Leader;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Result;
import io.latchkey.zab.tree.Submission;
import io.latchkey.zab.tree.Txn.TxnRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares lock notifications with a full scan of the entries after each transaction. */
class LockEntriesTest {
    private static final int SESSIONS = 4;
    private static final String[] KINDS = {"lock-", "__WRIT__", "__READ__", "__READ__"};

    private final Leader leader = new Leader();
    private final LockEntries entries = new LockEntries();
    private final List<Connection> connections = new ArrayList<>();
    private int attempts;

    /** One connection of a session, which may have had earlier connections. */
    private static final class Connection implements LockEntries.Listener {
        final long session;
        final Map<String, LockEntry> known = new HashMap<>();
        final Map<String, EntryState> notified = new HashMap<>();

        Connection(long session) {
            this.session = session;
        }

        @Override
        public long sessionId() {
            return session;
        }

        @Override
        public void onEntry(LockEntry entry, long zxid) {
            assertThat(notified.put(entry.path(), entry.state()))
                    .as("exactly one notification for %s", entry)
                    .isNull();
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    @Tag("e2e")
    void each_entry_state_change_is_notified_exactly_once(long seed) {
        Random random = new Random(seed);
        for (int i = 1; i <= SESSIONS; i++) {
            connections.add(new Connection(i));
        }
        for (int step = 0; step < 3_000; step++) {
            step(random, connections.get(random.nextInt(SESSIONS)));
        }
        connections.forEach(entries::removeAll);
        assertThat(entries.isEmpty()).isTrue();
    }

    private LockEntry enter(Connection connection, String name, CreateMode mode) {
        Request create = new Request.Create("/locks/0/" + name, null, Acl.OPEN, mode);
        String path = ((Result.Created) submit(connection.session, create)).path();
        LockEntry entry = LockEntry.of(path, connection.session, leader.tree());
        connection.known.put(path, entry);
        entries.add(
                entry, connection, leader.tree()); // like a client that rejoins with an entry that it created itself
        return entry;
    }

    @Test
    void earlier_entry_with_a_higher_sequence_number_is_granted_later() {
        Connection ann = new Connection(1);
        Connection bob = new Connection(2);
        connections.addAll(List.of(ann, bob));
        connections.forEach(c -> leader.open(c.session));
        leader.in(0).create("/locks/0");
        LockEntry holder = enter(ann, "_c_a-lock-", CreateMode.EPHEMERAL_SEQUENTIAL);
        LockEntry manual = enter(bob, "_c_b-lock-0000000042", CreateMode.EPHEMERAL);
        LockEntry next = enter(ann, "_c_c-lock-", CreateMode.EPHEMERAL_SEQUENTIAL);
        submit(ann.session, new Request.Delete(holder.path(), -1)); // submit verifies the notifications
        assertThat(ann.known.get(next.path()).state()).isEqualTo(EntryState.GRANTED);
        submit(ann.session, new Request.Delete(next.path(), -1));
        assertThat(bob.known.get(manual.path()).state()).isEqualTo(EntryState.GRANTED);
    }

    private void step(Random random, Connection connection) {
        if (leader.tree().session(connection.session) == null) {
            leader.open(connection.session);
            connection.known.clear();
            return;
        }
        int dice = random.nextInt(20);
        if (dice < 9) {
            acquire(random, connection);
        } else if (dice == 9) {
            reconnect(connection);
        } else if (dice == 10) {
            entries.removeAll(connection); // as the connection does when its session expires
            submit(0, new Request.ExpireSession(connection.session));
        } else {
            remove(random, connection, dice < 17 ? connection.session : 0);
        }
    }

    private void acquire(Random random, Connection connection) {
        String queue = "/locks/" + random.nextInt(2);
        String prefix = "_c_" + ++attempts + "-" + KINDS[random.nextInt(KINDS.length)];
        Request.NewEntry newEntry = new Request.NewEntry(queue, 1, prefix, null);
        boolean onlyIfFree = random.nextInt(4) == 0;
        Result result = submit(connection.session, new Request.Acquire(List.of(newEntry), Acl.OPEN, onlyIfFree, false));
        if (result instanceof Result.Multi multi && multi.ops().getLast() instanceof Result.Created created) {
            LockEntry entry = LockEntry.of(created.path(), connection.session, leader.tree());
            assertThat(entry.state()).isNotEqualTo(EntryState.GONE);
            assertThat(onlyIfFree && entry.state() != EntryState.GRANTED).isFalse();
            // Sometimes another transaction commits before the response is written.
            DataTree before = leader.tree();
            if (random.nextInt(5) == 0) {
                remove(random, connection, 0);
            }
            connection.known.put(entry.path(), entry);
            entries.add(entry, connection, leader.tree());
            verifyNotifications(connection, before != leader.tree());
        }
    }

    private void reconnect(Connection connection) {
        entries.removeAll(connection);
        List<String> paths = List.copyOf(connection.known.keySet());
        for (String path : paths) {
            LockEntry entry = LockEntry.of(path, connection.session, leader.tree());
            assertThat(entry.state()).isEqualTo(connection.known.get(path).state());
            entries.add(entry, connection, leader.tree());
        }
        assertThat(connection.notified).isEmpty();
    }

    private void remove(Random random, Connection connection, long by) {
        String queue = "/locks/" + random.nextInt(2);
        List<String> names = leader.tree().queue(queue).names();
        if (!names.isEmpty()) {
            String path = queue + "/" + names.get(random.nextInt(Math.min(3, names.size())));
            submit(by, new Request.Delete(path, -1));
        }
    }

    /** Commits the request, fires the notifications and compares them with each entry's current state. */
    private Result submit(long session, Request request) {
        Result result = session == 0
                ? leader.submit(Submission.ofServer(request))
                : leader.in(session).submit(request);
        TxnRecord txn = new TxnRecord(1, 1, session, 1, leader.tree().digest(), leader.txn());
        entries.fire(new Committed(leader.tree().zxid(), txn, leader.tree(), result, leader.changes(), null));
        connections.forEach(c -> {
            if (leader.tree().session(c.session) == null) {
                assertThat(c.notified).as("no subscriber remains").isEmpty();
                c.known.clear();
            } else if (c.session == session) {
                c.known.keySet().removeIf(path -> leader.tree().node(path) == null);
                verifyNotifications(c, true);
            } else {
                verifyNotifications(c, true);
            }
        });
        return result;
    }

    private void verifyNotifications(Connection c, boolean mayHaveChanged) {
        Map<String, EntryState> expected = new HashMap<>();
        c.known.replaceAll((path, was) -> {
            LockEntry now = was.refresh(leader.tree());
            if (now.state() != was.state()) {
                expected.put(path, now.state());
            }
            return now;
        });
        assertThat(c.notified).isEqualTo(expected);
        assertThat(mayHaveChanged || expected.isEmpty()).isTrue();
        c.notified.clear();
        c.known.values().removeIf(entry -> entry.state() == EntryState.GONE);
    }
}
