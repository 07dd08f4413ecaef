package io.latchkey.zab.sim;

import io.latchkey.client.ConfigView;
import io.latchkey.client.LockClient;
import io.latchkey.client.internal.config.DefaultConfigView;
import io.latchkey.client.internal.lock.LockFactory;
import io.latchkey.client.internal.session.ServerSession;
import io.latchkey.client.internal.session.SharedClientState;
import io.latchkey.zab.runtime.leader.Primary;
import io.latchkey.zab.runtime.leader.SessionDeadlines;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads the private state of the leader and the Java client by reflection, so that they need no test hooks. */
final class Internals {
    private static final String LOCK_PACKAGE = LockFactory.class.getPackageName();
    private static final Field TICKS = field(Primary.class.getName(), "ticks");
    private static final Field SESSIONS = field(Primary.class.getName(), "sessions");
    private static final Field ENTRIES = field(SessionDeadlines.class.getName(), "entries");
    private static final Field DEADLINE = field(SessionDeadlines.class.getName() + "$Entry", "deadline");
    private static final Field CORE = field(LockClient.class.getName(), "core");
    private static final List<Field> FACTORIES =
            List.of(field(LockClient.class.getName(), "locks"), field(LockClient.class.getName(), "elections"));
    private static final Field QUEUES = field(LockFactory.class.getName(), "queues");
    private static final Field WAITING = field(LOCK_PACKAGE + ".LockQueues", "waiting");
    private static final Field ENTRY_NAME = field(LOCK_PACKAGE + ".LockAttempt", "entryName");
    private static final Field CACHE = field(DefaultConfigView.class.getName(), "cache");
    private static final Field PUSHED = field(CACHE.getType().getName(), "pushed");
    private static final Field POSITION = field(PUSHED.getType().getName(), "position");
    private static final Field POSITION_OFFSET = field(PUSHED.getType().getName(), "positionOffset");

    private Internals() {}

    /** Returns the number of ticks after which the leader expires the session, or null if it has no deadline for it. */
    static @Nullable Long ticksUntilExpiry(Primary leader, long session) {
        Object entry = ((Map<?, ?>) read(ENTRIES, read(SESSIONS, leader))).get(session);
        if (entry == null) {
            return null;
        }
        return (Long) read(DEADLINE, entry) - (Long) read(TICKS, leader);
    }

    /** Returns the client's open session, or null. */
    static @Nullable ServerSession sessionOf(LockClient client) {
        return ((SharedClientState) read(CORE, client)).session().serverSession();
    }

    /** Returns whether the client waits for the grant of this queue entry. */
    static boolean isWaiting(LockClient client, String entry) {
        for (Field factory : FACTORIES) {
            for (Object attempt : (Set<?>) read(WAITING, read(QUEUES, read(factory, client)))) {
                if (ENTRY_NAME.getDeclaringClass().isInstance(attempt)
                        && read(ENTRY_NAME, attempt) instanceof String name
                        && entry.endsWith(name)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns the zxid up to which a view is complete, or 0 before its first load. */
    static long positionOf(ConfigView view) {
        Object cache = read(PUSHED, read(CACHE, view));
        return (Long) read(POSITION, cache) - (Long) read(POSITION_OFFSET, cache);
    }

    private static Field field(String className, String name) {
        try {
            Field field = Class.forName(className).getDeclaredField(name);
            field.setAccessible(true);
            return field;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the simulator requires the field " + className + "." + name, e);
        }
    }

    private static Object read(Field field, Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("cannot read " + field, e);
        }
    }
}
