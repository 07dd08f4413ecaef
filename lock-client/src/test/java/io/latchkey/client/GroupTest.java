package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.get;
import static io.latchkey.client.testing.Waiting.take;
import static io.latchkey.client.testing.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.testing.FaultProxy;
import io.latchkey.client.testing.ShiftedClock;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests how group views observe members that join, update their data and leave. */
class GroupTest extends ClientTestBase {

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static Map<String, String> memberData(GroupView view) {
        return view.snapshot().entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, each -> new String(each.getValue(), StandardCharsets.UTF_8)));
    }

    /** Records the callbacks that it receives. */
    private static final class RecordingListener implements GroupListener {
        private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();

        @Override
        public void onAdded(String id, byte[] data) {
            lines.add("added " + new String(data, StandardCharsets.UTF_8));
        }

        @Override
        public void onUpdated(String id, byte[] data) {
            lines.add("updated " + new String(data, StandardCharsets.UTF_8));
        }

        @Override
        public void onRemoved(String id) {
            lines.add("removed");
        }

        String next() throws Exception {
            return take(lines);
        }
    }

    @Test
    void view_reports_added_updated_and_removed_members() throws Exception {
        LockClient observer = bench.direct();
        RecordingListener listener = new RecordingListener();
        GroupView view = observer.group("web/eu").members(listener, ForkJoinPool.commonPool());
        get(view.ready());
        assertThat(view.snapshot()).isEmpty();
        Membership first = bench.direct().group("web/eu").join(bytes("a"));
        assertThat(first.state()).isEqualTo(Membership.State.JOINED);
        assertThat(listener.next()).isEqualTo("added a");
        get(first.setData(bytes("b")));
        assertThat(listener.next()).isEqualTo("updated b");
        LockClient leaving = bench.direct();
        leaving.group("web/eu").join(bytes("c"));
        assertThat(listener.next()).isEqualTo("added c");
        leaving.close();
        assertThat(listener.next()).isEqualTo("removed");
        assertThat(memberData(view)).isEqualTo(Map.of(first.id(), "b"));
        get(first.leave());
        assertThat(first.state()).isEqualTo(Membership.State.LEFT);
        assertThat(listener.next()).isEqualTo("removed");
        assertThatThrownBy(() -> get(first.setData(bytes("d")))).hasCauseInstanceOf(LatchkeyException.class);
        view.close();
        until("no watch is left", () -> observer.core.session().watchCount() == 0);
        assertThatThrownBy(() -> observer.group("x").join(new byte[1_000_001]))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> observer.group("")).isInstanceOf(IllegalArgumentException.class);
        assertThat(listener.lines).isEmpty();
    }

    @Test
    @Tag("trap-01")
    void lost_responses_neither_duplicate_nor_drop_a_member() throws Exception {
        LockClient client = bench.behindProxy();
        Membership warm = client.group("web").join(bytes("warm"));
        bench.proxy.dropNextReplyTo(FaultProxy.CREATE);
        Membership member = client.group("web").join(bytes("a"));
        assertThat(bench.proxy.dropped()).isTrue();
        assertThat(bench.server.children("/locks/_groups/web")).hasSize(2);
        bench.proxy.dropNextReplyTo(FaultProxy.DELETE);
        get(warm.leave());
        assertThat(bench.proxy.dropped()).isTrue();
        assertThat(bench.server.children("/locks/_groups/web")).containsExactly(member.id());
        bench.proxy.cut();
        get(member.setData(bytes("b")));
        GroupView view = catchUp(bench.direct()).group("web").members();
        get(view.ready());
        assertThat(memberData(view)).isEqualTo(Map.of(member.id(), "b"));
    }

    @Test
    void member_rejoins_after_session_expiry_unless_it_used_join_once() throws Exception {
        LockClient client = bench.behindProxy();
        Membership staying = client.group("web").join(bytes("stays"));
        Membership once = client.group("web").joinOnce(bytes("once"));
        BlockingQueue<Membership.State> states = new LinkedBlockingQueue<>();
        staying.onState(states::add, Runnable::run);
        get(staying.setData(bytes("newer")));
        bench.server.expire(client.core.session().serverSession().id());
        assertThat(take(states)).isEqualTo(Membership.State.REJOINING);
        assertThat(take(states)).isEqualTo(Membership.State.JOINED);
        assertThat(once.state()).isEqualTo(Membership.State.LEFT);
        GroupView view = catchUp(bench.direct()).group("web").members();
        get(view.ready());
        assertThat(memberData(view)).isEqualTo(Map.of(staying.id(), "newer"));
        get(staying.leave());
        until("the group is empty", () -> view.snapshot().isEmpty());
    }

    @Test
    @Tag("trap-46")
    @Tag("e2e")
    void view_catches_up_with_the_group_after_session_expiry() throws Exception {
        ShiftedClock clock = new ShiftedClock();
        LockClient observer = bench.behindProxy(clock);
        RecordingListener listener = new RecordingListener();
        DGroup group = bench.direct().group("web");
        Membership departing = group.join(bytes("goes"));
        GroupView view = observer.group("web").members(listener, ForkJoinPool.commonPool());
        assertThat(listener.next()).isEqualTo("added goes");
        Membership staying = group.join(bytes("stays"));
        assertThat(listener.next()).isEqualTo("added stays");
        long before = observer.core.session().serverSession().id();
        bench.proxy.refuse();
        bench.proxy.cut();
        clock.fastForwardUntil(
                "the session has expired", () -> observer.core.session().serverSession() == null);
        assertThat(view.isLive()).isFalse();
        assertThat(view.snapshot()).hasSize(2);
        get(departing.leave());
        get(staying.setData(bytes("changed")));
        bench.proxy.heal();
        assertThat(listener.next()).isEqualTo("removed");
        assertThat(listener.next()).isEqualTo("updated changed");
        until("the view is live again", view::isLive);
        assertThat(observer.core.session().serverSession().id()).isNotEqualTo(before);
        group.join(bytes("comes"));
        assertThat(listener.next()).isEqualTo("added comes");
    }
}
