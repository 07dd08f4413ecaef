package io.latchkey.zab.sim;

import io.latchkey.client.ConfigClient;
import io.latchkey.client.LeaseLostException;
import io.latchkey.client.LockLease;
import io.latchkey.client.PublishOptions;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Publishes a value that only the lock holder may write. The lock guards the write, so it is safe even if it arrives
 * late or is retried, even in a later session.
 */
final class GuardedWrite {
    static final String ROOT = "/config";

    private static final String NAME = "/holder";
    private static final int TIMES_MAX = 5;
    private static final int PAUSE_MAX_MS = 300;

    private final ClientProcess process;
    private final SimRandom random;
    private final Supplier<@Nullable ConfigClient> config;
    private final LockLease lease;
    private int times;

    /**
     * @param config supplies the application's current client, or null while it has none
     */
    GuardedWrite(ClientProcess process, SimRandom random, Supplier<@Nullable ConfigClient> config, LockLease lease) {
        this.process = process;
        this.random = random;
        this.config = config;
        this.lease = lease;
    }

    /** Returns whether only a lock holder may write to this path. */
    static boolean isValue(String path) {
        return path.startsWith(ROOT) && path.endsWith(NAME);
    }

    /** Returns the queue of the lock that guards this path. */
    static String queue(String path) {
        return SimLocker.ROOT + path.substring(ROOT.length(), path.length() - NAME.length());
    }

    /** Creates the key in advance, because creating it takes longer than most locks are held. */
    static void prepare(ClientProcess process, ConfigClient client, String lock) {
        process.await(client.publish(lock + NAME, "0", PublishOptions.ifAbsent()), (version, failure) -> {});
    }

    /** Returns the fencing token under which the value was written, or 0 for none. */
    static long token(byte @Nullable [] data) {
        return data == null ? 0 : Long.parseLong(new String(data, StandardCharsets.UTF_8));
    }

    void write() {
        ConfigClient client = config.get();
        if (++times > TIMES_MAX) {
            return;
        } else if (client == null) {
            writeLater();
            return;
        }
        String key = lease.token().lock() + NAME;
        String value = Long.toString(lease.token().zxid());
        process.await(client.publish(key, value, lease.guard()), (version, failure) -> {
            boolean rejected = process.causeOf(failure) instanceof LeaseLostException;
            process.sim().rareStates().sawIf(rejected, RareState.GUARD_REFUSED);
            if (failure != null && !rejected) {
                writeLater();
            }
        });
    }

    private void writeLater() {
        process.later(random.between(1, PAUSE_MAX_MS), this::write);
    }
}
