package io.latchkey.server.zk;

import io.latchkey.server.monitoring.ServerReport;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Counts the packets of one loop's connections, and how long answers took. The loop writes, any thread may read. */
final class PacketCounters {
    private static final long MS = TimeUnit.MILLISECONDS.toNanos(1);

    private final AtomicLong sent = new AtomicLong();
    private final AtomicLong opened = new AtomicLong();
    private final AtomicLong closed = new AtomicLong();
    private final MinAvgMaxRecorder receivedBytes = new MinAvgMaxRecorder();
    private final MinAvgMaxRecorder answerBytes = new MinAvgMaxRecorder();
    private final MinAvgMaxRecorder eventBytes = new MinAvgMaxRecorder();
    private final MinAvgMaxRecorder readNanos = new MinAvgMaxRecorder();
    private final MinAvgMaxRecorder updateNanos = new MinAvgMaxRecorder();

    /** @param bytes of the frame, its length included */
    void received(int bytes) {
        receivedBytes.add(bytes);
    }

    /** A frame is written. */
    void sent() {
        sent.lazySet(sent.getPlain() + 1);
    }

    /** Adds the length of the frame that was written last. */
    void sentBytes(int bytes, boolean event) {
        (event ? eventBytes : answerBytes).add(bytes);
    }

    /** A connection has asked for a session. */
    void opened() {
        opened.lazySet(opened.getPlain() + 1);
    }

    void closed() {
        closed.lazySet(closed.getPlain() + 1);
    }

    /** @param nanos how long it took; 0 if the request was answered in the turn in which it came */
    void answered(boolean update, long nanos) {
        (update ? updateNanos : readNanos).add(nanos);
    }

    void reset() {
        sent.lazySet(0);
        opened.lazySet(0);
        closed.lazySet(0);
        List.of(receivedBytes, answerBytes, eventBytes, readNanos, updateNanos).forEach(MinAvgMaxRecorder::reset);
    }

    ServerReport.Packets packets() {
        return new ServerReport.Packets(
                receivedBytes.spread(),
                sent.get(),
                opened.get(),
                closed.get(),
                answerBytes.spread(),
                eventBytes.sum(),
                readNanos.spread(MS),
                updateNanos.spread(MS));
    }
}
