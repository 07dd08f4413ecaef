package io.latchkey.server.zk;

import static io.latchkey.server.zk.LockRecords.GONE;
import static io.latchkey.server.zk.LockRecords.GRANTED;
import static io.latchkey.server.zk.LockRecords.ONLY_IF_FREE;
import static io.latchkey.server.zk.LockRecords.QUEUED;
import static io.latchkey.server.zk.LockRecords.RETRIED;
import static io.latchkey.server.zk.LockRecords.acquire;
import static io.latchkey.server.zk.LockRecords.entries;
import static io.latchkey.server.zk.LockRecords.pushed;
import static io.latchkey.server.zk.LockRecords.rejoin;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.protocol.LockDelay;
import io.latchkey.protocol.OpCode;
import io.latchkey.protocol.ProtocolExtension;
import io.latchkey.server.zk.LockRecords.Entry;
import io.latchkey.server.zk.LockRecords.NewEntry;
import io.latchkey.server.zk.codec.Records;
import io.latchkey.zab.runtime.engine.Recorder;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.jute.BinaryInputArchive;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.proto.ConnectResponse;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.DeleteRequest;
import org.apache.zookeeper.proto.ExistsRequest;
import org.apache.zookeeper.proto.GetDataRequest;
import org.apache.zookeeper.proto.SyncRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The lock protocol at the byte level: negotiation, requests, responses and pushes. */
class LockWireTest {
    private static final int HANDSHAKE_BYTES = 37;
    private static final int EXTENSION_BYTES = 8;
    private static final int SEEKS_LEADER = 1;

    private final Recorder recorder = new Recorder();
    private TestNode node;
    private int attempts;

    @BeforeEach
    void start() {
        node = TestNode.start();
        node.engine().subscribe(recorder);
        recorder.awaitServing();
    }

    @AfterEach
    void stop() {
        node.close();
    }

    /** A connection, with the ID and password of its session. */
    private record Client(RawClient raw, long session, byte[] password) implements AutoCloseable {
        RawClient.Reply call(OpCode op, org.apache.jute.Record body) throws IOException {
            return raw.call(op, body);
        }

        List<Entry> acquireEntries(org.apache.jute.Record body) throws IOException {
            RawClient.Reply reply = raw.call(OpCode.ACQUIRE, body);
            assertThat(reply.err()).isZero();
            return entries(reply);
        }

        void delete(String path) throws IOException {
            assertThat(raw.call(OpCode.DELETE, new DeleteRequest(path, -1)).err())
                    .isZero();
        }

        @Override
        public void close() throws IOException {
            raw.close();
        }
    }

    private Client open() throws IOException {
        return connect(0, new byte[16]);
    }

    private Client connect(long session, byte[] password) throws IOException {
        RawClient raw = new RawClient(node.port());
        byte[] handshake = raw.connectExtended(0, session, password, ProtocolExtension.VERSION, 0);
        assertThat(handshake).hasSize(HANDSHAKE_BYTES + EXTENSION_BYTES + Integer.BYTES);
        ConnectResponse response = new ConnectResponse();
        ByteArrayInputStream in = new ByteArrayInputStream(handshake);
        response.deserialize(BinaryInputArchive.getArchive(in), "reply");
        DataInputStream rest = new DataInputStream(in);
        assertThat(rest.readInt()).isEqualTo(0x4c4b4559);
        assertThat(rest.readInt()).isEqualTo(4);
        return new Client(raw, response.getSessionId(), response.getPasswd());
    }

    private String prefix(String kind) {
        return "_c_00000000-0000-0000-0000-%012d-".formatted(++attempts) + kind;
    }

    private NewEntry mutex(String queue) {
        return new NewEntry(queue, 1, prefix("lock-"));
    }

    // ---- Negotiation

    @Test
    void client_without_the_extension_gets_a_stock_handshake_and_cannot_acquire() throws IOException {
        try (RawClient stock = new RawClient(node.port())) {
            stock.sendFrame(
                    Records.bytes(new org.apache.zookeeper.proto.ConnectRequest(0, 0, 30_000, 0, new byte[16], false)));
            assertThat(stock.readFrame()).hasSize(HANDSHAKE_BYTES);
            RawClient.Reply reply = stock.call(OpCode.ACQUIRE, acquire(0, mutex("/locks/a")));
            assertThat(reply.err()).isEqualTo(ErrorCode.UNIMPLEMENTED.code());
            stock.expectClosed();
        }
        assertThat(exists("/locks/a")).isFalse();
    }

