package io.latchkey.client.internal.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.session.ConnectString;
import io.latchkey.client.session.ConnectString.HostPort;
import io.latchkey.protocol.ArrayFieldWriter;
import io.latchkey.protocol.FieldReader;
import io.latchkey.protocol.MalformedFrameException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Unit tests for the components of a session. */
class SessionComponentsTest {

    @Test
    void connect_string_is_parsed_or_rejected_with_a_reason() {
        assertThat(ConnectString.parse("a:1, b ,[::1]:3,[fe80::1]/app/x"))
                .isEqualTo(new ConnectString(
                        List.of(
                                new HostPort("a", 1),
                                new HostPort("b", 2181),
                                new HostPort("::1", 3),
                                new HostPort("fe80::1", 2181)),
                        "/app/x"));
        assertThat(ConnectString.parse("a/").chroot()).isEmpty();
        assertThat(ConnectString.parse("[::1]:3").servers()).isEqualTo("[::1]:3");
        for (String bad :
                List.of("", "a,", ",", "a:", "a:x", "a:0", "a:65536", ":1", "[::1", "[::1]x", "a/b//c", "a/..")) {
            assertThatThrownBy(() -> ConnectString.parse(bad)).as(bad).isInstanceOf(IllegalArgumentException.class);
        }
        assertThatThrownBy(() -> ConnectString.parse("a:x")).hasMessageContaining("invalid port 'x'");
        assertThatThrownBy(() -> ConnectString.parse("http://a:8080")).hasMessageContaining("not a URL");
    }

    @Test
    void http_and_tls_ports_are_recognized_by_their_first_bytes() {
        ServerConnection.FrameSplitter splitter = new ServerConnection.FrameSplitter(in -> {});
        assertThatThrownBy(() -> splitter.accept("HTTP/1.1 400".getBytes(StandardCharsets.US_ASCII)))
                .hasMessageContaining("an HTTP port");
        assertThatThrownBy(
                        () -> new ServerConnection.FrameSplitter(in -> {}).accept(new byte[] {0x15, 3, 3, 0, 2, 2, 80}))
                .hasMessageContaining("requires TLS");
    }

    @Test
    void missing_ca_file_is_reported_with_its_path() {
        assertThatThrownBy(() -> SslContextFactory.trusting(Path.of("/none/ca.crt")))
                .hasMessage("file /none/ca.crt does not exist");
    }

    @Test
    @Tag("trap-14")
    void trap_14_session_deadline_is_measured_from_the_send_time() {
        AtomicLong now = new AtomicLong(millis(1_000));
        ServerSession session =
                new ServerSession(now::get, new HandshakeReply(600, 1, new byte[16], false, 0), millis(900), 600, 0);
        now.set(millis(1_399));
        assertThat(session.alive()).isTrue();
        assertThat(session.remainingNanos()).isEqualTo(millis(1));
        session.acknowledged(millis(1_000)); // a late response to a ping sent at this time
        now.set(millis(1_499));
        assertThat(session.alive()).isTrue();
        session.acknowledged(millis(950)); // an older acknowledgment has no effect
        now.set(millis(1_500));
        assertThat(session.alive()).isFalse();
        session.acknowledged(millis(1_499)); // too late: an expired session stays expired
        assertThat(session.alive()).isFalse();
        assertThat(session.remainingNanos()).isZero();
    }

    @Test
    void data_loss_is_detected_only_after_sustained_reports_of_lagging_servers() {
        DataLossDetector detector = new DataLossDetector(millis(1_000));
        detector.serverIsBehind(millis(0));
        detector.serverIsBehind(millis(5)); // both were partitioned from the leader
        detector.serverIsBehind(millis(60_000)); // again, after a minute without any response
        assertThat(detector.isCertain()).isFalse();
        detector.reset();
        for (int at = 0; at <= 1_000; at += 100) {
            assertThat(detector.isCertain()).isFalse();
            detector.serverIsBehind(millis(at));
        }
        assertThat(detector.isCertain()).isTrue();
    }

    private static long millis(long count) {
        return TimeUnit.MILLISECONDS.toNanos(count);
    }

