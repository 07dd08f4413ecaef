package io.latchkey.server.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.runtime.PeerTransport;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Records a transport's events in order, so that tests can wait for them. */
final class RecordingListener implements PeerTransport.Listener {
    private static final long TIMEOUT_SECONDS = 300;

    record Event(String type, int peer, long link, byte[] frame) {
        @Override
        public String toString() {
            return type + " " + peer + (frame.length == 0 ? "" : " " + new String(frame, StandardCharsets.UTF_8));
        }
    }

    private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();

    @Override
    public void onLinkUp(int peer, long link) {
        events.add(new Event("up", peer, link, new byte[0]));
    }

    @Override
    public void onLinkDown(int peer, long link) {
        events.add(new Event("down", peer, link, new byte[0]));
    }

    @Override
    public void onFrame(int peer, long link, byte[] frame) {
        events.add(new Event("frame", peer, link, frame));
    }

    /** Waits for the next event and asserts that it is the expected one. */
    Event expect(String expected) throws InterruptedException {
        Event next = events.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        assertThat(next).as("waiting for " + expected).isNotNull();
        assertThat(next).hasToString(expected);
        return next;
    }

    Event next() throws InterruptedException {
        Event next = events.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        assertThat(next).isNotNull();
        return next;
    }

    void expectNothing() {
        assertThat(events).isEmpty();
    }
}