    @Test
    void later_extension_version_is_lowered_and_an_earlier_or_malformed_one_is_rejected() throws IOException {
        try (RawClient later = new RawClient(node.port());
                RawClient earlier = new RawClient(node.port());
                RawClient truncated = new RawClient(node.port());
                RawClient malformed = new RawClient(node.port())) {
            byte[] handshake = later.connectExtended(0, 0, new byte[16], 7, SEEKS_LEADER, 99);
            assertThat(handshake).hasSize(HANDSHAKE_BYTES + EXTENSION_BYTES + Integer.BYTES);
            assertThat(handshake)
                    .endsWith(0, 0, 0, 4, 0, 0, 0, 0); // the version, and no flags because the server is the leader
            assertThatThrownBy(() -> earlier.connectExtended(0, 0, new byte[16], 3, 0))
                    .isInstanceOf(EOFException.class);
            byte[] request =
                    Records.bytes(new org.apache.zookeeper.proto.ConnectRequest(0, 0, 30_000, 0, new byte[16], false));
            malformed.sendFrame(java.util.Arrays.copyOf(request, request.length + EXTENSION_BYTES));
            malformed.expectClosed();
            assertThatThrownBy(() -> truncated.connectExtended(0, 0, new byte[16], 4))
                    .as("the flags are missing")
                    .isInstanceOf(EOFException.class);
        }
    }

    // ---- Acquisition

    @Test
    void free_lock_is_granted_in_one_transaction_that_creates_its_parents() throws IOException {
        try (Client client = open()) {
            long before = zxid();
            RawClient.Reply reply =
                    client.call(OpCode.ACQUIRE, acquire(0, new NewEntry("/locks/o/1", 2, prefix("lock-"))));
            assertThat(zxid() - before).isEqualTo(1);
            Entry entry = entries(reply).get(0);
            assertThat(entry.path()).startsWith("/locks/o/1/_c_").endsWith("lock-0000000000");
            assertThat(entry.state()).isEqualTo(GRANTED);
            assertThat(entry.czxid()).isEqualTo(reply.zxid());
            assertThat(exists(entry.path())).isTrue();
        }
    }

    @Test
    void release_pushes_a_grant_only_to_the_next_waiter() throws IOException {
        try (Client holder = open();
                Client second = open();
                Client third = open()) {
            Entry held = holder.acquireEntries(acquire(0, mutex("/locks/a"))).get(0);
            Entry waiter = second.acquireEntries(acquire(0, mutex("/locks/a"))).get(0);
            Entry last = third.acquireEntries(acquire(0, mutex("/locks/a"))).get(0);
            assertThat(List.of(held.state(), waiter.state(), last.state())).containsExactly(GRANTED, QUEUED, QUEUED);
            RawClient.Reply deleted = holder.call(OpCode.DELETE, new DeleteRequest(held.path(), -1));
            RawClient.Reply push = second.raw().read();
            assertThat(pushed(push)).isEqualTo(new Entry(waiter.path(), waiter.czxid(), GRANTED));
            assertThat(push.zxid()).isEqualTo(deleted.zxid());
            assertNoPush(holder);
            assertNoPush(third);
            second.delete(waiter.path());
            assertThat(pushed(third.raw().read()).state()).isEqualTo(GRANTED);
            assertNoPush(second);
        }
    }

    @Test
    void readers_are_granted_together_and_writers_exclusively() throws IOException {
        try (Client writer = open();
                Client readers = open();
                Client next = open()) {
            Entry first = writer.acquireEntries(acquire(0, new NewEntry("/locks/rw", 1, prefix("__WRIT__"))))
                    .get(0);
            List<Entry> reading = new ArrayList<>();
            for (int i = 0; i < 3; i++) {
                reading.add(readers.acquireEntries(acquire(0, new NewEntry("/locks/rw", 1, prefix("__READ__"))))
                        .get(0));
            }
            Entry second = next.acquireEntries(acquire(0, new NewEntry("/locks/rw", 1, prefix("__WRIT__"))))
                    .get(0);
            Entry late = readers.acquireEntries(acquire(0, new NewEntry("/locks/rw", 1, prefix("__READ__"))))
                    .get(0);
            assertThat(late.state()).isEqualTo(QUEUED);
            writer.delete(first.path());
            for (Entry entry : reading) {
                assertThat(pushed(readers.raw().read())).isEqualTo(new Entry(entry.path(), entry.czxid(), GRANTED));
            }
            assertNoPush(next);
            for (Entry entry : reading) {
                readers.delete(entry.path());
            }
            assertThat(pushed(next.raw().read()).path()).isEqualTo(second.path());
            next.delete(second.path());
            assertThat(pushed(readers.raw().read()).path()).isEqualTo(late.path());
        }
    }