    @Test
    void frames_are_reassembled_from_arbitrary_fragments() {
        ArrayFieldWriter writer = new ArrayFieldWriter();
        for (int i = 0; i < 20; i++) {
            int frame = writer.beginFrame();
            writer.writeInt(i);
            writer.writeString("x".repeat(i * 100));
            writer.endFrame(frame);
        }
        byte[] bytes = writer.take();
        for (int seed = 0; seed < 50; seed++) {
            Random random = new Random(seed);
            List<Integer> seen = new ArrayList<>();
            ServerConnection.FrameSplitter splitter = new ServerConnection.FrameSplitter(in -> {
                int number = in.readInt();
                assertThat(in.readString()).hasSize(number * 100);
                assertThat(in.remaining()).isZero();
                seen.add(number);
            });
            for (int at = 0; at < bytes.length; ) {
                int next = Math.min(bytes.length, at + 1 + random.nextInt(300));
                splitter.accept(Arrays.copyOfRange(bytes, at, next));
                at = next;
            }
            assertThat(seen).hasSize(20).isSorted();
        }
    }

    @Test
    void invalid_length_fields_are_rejected_as_malformed() {
        ServerConnection.FrameSplitter splitter = new ServerConnection.FrameSplitter(in -> {});
        assertThatThrownBy(() -> splitter.accept(new byte[] {-1, -1, -1, -1}))
                .isInstanceOf(MalformedFrameException.class);
        ServerConnection.FrameSplitter another = new ServerConnection.FrameSplitter(in -> {});
        assertThatThrownBy(() -> another.accept(new byte[] {127, -1, -1, -1}))
                .isInstanceOf(MalformedFrameException.class);
        byte[] huge = {127, -1, -1, -1, 0, 0};
        assertThatThrownBy(() -> reader(huge).readBuffer()).isInstanceOf(MalformedFrameException.class);
        assertThatThrownBy(() -> reader(huge).readString()).isInstanceOf(MalformedFrameException.class);
        assertThatThrownBy(() -> reader(huge).readStrings()).isInstanceOf(MalformedFrameException.class);
        assertThatThrownBy(() -> reader(huge).readLong()).isInstanceOf(MalformedFrameException.class);
        assertThat(reader(new byte[] {-1, -1, -1, -1}).readBuffer()).isNull();
    }

    private static FieldReader reader(byte[] bytes) {
        return new FieldReader(bytes, 0, bytes.length);
    }

    @Test
    void reconnect_backoff_is_jittered_and_bounded() {
        Dialer.Backoff backoff = new Dialer.Backoff(20, 1_000, new Random(1));
        List<Long> pauses = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            pauses.add(backoff.nextMillis());
        }
        assertThat(pauses).allMatch(pause -> pause >= 20 && pause <= 1_000);
        assertThat(pauses.stream().distinct().count()).isGreaterThan(50);
        assertThat(pauses.get(0)).isLessThan(60);
    }

    @Test
    void watch_event_is_delivered_once_to_each_matching_watcher() {
        SessionWatches table = new SessionWatches();
        List<String> received = new ArrayList<>();
        table.addData("/a", event -> received.add("data"));
        table.addExist("/a", event -> received.add("exist"));
        Watcher tree = event -> received.add("tree " + event.path());
        table.addTree("/a", tree);
        table.addTree("/a", tree);
        fire(table, WatchEvent.EventType.CREATED, "/a/b");
        fire(table, WatchEvent.EventType.CREATED, "/ab");
        fire(table, WatchEvent.EventType.DATA, "/a");
        fire(table, WatchEvent.EventType.DATA, "/a");
        fire(table, WatchEvent.EventType.CREATED, "/a");
        assertThat(received).containsExactly("tree /a/b", "data", "tree /a", "tree /a", "exist", "tree /a");
        table.remove("/a", tree);
        assertThat(table.size()).isZero();
    }

    private static void fire(SessionWatches table, WatchEvent.EventType kind, String path) {
        WatchEvent event = new WatchEvent(kind, path, 1);
        table.take(event).forEach(watcher -> watcher.onEvent(event));
    }

    @Test
    void chroot_translates_paths_in_both_directions() {
        Chroot chroot = new Chroot("/app");
        assertThat(chroot.toServer("/x")).isEqualTo("/app/x");
        assertThat(chroot.toServer("/")).isEqualTo("/app");
        assertThat(chroot.toClient("/app/x")).isEqualTo("/x");
        assertThat(chroot.toClient("/app")).isEqualTo("/");
        assertThat(new Chroot("").toServer("/")).isEqualTo("/");
    }
}
