package io.latchkey.server.zk;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.protocol.FieldReader;
import io.latchkey.protocol.OpCode;
import io.latchkey.protocol.ProtocolExtension;
import io.latchkey.protocol.Xid;
import io.latchkey.server.common.IpNetwork;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.history.HistoryLimits;
import io.latchkey.server.config.history.RevisionRule;
import io.latchkey.server.config.write.ConfigWrite;
import io.latchkey.server.config.write.Provenance;
import io.latchkey.server.delivery.GrayRelease;
import io.latchkey.server.delivery.GrayTargeting;
import io.latchkey.server.delivery.GrayWrite;
import io.latchkey.zab.runtime.ZabServer.ReplyTo;
import io.latchkey.zab.runtime.ZabServer.Subscriber;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.zookeeper.MultiOperationRecord;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.DeleteRequest;
import org.apache.zookeeper.proto.SetDataRequest;
import org.apache.zookeeper.proto.SyncRequest;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** A subscriber receives the current values and then every change, in commit order. */
class PushTest {
    private static final int FIRST = ProtocolExtension.FIRST | ProtocolExtension.CHECKED;
    private static final int LAST = 2;
    private static final int FOLLOWING = 4;

    private TestNode node;
    private RawClient writer;

    record Key(String name, int version, @Nullable String value) {
        @Override
        public String toString() {
            return name + "@" + version + "=" + value;
        }
    }

    record Push(long zxid, int id, int flags, List<Key> keys, String cursor) {}

    @BeforeEach
    void start() throws IOException {
        node = TestNode.start(List.of(new RevisionRule(new HistoryLimits(100, 16_000_000, 2))));
        writer = RawClient.opened(node.port());
        create("/config", null);
        create("/config/shop", null);
    }

    @AfterEach
    void stop() throws IOException {
        writer.close();
        node.close();
    }

    private void create(String path, @Nullable String value) throws IOException {
        byte[] data = value == null ? null : value.getBytes(StandardCharsets.UTF_8);
        assertThat(writer.call(OpCode.CREATE, new CreateRequest(path, data, Requests.OPEN, Requests.PERSISTENT))
                        .err())
                .isZero();
    }

    private void set(String path, String value) throws IOException {
        assertThat(writer.call(OpCode.SET_DATA, new SetDataRequest(path, value.getBytes(StandardCharsets.UTF_8), -1))
                        .err())
                .isZero();
    }

    private RawClient subscriber() throws IOException {
        RawClient client = new RawClient(node.port());
        client.connectExtended(0, 0, new byte[16], FOLLOWING, 0);
        return client;
    }

    private static Push subscribe(RawClient client, String path, @Nullable Push held) throws IOException {
        int xid = client.send(
                OpCode.FOLLOW,
                held == null
                        ? LockRecords.follow(1, path, -1, "shop")
                        : LockRecords.follow(1, path, held.zxid(), "shop", held.cursor()));
        RawClient.Reply reply = client.read();
        assertThat(reply.xid()).isEqualTo(xid);
        assertThat(reply.err()).isZero();
        return push(client);
    }

    /** Reads the fragments of one push, and returns the receipts that they request. */
    static Push push(RawClient client) throws IOException {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        while (true) {
            RawClient.Reply reply = client.read();
            assertThat(reply.xid()).isEqualTo(Xid.PUSH);
            FieldReader in = new FieldReader(reply.body(), 0, reply.body().length);
            int id = in.readInt();
            int flags = in.readInt();
            assertThat(in.readInt()).as("offset").isEqualTo(all.size());
            all.writeBytes(Objects.requireNonNull(in.readBuffer()));
            if ((flags & ProtocolExtension.RECEIPT) != 0) {
                client.sendFrame(RawClient.request(Xid.PUSH, OpCode.PING.type()));
            }
            byte[] cursor = in.readBuffer();
            if (cursor != null) {
                return decode(reply, id, flags, all.toByteArray(), new String(cursor, StandardCharsets.UTF_8));
            }
        }
    }

