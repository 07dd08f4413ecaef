package io.latchkey.server.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.peer.PeerGossip;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Who hears of whom, at two servers without a network. */
class EditPresenceTrackerTest {
    private static final String KEY = "shop/pool";
    private long nanos = 1;
    private final EditPresenceTracker here = new EditPresenceTracker(() -> nanos);
    private final EditPresenceTracker there = new EditPresenceTracker(() -> nanos);
    private final PeerGossip fromHere = new PresenceGossip(
            PeerGossip.NONE, PresenceType.EDITORS, here.remoteEditors(), here::localEditors, () -> nanos);
    private final PeerGossip toThere = new PresenceGossip(
            PeerGossip.NONE, PresenceType.EDITORS, there.remoteEditors(), there::localEditors, () -> nanos);

    private void pass(int seconds) {
        nanos += TimeUnit.SECONDS.toNanos(seconds);
        fromHere.pendingMessages(2, 1).forEach(piece -> toThere.onMessage(1, piece));
    }

    @Test
    void two_who_have_a_key_open_hear_of_each_other_at_any_server() {
        here.open(1, KEY, "ann");
        here.open(2, KEY, "li");
        assertThat(here.otherEditors(1, KEY)).containsExactly("li");
        assertThat(here.otherEditors(2, KEY)).containsExactly("ann");
        pass(1);
        assertThat(there.otherEditors(3, KEY)).containsExactly("ann", "li");
        assertThat(there.otherEditors(3, "shop/other")).isEmpty();
        assertThat(there.otherEditors(1, KEY))
                .as("a window that asks another server now")
                .containsExactly("li");
    }

    @Test
    void who_closes_the_key_or_opens_another_one_is_there_no_more() {
        here.open(1, KEY, "ann");
        here.open(2, KEY, "li");
        pass(1);
        here.open(1, "shop/other", "ann");
        here.close(1, KEY); // comes late
        here.close(2, KEY);
        pass(1);
        assertThat(here.otherEditors(3, KEY)).isEmpty();
        assertThat(there.otherEditors(3, KEY)).isEmpty();
        assertThat(there.otherEditors(3, "shop/other")).containsExactly("ann");
    }

    @Test
    void who_is_silent_for_a_minute_has_gone() {
        here.open(1, KEY, "ann");
        pass(60);
        assertThat(there.otherEditors(3, KEY)).containsExactly("ann");
        pass(1);
        assertThat(here.otherEditors(3, KEY)).isEmpty();
        assertThat(there.otherEditors(3, KEY)).isEmpty();
    }
}