    @Test
    void removing_a_queued_writer_grants_the_reader_after_it() throws IOException {
        try (Client holder = open();
                Client others = open()) {
            holder.acquireEntries(acquire(0, new NewEntry("/locks/rw", 1, prefix("__READ__"))));
            Entry writer = others.acquireEntries(acquire(0, new NewEntry("/locks/rw", 1, prefix("__WRIT__"))))
                    .get(0);
            Entry reader = holder.acquireEntries(acquire(0, new NewEntry("/locks/rw", 1, prefix("__READ__"))))
                    .get(0);
            assertThat(reader.state()).isEqualTo(QUEUED);
            others.delete(writer.path());
            assertThat(pushed(holder.raw().read())).isEqualTo(new Entry(reader.path(), reader.czxid(), GRANTED));
        }
    }

    @Test
    void multiple_locks_are_requested_in_one_transaction() throws IOException {
        try (Client holder = open();
                Client client = open()) {
            Entry b = holder.acquireEntries(acquire(0, mutex("/locks/b"))).get(0);
            long before = zxid();
            List<Entry> all =
                    client.acquireEntries(acquire(0, mutex("/locks/a"), mutex("/locks/b"), mutex("/locks/c")));
            assertThat(zxid() - before).isEqualTo(1);
            assertThat(all.stream().map(Entry::state)).containsExactly(GRANTED, QUEUED, GRANTED);
            assertThat(all.get(1).path()).startsWith("/locks/b/");
            holder.delete(b.path());
            assertThat(pushed(client.raw().read()).path()).isEqualTo(all.get(1).path());
        }
    }

    @Test
    void entry_deleted_by_another_session_is_pushed_as_gone() throws IOException {
        try (Client client = open();
                RawClient operator = RawClient.opened(node.port())) {
            Entry held = client.acquireEntries(acquire(0, mutex("/locks/a"))).get(0);
            Entry waiter = client.acquireEntries(acquire(0, mutex("/locks/a"))).get(0);
            Entry last = client.acquireEntries(acquire(0, mutex("/locks/a"))).get(0);
            operator.call(OpCode.DELETE, new DeleteRequest(waiter.path(), -1));
            assertThat(pushed(client.raw().read())).isEqualTo(new Entry(waiter.path(), waiter.czxid(), GONE));
            operator.call(OpCode.DELETE, new DeleteRequest(held.path(), -1));
            assertThat(pushed(client.raw().read())).isEqualTo(new Entry(held.path(), held.czxid(), GONE));
            assertThat(pushed(client.raw().read())).isEqualTo(new Entry(last.path(), last.czxid(), GRANTED));
        }
    }

    @Test
    void stock_client_entries_share_the_queue_with_native_entries() throws IOException {
        try (Client client = open();
                RawClient stock = RawClient.opened(node.port())) {
            client.acquireEntries(acquire(0, mutex("/locks/a")));
            CreateRequest create =
                    new CreateRequest("/locks/a/_c_x-lock-", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, 3);
            stock.call(OpCode.CREATE, create);
            Entry behind = client.acquireEntries(acquire(0, mutex("/locks/a"))).get(0);
            assertThat(behind.state()).isEqualTo(QUEUED);
            stock.call(OpCode.CREATE, new CreateRequest("/locks/a/config", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, 0));
            assertThat(stock.call(OpCode.CLOSE_SESSION).err()).isZero();
            assertNoPush(client); // the holder still has the lock
        }
    }

    @Test
    void push_is_ordered_after_the_acquire_response_and_before_later_responses() throws IOException {
        try (Client client = open()) {
            Entry held = client.acquireEntries(acquire(0, mutex("/locks/a"))).get(0);
            // Pipelines the acquire, the release that grants it, and a read.
            client.raw().send(OpCode.EXISTS, new ExistsRequest(held.path(), true));
            int acquireXid = client.raw().send(OpCode.ACQUIRE, acquire(0, mutex("/locks/a")));
            int freed = client.raw().send(OpCode.DELETE, new DeleteRequest(held.path(), -1));
            int read = client.raw().send(OpCode.EXISTS, new ExistsRequest(held.path(), false));
            List<Integer> xids = new ArrayList<>();
            Entry waiter = null;
            for (int i = 0; i < 6; i++) {
                RawClient.Reply reply = client.raw().read();
                xids.add(reply.xid());
                if (reply.xid() == acquireXid) {
                    waiter = entries(reply).get(0);
                } else if (reply.xid() == LockRecords.PUSH_XID) {
                    assertThat(pushed(reply)).isEqualTo(new Entry(waiter.path(), waiter.czxid(), GRANTED));
                }
            }
            assertThat(xids).containsSubsequence(acquireXid, LockRecords.PUSH_XID, freed, read);
            assertThat(xids).containsSubsequence(acquireXid, -1, freed);
        }
    }

