package io.latchkey.zab.sim;

import io.latchkey.client.ConfigClient;
import io.latchkey.client.LeaseLostException;
import io.latchkey.client.LockLease;
import io.latchkey.client.PublishOptions;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Publishes what only the holder of a lock may, guarded by the lock: so it may arrive late, be asked for again, even by
 * a later session, and breaks nothing.
 */
final class GuardedWrite {
    static final String ROOT = "/config";

    private static final String NAME = "/holder";
    private static final int TIMES_MAX = 5;
    private static final int PAUSE_MAX_MS = 300;

    private final ClientProcess process;
    private final SimRandom dice;
    private final Supplier<@Nullable ConfigClient> config;
    private final LockLease lease;
    private int times;

    /** @param config the client's at that time; null while it has none */
    GuardedWrite(ClientProcess process, SimRandom dice, Supplier<@Nullable ConfigClient> config, LockLease lease) {
        this.process = process;
        this.dice = dice;
        this.config = config;
        this.lease = lease;
    }

    /** Whether only the holder of a lock may write there. */
    static boolean isValue(String path) {
        return path.startsWith(ROOT) && path.endsWith(NAME);
    }

    /** The queue of the lock that guards what is written there. */
    static String queue(String path) {
        return SimLocker.ROOT + path.substring(ROOT.length(), path.length() - NAME.length());
    }

    /** Makes what holders write to: to make it under a lock takes longer than most locks are held. */
    static void prepare(ClientProcess process, ConfigClient client, String lock) {
        process.await(client.publish(lock + NAME, "0", PublishOptions.ifAbsent()), (version, failure) -> {});
    }

    /** The token under which that was written; 0 for none. */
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
            boolean refused = process.causeOf(failure) instanceof LeaseLostException;
            process.sim().rareStates().sawIf(refused, RareState.GUARD_REFUSED);
            if (failure != null && !refused) {
                writeLater();
            }
        });
    }

    private void writeLater() {
        process.later(dice.between(1, PAUSE_MAX_MS), this::write);
    }
}
