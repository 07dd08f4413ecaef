package io.latchkey.server.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.peer.PeerGossip;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Editor presence on two servers, without a network. */
class EditPresenceTrackerTest {
    private static final String KEY = "shop/pool";
    private long nanos = 1;
    private final EditPresenceTracker local = new EditPresenceTracker(() -> nanos);
    private final EditPresenceTracker remote = new EditPresenceTracker(() -> nanos);
    private final PeerGossip localGossip = new PresenceGossip(
            PeerGossip.NONE, PresenceType.EDITORS, local.remoteEditors(), local::localEditors, () -> nanos);
    private final PeerGossip remoteGossip = new PresenceGossip(
            PeerGossip.NONE, PresenceType.EDITORS, remote.remoteEditors(), remote::localEditors, () -> nanos);

    private void advance(int seconds) {
        nanos += TimeUnit.SECONDS.toNanos(seconds);
        localGossip.pendingMessages(2, 1).forEach(message -> remoteGossip.onMessage(1, message));
    }

    @Test
    void editors_of_a_key_are_visible_to_each_other_on_every_server() {
        local.open(1, KEY, "ann");
        local.open(2, KEY, "li");
        assertThat(local.otherEditors(1, KEY)).containsExactly("li");
        assertThat(local.otherEditors(2, KEY)).containsExactly("ann");
        advance(1);
        assertThat(remote.otherEditors(3, KEY)).containsExactly("ann", "li");
        assertThat(remote.otherEditors(3, "shop/other")).isEmpty();
        assertThat(remote.otherEditors(1, KEY))
                .as("an editor that has moved to another server")
                .containsExactly("li");
    }

    @Test
    void editor_is_removed_on_closing_the_key_or_opening_another() {
        local.open(1, KEY, "ann");
        local.open(2, KEY, "li");
        advance(1);
        local.open(1, "shop/other", "ann");
        local.close(1, KEY); // a late request
        local.close(2, KEY);
        advance(1);
        assertThat(local.otherEditors(3, KEY)).isEmpty();
        assertThat(remote.otherEditors(3, KEY)).isEmpty();
        assertThat(remote.otherEditors(3, "shop/other")).containsExactly("ann");
    }

    @Test
    void editor_expires_after_a_minute_without_a_heartbeat() {
        local.open(1, KEY, "ann");
        advance(60);
        assertThat(remote.otherEditors(3, KEY)).containsExactly("ann");
        advance(1);
        assertThat(local.otherEditors(3, KEY)).isEmpty();
        assertThat(remote.otherEditors(3, KEY)).isEmpty();
    }
}
