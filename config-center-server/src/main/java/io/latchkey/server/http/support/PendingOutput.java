package io.latchkey.server.http.support;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.latchkey.server.common.FanOutScheduler;
import io.latchkey.server.common.MemoryLedger;
import io.latchkey.server.common.RateLimitedLogger;
import io.latchkey.server.common.Reservation;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The unsent response bodies and events of one event loop. Equal payloads are stored and charged once, however many
 * clients receive them and whichever endpoint encoded them. Confined to the event loop.
 */
public final class PendingOutput {
    public static final int SWEEP_MS = 500;

    private final RateLimitedLogger log = new RateLimitedLogger(PendingOutput.class);

    final MemoryLedger ledger;
    final FanOutScheduler writes;
    private final Map<Integer, List<Payload>> byLength = new HashMap<>();
    /** Lets a buffer that goes to many clients be compared only once. */
    private final Cache<Buffer, Payload> byIdentity = Caffeine.newBuilder()
            .weakKeys()
            .weakValues()
            .executor(Runnable::run)
            .build();

    private final Set<ResponseQueue> busy = new HashSet<>();

    /** A large buffer with its reference count. */
    static final class Payload {
        final Buffer bytes;
        private final Reservation memory;
        private int references = 1;

        private Payload(Buffer bytes, Reservation memory) {
            this.bytes = bytes;
            this.memory = memory;
        }
    }

    /** @param writes paces the writes of large payloads */
    public PendingOutput(MemoryLedger ledger, FanOutScheduler writes) {
        this.writes = writes;
        this.ledger = ledger;
    }

    /**
     * Returns the shared copy of these bytes, or null if they are new and do not fit.
     *
     * @param urgent whether the payload may exceed the limit, up to twice its size
     */
    @Nullable
    Payload retain(Buffer bytes, boolean urgent) {
        Payload known = find(bytes);
        if (known != null) {
            known.references++;
            return known;
        }
        Reservation memory = urgent && !ledger.responses.isOverdrawn()
                ? ledger.responses.reserve(bytes.length())
                : ledger.responses.tryReserveItem(bytes.length());
        if (memory == null) {
            return null;
        }
        Payload payload = new Payload(bytes, memory);
        byLength.computeIfAbsent(bytes.length(), length -> new ArrayList<>(1)).add(payload);
        byIdentity.put(bytes, payload);
        return payload;
    }

    private @Nullable Payload find(Buffer bytes) {
        Payload earlier = byIdentity.getIfPresent(bytes);
        if (earlier != null && earlier.references > 0) {
            return earlier;
        }
        for (Payload known : byLength.getOrDefault(bytes.length(), List.of())) {
            if (known.bytes.equals(bytes)) {
                byIdentity.put(bytes, known);
                return known;
            }
        }
        return null;
    }

    void release(Payload payload) {
        if (--payload.references == 0) {
            byLength.computeIfPresent(
                    payload.bytes.length(), (length, all) -> all.remove(payload) && all.isEmpty() ? null : all);
            payload.memory.close();
        }
    }

    void setBusy(ResponseQueue queue, boolean isBusy) {
        if (isBusy) {
            busy.add(queue);
        } else {
            busy.remove(queue);
        }
    }

    /** Aborts stalled responses while other clients need their memory. Must be called every {@link #SWEEP_MS}. */
    public void sweep() {
        if (!ledger.responses.isUnderPressure() && !ledger.sendBuffers.isUnderPressure()) {
            return;
        }
        for (ResponseQueue queue : List.copyOf(busy)) {
            if (queue.stalledFor(SWEEP_MS) >= MemoryLedger.STALL_MS) {
                log.warn(
                        "stalled",
                        "aborting an HTTP response: the client does not read it, and the memory for unsent output is nearly exhausted");
                ledger.responses.rejected();
                queue.abort();
            }
        }
    }
}