    // ---- Try-acquire

    @Test
    @Tag("trap-33")
    void try_acquire_of_a_held_lock_writes_no_transaction() throws IOException {
        try (Client holder = open();
                Client client = open()) {
            Entry held = holder.acquireEntries(acquire(0, mutex("/locks/a"))).get(0);
            long before = zxid();
            for (int i = 0; i < 20; i++) {
                RawClient.Reply reply = client.call(OpCode.ACQUIRE, acquire(ONLY_IF_FREE, mutex("/locks/a")));
                assertThat(reply.err()).isEqualTo(ErrorCode.NOT_EMPTY.code());
                assertThat(reply.zxid()).isGreaterThanOrEqualTo(held.czxid());
            }
            assertThat(zxid() - before).isEqualTo(0);
            holder.delete(held.path());
            assertThat(client.acquireEntries(acquire(ONLY_IF_FREE, mutex("/locks/a")))
                            .get(0)
                            .state())
                    .isEqualTo(GRANTED);
            assertThat(zxid() - before).isEqualTo(2);
        }
    }

    @Test
    void requests_pipelined_with_a_try_acquire_execute_in_order() throws IOException {
        try (Client client = open()) {
            Entry held = client.acquireEntries(acquire(0, mutex("/locks/a"))).get(0);
            for (int i = 0; i < 50; i++) {
                int free = client.raw().send(OpCode.DELETE, new DeleteRequest(held.path(), -1));
                int attempt = client.raw().send(OpCode.ACQUIRE, acquire(ONLY_IF_FREE, mutex("/locks/a")));
                int write = client.raw()
                        .send(OpCode.CREATE, new CreateRequest("/behind-" + i, null, ZooDefs.Ids.OPEN_ACL_UNSAFE, 1));
                int read = client.raw().send(OpCode.GET_DATA, new GetDataRequest("/behind-" + i, false));
                RawClient.Reply freed = client.raw().read();
                RawClient.Reply tried = client.raw().read();
                RawClient.Reply written = client.raw().read();
                assertThat(List.of(freed.xid(), tried.xid(), written.xid())).containsExactly(free, attempt, write);
                assertThat(tried.err()).as("the lock is free after the delete").isZero();
                assertThat(List.of(freed.zxid(), tried.zxid(), written.zxid()))
                        .isSorted()
                        .doesNotHaveDuplicates();
                assertThat(client.raw().read().xid()).isEqualTo(read);
                held = entries(tried).get(0);
            }
        }
    }

    // ---- Reconnection

    @Test
    @Tag("trap-01")
    void retried_acquire_returns_the_existing_entry() throws IOException {
        NewEntry entry = mutex("/locks/a");
        Client client = open();
        Entry held = client.acquireEntries(acquire(0, entry)).get(0);
        NewEntry other = mutex("/locks/a");
        Entry waiter = client.acquireEntries(acquire(0, other)).get(0);
        client.close();
        try (Client again = connect(client.session(), client.password())) {
            assertThat(again.acquireEntries(acquire(RETRIED, entry))).containsExactly(held);
            assertThat(again.acquireEntries(acquire(RETRIED, other))).containsExactly(waiter);
            int deleted = again.raw().send(OpCode.DELETE, new DeleteRequest(held.path(), -1));
            // The grant is pushed on the connection of the last request. A client's own deletion is not pushed.
            assertThat(pushed(again.raw().read())).isEqualTo(new Entry(waiter.path(), waiter.czxid(), GRANTED));
            assertThat(again.raw().read().xid()).isEqualTo(deleted);
        }
    }

    @Test
    @Tag("trap-03")
    void retry_and_rejoin_do_not_adopt_an_entry_of_another_session() throws IOException {
        NewEntry entry = mutex("/locks/a");
        try (Client old = open();
                Client now = open()) {
            Entry theirs = old.acquireEntries(acquire(0, entry)).get(0);
            Entry mine = now.acquireEntries(acquire(RETRIED, entry)).get(0);
            assertThat(mine.path()).isNotEqualTo(theirs.path());
            assertThat(mine.state()).isEqualTo(QUEUED);
            RawClient.Reply rejoined = now.call(OpCode.REJOIN, rejoin(theirs.path()));
            assertThat(entries(rejoined).get(0).state()).isEqualTo(GONE);
        }
    }