    private static Push decode(RawClient.Reply reply, int id, int flags, byte[] bytes, String cursor)
            throws IOException {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
            List<Key> keys = new ArrayList<>();
            for (int left = in.readInt(); left > 0; left--) {
                String name = new String(in.readNBytes(in.readInt()), StandardCharsets.UTF_8);
                int version = in.readInt();
                in.readLong();
                int length = in.readInt();
                keys.add(new Key(
                        name, version, length < 0 ? null : new String(in.readNBytes(length), StandardCharsets.UTF_8)));
            }
            return new Push(
                    reply.zxid(), id, flags & ~(ProtocolExtension.FRAGMENT | ProtocolExtension.RECEIPT), keys, cursor);
        }
    }

    @Test
    void subscriber_receives_current_values_and_then_each_change() throws Exception {
        create("/config/shop/a", "1");
        try (RawClient client = subscriber()) {
            Push all = subscribe(client, "/config/shop", null);
            assertThat(all.flags()).isEqualTo(FIRST | LAST);
            assertThat(all.keys()).hasToString("[a@1=1]");
            set("/config/shop/a", "2");
            set("/config/shop/a", "3");
            writer.call(OpCode.DELETE, new DeleteRequest("/config/shop/a", -1));
            assertThat(push(client).keys()).hasToString("[a@2=2]");
            assertThat(push(client).keys()).hasToString("[a@3=3]");
            Push last = push(client);
            assertThat(last.keys()).hasToString("[a@4=null]");
            assertThat(last.flags()).isEqualTo(LAST);
        }
    }

    @Test
    void changes_of_one_multi_arrive_in_one_push() throws Exception {
        create("/config/shop/a", "1");
        try (RawClient client = subscriber()) {
            subscribe(client, "/config/shop", null);
            writer.call(
                    OpCode.MULTI,
                    new MultiOperationRecord(List.of(
                            Op.setData("/config/shop/a", "2".getBytes(StandardCharsets.UTF_8), -1),
                            Op.create(
                                    "/config/shop/b",
                                    "3".getBytes(StandardCharsets.UTF_8),
                                    Requests.OPEN,
                                    Requests.PERSISTENT))));
            assertThat(push(client).keys()).hasToString("[a@2=2, b@1=3]");
        }
    }

    @Test
    void resubscribing_delivers_only_the_keys_that_changed() throws Exception {
        create("/config/shop/a", "1");
        create("/config/shop/b", "1");
        Push held;
        try (RawClient client = subscriber()) {
            held = subscribe(client, "/config/shop", null);
        }
        set("/config/shop/a", "2");
        set("/config/shop/a", "3");
        try (RawClient client = subscriber()) {
            Push missed = subscribe(client, "/config/shop", held);
            assertThat(missed.flags()).isEqualTo(LAST);
            assertThat(missed.keys()).hasToString("[a@3=3]");
        }
    }

    @Test
    void resubscribing_without_changes_delivers_an_empty_push() throws Exception {
        create("/config/shop/a", "1");
        Push held;
        try (RawClient client = subscriber()) {
            held = subscribe(client, "/config/shop", null);
        }
        try (RawClient client = subscriber()) {
            Push nothing = subscribe(client, "/config/shop", held);
            assertThat(nothing.flags()).isEqualTo(LAST);
            assertThat(nothing.keys()).isEmpty();
            set("/config/shop/a", "2");
            assertThat(push(client).keys()).hasToString("[a@2=2]");
        }
    }

    /**
     * A release that later changes overlap must be applied with them. Otherwise the client would see the new b with the
     * old a.
     */
    @Test
    void resubscribing_never_exposes_a_partial_release() throws Exception {
        create("/config/shop/a", "1");
        create("/config/shop/b", "1");
        Push held;
        try (RawClient client = subscriber()) {
            held = subscribe(client, "/config/shop", null);
        }
        writer.call(
                OpCode.MULTI,
                new MultiOperationRecord(List.of(
                        Op.setData("/config/shop/a", "2".getBytes(StandardCharsets.UTF_8), -1),
                        Op.setData("/config/shop/b", "2".getBytes(StandardCharsets.UTF_8), -1))));
        set("/config/shop/a", "3");
        try (RawClient client = subscriber()) {
            Push first = subscribe(client, "/config/shop", held);
            assertThat(first.flags()).as("more parts follow").isZero();
            assertThat(first.keys()).hasToString("[b@2=2]");
            Push second = push(client);
            assertThat(second.flags()).isEqualTo(LAST);
            assertThat(second.keys()).hasToString("[a@3=3]");
        }
    }

    @Test
    void resubscribing_after_history_was_pruned_delivers_a_full_snapshot() throws Exception {
        create("/config/shop/stays", "1");
        Push held;
        try (RawClient client = subscriber()) {
            held = subscribe(client, "/config/shop", null);
        }
        for (int i = 0; i < 4; i++) { // exceeds the retained history of deleted keys
            create("/config/shop/gone" + i, "1");
            writer.call(OpCode.DELETE, new DeleteRequest("/config/shop/gone" + i, -1));
        }
        try (RawClient client = subscriber()) {
            Push all = subscribe(client, "/config/shop", held);
            assertThat(all.flags()).isEqualTo(FIRST | LAST);
            assertThat(all.keys()).hasToString("[stays@1=1]");
        }
    }

    @Test
    void subscription_in_a_format_without_a_cursor_is_rejected() throws Exception {
        create("/config/shop/a", "1");
        try (RawClient client = subscriber()) {
            assertThat(client.call(OpCode.FOLLOW, LockRecords.followWithoutCursor(1, "/config/shop", -1, "shop"))
                            .err())
                    .isEqualTo(ErrorCode.UNIMPLEMENTED.code());
            assertThat(client.call(OpCode.SYNC, new SyncRequest("/")).err())
                    .as("no push precedes the response")
                    .isZero();
        }
    }

    /** Applies the write as the HTTP API does. */
    private void change(ConfigWrite write) throws Exception {
        CompletableFuture<DataTree> now = new CompletableFuture<>();
        Subscriber listener = batch -> now.complete(batch.tree());
        node.engine().subscribe(listener);
        List<Request> ops = write.plan(new ConfigTree(TestNode.await(now)), Provenance.SERVER)
                .requests();
        node.engine().unsubscribe(listener);
        assertThat(node.engine().submit(Submission.ofServer(new Request.Multi(ops)), new ReplyTo(batch -> {}, "")))
                .isTrue();
        assertThat(writer.call(OpCode.SYNC, new SyncRequest("/")).err()).isZero();
    }

    @Test
    void resubscribing_after_an_aborted_gray_release_restores_the_base_value() throws Exception {
        create("/config/shop/a", "1");
        GrayTargeting localhostOnly =
                new GrayTargeting(Map.of(), List.of(new IpNetwork("127.0.0.1")), GrayTargeting.ALL);
        ConfigKey key = new ConfigKey("shop", "a");
        List<GrayRelease.Item> other =
                List.of(new GrayRelease.Item(key, "2".getBytes(StandardCharsets.UTF_8), GrayRelease.Item.ANY));
        Push held;
        try (RawClient client = subscriber()) {
            subscribe(client, "/config/shop", null);
            change(new GrayWrite.Start("shop", localhostOnly, 0, other, 0));
            Push gray = push(client);
            assertThat(gray.keys()).hasToString("[a@-2=2]");
            held = gray;
        }
        change(new GrayWrite.Abort("shop", 1));
        try (RawClient client = subscriber()) {
            assertThat(subscribe(client, "/config/shop", held).keys()).hasToString("[a@1=1]");
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX) // Has a second loopback address.
    void canary_loses_its_gray_values_when_it_returns_from_another_address() throws Exception {
        create("/config/shop/a", "1");
        List<GrayRelease.Item> items = Stream.of("a", "new")
                .map(key -> new GrayRelease.Item(new ConfigKey("shop", key), new byte[] {'2'}, GrayRelease.Item.ANY))
                .toList();
        change(new GrayWrite.Start(
                "shop",
                new GrayTargeting(Map.of(), List.of(new IpNetwork("127.0.0.1")), GrayTargeting.ALL),
                0,
                items,
                0));
        Push held;
        try (RawClient client = subscriber()) {
            held = subscribe(client, "/config/shop", null);
        }
        try (RawClient client = new RawClient(node.port(), InetAddress.getByName("127.0.0.2"))) {
            client.connectExtended(0, 0, new byte[16], FOLLOWING, 0);
            Push all = subscribe(client, "/config/shop", held);
            assertThat(all.flags()).isEqualTo(FIRST | LAST);
            assertThat(all.keys()).hasToString("[a@1=1]");
        }
    }

    @Test
    void only_keys_under_the_subscribed_path_are_pushed() throws Exception {
        create("/config/shop/db", null);
        create("/config/shop/db/url", "1");
        create("/config/shop/dbx", "1");
        try (RawClient client = subscriber()) {
            assertThat(subscribe(client, "/config/shop/db", null).keys()).hasToString("[db/url@1=1]");
            set("/config/shop/dbx", "2");
            set("/config/shop/db/url", "2");
            assertThat(push(client).keys()).hasToString("[db/url@2=2]");
        }
    }

    @Test
    @Tag("e2e")
    void slow_subscriber_gets_coalesced_pushes_that_end_with_the_latest_values() throws Exception {
        String large = "x".repeat(20_000);
        for (int i = 0; i < 100; i++) {
            create("/config/shop/k" + i, large);
        }
        try (RawClient client = subscriber()) {
            client.send(OpCode.FOLLOW, LockRecords.follow(1, "/config/shop", -1, "shop"));
            for (int round = 0;
                    round < 30;
                    round++) { // far more than the socket buffers hold, while the client does not read
                for (int i = 0; i < 100; i++) {
                    set("/config/shop/k" + i, round + large);
                }
            }
            client.read();
            Map<String, String> held = new TreeMap<>();
            Map<String, Integer> versions = new TreeMap<>();
            int parts = 0;
            while (held.size() < 100 || !held.values().stream().allMatch(value -> value.startsWith("29x"))) {
                Push push = push(client);
                parts++;
                for (Key key : push.keys()) {
                    assertThat(key.version())
                            .as("versions of %s increase", key.name())
                            .isGreaterThan(versions.getOrDefault(key.name(), 0));
                    versions.put(key.name(), key.version());
                    held.put(key.name(), String.valueOf(key.value()));
                }
            }
            assertThat(parts).as("nothing is queued for a slow reader").isLessThan(1_500);
        }
    }

    @Test
    void non_config_path_is_rejected_and_unsubscribing_stops_pushes() throws Exception {
        create("/config/shop/a", "1");
        try (RawClient client = subscriber()) {
            assertThat(client.call(OpCode.FOLLOW, LockRecords.follow(1, "/locks/a", -1, "shop"))
                            .err())
                    .isEqualTo(ErrorCode.BAD_ARGUMENTS.code());
            subscribe(client, "/config/shop", null);
            assertThat(client.call(OpCode.UNFOLLOW, LockRecords.unfollow(1)).err())
                    .isZero();
            set("/config/shop/a", "2");
            assertThat(client.call(OpCode.SYNC, new SyncRequest("/")).err())
                    .as("no push precedes the response")
                    .isZero();
        }
    }
}
