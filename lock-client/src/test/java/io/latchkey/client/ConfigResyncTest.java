package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.get;
import static io.latchkey.client.testing.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.testing.ClientTestBed;
import io.latchkey.client.testing.Waiting;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Views that lose their connection and resynchronize. */
class ConfigResyncTest extends ClientTestBase {
    private static final Duration TIMEOUT = Waiting.BOUND;
    private static final int SET_DATA = 5;

    private ConfigClient writer;

    @BeforeEach
    void start() {
        writer = ConfigClient.sharing(bench.direct());
    }

    @Test
    @Tag("trap-46")
    void changes_made_while_disconnected_are_delivered_after_reconnect() throws Exception {
        get(writer.publish("app/kept", "1"));
        get(writer.publish("app/changed", "1"));
        get(writer.publish("app/deep/removed", "1"));
        LockClient partitioned = bench.behindProxy();
        ConfigView view = ConfigClient.sharing(partitioned).view("app").ready(TIMEOUT);
        Map<String, ConfigChange> changes = new ConcurrentHashMap<>();
        view.onChange(change -> changes.put(change.key(), change));

        bench.proxy.refuse();
        bench.proxy.cut();
        until("the view is stale", () -> view.state() == ConfigView.State.STALE);
        get(writer.publish("app/changed", "2"));
        get(writer.publish("app/added", "2"));
        assertThat(get(writer.remove("app/deep/removed"))).isTrue();
        assertThat(view.snapshot()).isEqualTo(Map.of("kept", "1", "changed", "1", "deep/removed", "1"));

        bench.proxy.heal();
        until("all changes are delivered", () -> changes.size() == 3);
        until("the view is live", () -> view.state() == ConfigView.State.LIVE);
        assertThat(view.snapshot()).isEqualTo(Map.of("kept", "1", "changed", "2", "added", "2"));
        assertThat(changes.get("changed").before()).isEqualTo("1");
        assertThat(changes.get("added").before()).isNull();
        assertThat(changes.get("deep/removed").after()).isNull();
    }

    @Test
    @Tag("trap-46")
    void view_keeps_receiving_changes_after_session_expiry() throws Exception {
        LockClient client = bench.behindProxy();
        ConfigView view = ConfigClient.sharing(client).view("app").ready(TIMEOUT);
        bench.server.expire(client.core.session().serverSession().id());
        get(writer.publish("app/key", "1"));
        until("the value is delivered", () -> view.getString("key", "").equals("1"));
        get(writer.publish("app/key", "2"));
        until("the watch is restored", () -> view.getString("key", "").equals("2"));
        until("the view is live", () -> view.state() == ConfigView.State.LIVE);
        view.close();
        until("the view is closed", () -> view.state() == ConfigView.State.CLOSED);
        assertThat(view.getInt("key", 0)).isEqualTo(2);
    }

    @Test
    void view_reaches_the_latest_value_in_order_across_reconnects() throws Exception {
        LockClient client = bench.behindProxy();
        ConfigView view = ConfigClient.sharing(client).view("app").ready(TIMEOUT);
        AtomicInteger last = new AtomicInteger(-1);
        AtomicInteger backwards = new AtomicInteger();
        view.onChange(change -> {
            int now = Integer.parseInt(String.valueOf(change.after()));
            if (last.getAndSet(now) >= now) {
                backwards.incrementAndGet();
            }
        });
        for (int i = 0; i < 200; i++) {
            get(writer.publish("app/counter", String.valueOf(i)));
            if (i % 20 == 10) {
                bench.proxy.cut();
            }
        }
        until("the last change is delivered", () -> last.get() == 199);
        assertThat(backwards).hasValue(0);
        assertThat(view.getInt("counter", -1)).isEqualTo(199);
    }

    @Test
    void publish_with_a_lost_request_or_response_fails_with_outcome_unknown() throws Exception {
        get(writer.publish("app/key", "1"));
        ConfigClient client = ConfigClient.sharing(bench.behindProxy());
        bench.proxy.dropNextReplyTo(SET_DATA);
        assertThatThrownBy(() -> get(client.publish("app/key", "2"))).hasCauseInstanceOf(OutcomeUnknownException.class);
        assertThat(client.view("app").ready(TIMEOUT).getInt("key", 0)).isEqualTo(2);
        bench.proxy.dropNextRequest(SET_DATA);
        assertThatThrownBy(() -> get(client.publish("app/key", "3"))).hasCauseInstanceOf(OutcomeUnknownException.class);
        assertThat(client.view("app").ready(TIMEOUT).getInt("key", 0)).isEqualTo(2);
    }

    @Test
    void publish_in_flight_during_client_close_fails_with_outcome_unknown() throws Exception {
        get(writer.publish("app/key", "1"));
        LockClient lockClient = bench.behindProxy(Duration.ofSeconds(4)); // close() waits for a fraction of it
        ConfigClient client = ConfigClient.sharing(lockClient);
        bench.proxy.holdNextRequest(SET_DATA);
        CompletionStage<Integer> published = client.publish("app/key", "2");
        lockClient.close();
        assertThatThrownBy(() -> get(published)).hasCauseInstanceOf(OutcomeUnknownException.class);
        assertThatThrownBy(() -> get(client.publish("app/key", "3")))
                .as("never sent")
                .hasCauseInstanceOf(ServiceUnavailableException.class);
    }

    @Test
    void publish_times_out_while_disconnected_but_cached_reads_succeed() throws Exception {
        LockClient client = bench.open(bench.options(bench.proxy.address(), ClientTestBed.LONG_SESSION_TIMEOUT)
                .requestTimeout(Duration.ofMillis(300)));
        get(writer.publish("app/key", "1"));
        ConfigClient config = ConfigClient.sharing(client);
        ConfigView view = config.view("app").ready(TIMEOUT);
        bench.proxy.refuse();
        bench.proxy.cut();
        until("the client detects the connection loss", () -> client.state() == ConnectionState.SUSPENDED);
        assertThatThrownBy(() -> get(config.publish("app/key", "2")))
                .hasCauseInstanceOf(ServiceUnavailableException.class);
        assertThat(view.getInt("key", 0)).isEqualTo(1);
        assertThatThrownBy(() -> config.view("other").ready(Duration.ofMillis(100)))
                .isInstanceOf(ServiceUnavailableException.class)
                .hasMessageContaining("100 ms");
    }

    @Test
    void server_watch_is_removed_when_the_last_view_closes() throws Exception {
        get(writer.publish("app/key", "1"));
        LockClient client = bench.behindProxy();
        ConfigView closed = ConfigClient.sharing(client).view("app").ready(TIMEOUT);
        ConfigView open = ConfigClient.sharing(client).view("app").ready(TIMEOUT);
        closed.close();
        get(writer.publish("app/key", "2"));
        until("the other view is updated", () -> open.getInt("key", 0) == 2);
        assertThat(closed.getInt("key", 0)).isEqualTo(1);
        open.close();
        get(client.lock("elsewhere").inspectAsync()); // ordered after the watch removal
        int before = bench.proxy.events();
        get(writer.publish("app/key", "3"));
        try (LockLease held = client.lock("elsewhere").acquire()) { // a watch event would precede this response
            assertThat(bench.proxy.events()).as("while %s is held", held).isEqualTo(before);
        }
        until("no watch is left", () -> client.core.session().watchCount() == 0);
    }
}