    @Test
    void rejoin_resumes_entries_on_a_new_connection_without_a_transaction() throws IOException {
        Client client = open();
        Entry held = client.acquireEntries(acquire(0, mutex("/locks/a"))).get(0);
        Entry waiter = client.acquireEntries(acquire(0, mutex("/locks/a"))).get(0);
        Entry lost = client.acquireEntries(acquire(0, mutex("/locks/a"))).get(0);
        client.close();
        try (Client again = connect(client.session(), client.password());
                RawClient operator = RawClient.opened(node.port())) {
            operator.call(OpCode.DELETE, new DeleteRequest(lost.path(), -1));
            long before = zxid();
            RawClient.Reply reply = again.call(OpCode.REJOIN, rejoin(held.path(), waiter.path(), lost.path()));
            assertThat(zxid() - before).isEqualTo(0);
            assertThat(entries(reply)).containsExactly(held, waiter, new Entry(lost.path(), 0, GONE));
            operator.call(OpCode.DELETE, new DeleteRequest(held.path(), -1));
            assertThat(pushed(again.raw().read()).state()).isEqualTo(GONE);
            assertThat(pushed(again.raw().read())).isEqualTo(new Entry(waiter.path(), waiter.czxid(), GRANTED));
        }
    }

    @Test
    @Tag("trap-45")
    void closing_a_session_frees_all_its_locks() throws IOException {
        Client client = open();
        for (int i = 0; i < 20; i++) {
            client.acquireEntries(acquire(0, mutex("/locks/" + i % 3)));
        }
        assertThat(client.raw().call(OpCode.CLOSE_SESSION).err()).isZero();
        client.raw().expectClosed();
        try (Client other = open()) {
            for (int i = 0; i < 3; i++) {
                assertThat(other.acquireEntries(acquire(0, mutex("/locks/" + i)))
                                .get(0)
                                .state())
                        .isEqualTo(GRANTED);
            }
        }
    }

    /** The lock-delay shows that the session has expired. */
    @Test
    void session_that_is_resumed_only_to_be_closed_expires() throws IOException {
        for (boolean rejoins : new boolean[] {false, true}) {
            NewEntry delayed = new NewEntry("/locks/" + rejoins, 1, prefix("delay60000-lock-"));
            try (Client first = open()) {
                Entry held = first.acquireEntries(acquire(0, delayed)).get(0);
                try (Client resumed = connect(first.session(), first.password())) {
                    if (rejoins) {
                        resumed.call(OpCode.REJOIN, rejoin(held.path()));
                    }
                    assertThat(resumed.raw().call(OpCode.CLOSE_SESSION).err()).isZero();
                }
                assertThat(exists(LockDelay.tombstone(held.path()))).isEqualTo(!rejoins);
            }
        }
    }

    @Test
    void invalid_acquire_fails_like_a_create_or_with_a_marshalling_error() throws IOException {
        try (Client client = open()) {
            assertThat(client.call(OpCode.ACQUIRE, acquire(0, new NewEntry("/none/a", 1, prefix("lock-"))))
                            .err())
                    .isEqualTo(ErrorCode.NO_NODE.code());
            assertThat(client.call(OpCode.ACQUIRE, acquire(0, new NewEntry("/locks/a", 1, "lock-")))
                            .err())
                    .isEqualTo(ErrorCode.BAD_ARGUMENTS.code());
            assertThat(client.call(OpCode.ACQUIRE, acquire(4, mutex("/locks/a")))
                            .err())
                    .isEqualTo(ErrorCode.MARSHALLING_ERROR.code());
            assertThat(client.call(OpCode.ACQUIRE, new SyncRequest("/")).err())
                    .isEqualTo(ErrorCode.MARSHALLING_ERROR.code());
            assertThat(client.acquireEntries(acquire(0, mutex("/locks/a")))
                            .get(0)
                            .state())
                    .isEqualTo(GRANTED);
        }
    }

    // ---- Helpers

    /** Returns the zxid of the last transaction that any client has observed. Zxids are consecutive. */
    private long zxid() {
        return Recorder.await(recorder.sync(node.engine())).zxid();
    }

    private boolean exists(String path) throws IOException {
        try (RawClient reader = RawClient.opened(node.port())) {
            return reader.call(OpCode.EXISTS, new ExistsRequest(path, false)).err() == 0;
        }
    }

    /** Asserts that no push is pending: the next frame is the response to a sync. */
    private static void assertNoPush(Client client) throws IOException {
        assertThat(client.raw().call(OpCode.SYNC, new SyncRequest("/")).err()).isZero();
    }
}
