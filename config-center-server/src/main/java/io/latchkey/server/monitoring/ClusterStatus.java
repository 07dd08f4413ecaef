package io.latchkey.server.monitoring;

import io.latchkey.server.common.MemoryBudget;
import io.latchkey.server.common.WallClock;
import io.latchkey.server.membership.ClusterCapacity;
import io.latchkey.server.membership.FeatureLevels;
import io.latchkey.server.peer.PeerStatus;
import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.runtime.EngineStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The latest status of each peer that still reports one. Thread-safe. */
public final class ClusterStatus implements PeerStatus {
    /** Counted in intervals rather than by the clock, so that a pause of this server silences no peer. */
    static final int SILENT_INTERVALS_MAX = 2;

    private final Supplier<EngineStatus> status;
    private final boolean signInRequired;
    private final ClockSkew clockSkew = new ClockSkew(System::nanoTime);
    private final ClusterCapacity capacity;
    private final FeatureLevels features;
    private final Map<Integer, ServerStatus> received = new ConcurrentHashMap<>();
    private final Map<Integer, Integer> silentIntervals = new ConcurrentHashMap<>();

    /** @param status supplies this server's status */
    public ClusterStatus(Supplier<EngineStatus> status) {
        this(
                status,
                new ClusterCapacity(MemoryBudget.ofProcess()),
                new FeatureLevels(status.get().state().serverId()));
    }

    /**
     * @param status supplies this server's status
     * @param capacity receives the peers' data limits
     */
    public ClusterStatus(Supplier<EngineStatus> status, ClusterCapacity capacity, FeatureLevels features) {
        this(status, capacity, features, false);
    }

    /** @param signInRequired this server's {@code client.signInRequired} */
    public ClusterStatus(
            Supplier<EngineStatus> status, ClusterCapacity capacity, FeatureLevels features, boolean signInRequired) {
        this.features = features;
        this.status = status;
        this.capacity = capacity;
        this.signInRequired = signInRequired;
    }

    @Override
    public boolean isServing() {
        return status.get().state().serving();
    }

    @Override
    public int leader() {
        return status.get().state().leader();
    }

    @Override
    public boolean hasFollower(int peer) {
        return status.get().learners().stream().anyMatch(each -> each.serverId() == peer && each.upToDate());
    }

    @Override
    public byte[] localStatus() {
        return ServerStatus.of(
                        status.get(),
                        features.supported(),
                        WallClock.nowMs(),
                        capacity.budget().data(),
                        capacity.reported().all(),
                        signInRequired)
                .encode();
    }

    @Override
    public void onStatus(int peer, byte[] status) {
        ServerStatus decoded = ServerStatus.decode(status);
        if (decoded != null) {
            received.put(peer, decoded);
            silentIntervals.remove(peer);
            features.reported().put(peer, decoded.featureLevel());
            capacity.recordLimit(peer, decoded.dataBytesMax());
            Map<Integer, Long> reported = new TreeMap<>(decoded.memberLimits());
            if (!reported.isEmpty()) {
                reported.remove(this.status.get().state().serverId());
                capacity.recordFallbackLimits(reported);
            }
            clockSkew.compare(peer, decoded.clockMs() - WallClock.nowMs());
        }
    }

    /**
     * Forgets the peers that have stopped reporting, because the links of a frozen process stay open. The engine already
     * detects a silent leader, whose status may be dropped while it sends a snapshot.
     */
    @Override
    public void onInterval() {
        for (int peer : received.keySet()) {
            if (peer != leader() && silentIntervals.merge(peer, 1, Integer::sum) > SILENT_INTERVALS_MAX) {
                onLinkDown(peer);
            }
        }
    }

    @Override
    public void onLinkDown(int peer) {
        received.remove(peer);
        clockSkew.forget(peer);
    }

    /**
     * Returns the lagging servers by ID, as reported by the leader.
     *
     * @param own this server's status
     * @return null if there is no leader, or it has not reported yet
     */
    public @Nullable Map<Integer, ReplicationLag> lags(EngineStatus own) {
        if (own.state().leading()) {
            return ReplicationLag.of(own);
        }
        ServerStatus leader = received.get(own.state().leader());
        return leader == null ? null : leader.behind();
    }

    /** Returns this server's lag, or {@link ReplicationLag#NONE} if none is reported. */
    public ReplicationLag lag(EngineStatus own) {
        Map<Integer, ReplicationLag> lags = lags(own);
        return lags == null
                ? ReplicationLag.NONE
                : lags.getOrDefault(own.state().serverId(), ReplicationLag.NONE);
    }

    /** Returns whether a linked voter reports that it is serving and that its disk is not nearly full. */
    public boolean anyVoterHasDiskSpace(QuorumConfig members) {
        return received.entrySet().stream()
                .anyMatch(peer -> members.isVoter(peer.getKey())
                        && peer.getValue().serving()
                        && !peer.getValue().readOnly());
    }

    /** Returns whether a server, which may be this one, is known to set {@code client.signInRequired}. */
    public boolean requiresSignIn(int server) {
        ServerStatus peer = received.get(server);
        return server == status.get().state().serverId() ? signInRequired : peer != null && peer.signInRequired();
    }

    public FeatureLevels features() {
        return features;
    }

    public ClusterCapacity capacity() {
        return capacity;
    }

    /** Returns the clock offsets of the other servers. */
    public ClockSkew clockSkew() {
        return clockSkew;
    }

    /** Returns the statuses by server ID, omitting servers that have no link or do not report. */
    public Map<Integer, ServerStatus> all() {
        return new TreeMap<>(received);
    }

    /**
     * Detects clock skew between servers. The leader's clock timestamps all changes and expires tokens and TTLs, and no
     * server can detect on its own that its clock is wrong. Thread-safe.
     */
    public static final class ClockSkew {
        private static final Logger log = LoggerFactory.getLogger(ClockSkew.class);
        /** Exceeds the combined delay of the network and a busy event loop. */
        static final long SKEW_MS_MAX = 10_000;

        /** Exceeds the time that it takes to read the statuses that arrived during a pause. */
        static final long CONFIRMATION_NANOS = TimeUnit.SECONDS.toNanos(5);

        private final LongSupplier nanoClock;
        private final Map<Integer, Long> aheadMs = new ConcurrentSkipListMap<>();
        private final Map<Integer, Long> behindSinceNanos = new ConcurrentHashMap<>();

        ClockSkew(LongSupplier nanoClock) {
            this.nanoClock = nanoClock;
        }

        /** @param ms how far that server's clock is ahead of this one, negative if it is behind */
        void compare(int server, long ms) {
            Long before = aheadMs.get(server);
            boolean differed = before != null && differs(before);
            // A status that was delayed by a pause of either server also seems to come from a clock that is behind.
            if (before != null && !differed && ms < -SKEW_MS_MAX) {
                long nowNanos = nanoClock.getAsLong();
                if (nowNanos - behindSinceNanos.computeIfAbsent(server, first -> nowNanos) < CONFIRMATION_NANOS) {
                    return;
                }
            }
            behindSinceNanos.remove(server);
            aheadMs.put(server, ms);
            if (differs(ms) && !differed) {
                log.warn("{}", text(server, ms));
            } else if (differed && !differs(ms)) {
                log.info("the clock of server {} is synchronized with this server again", server);
            }
        }

        void forget(int server) {
            aheadMs.remove(server);
            behindSinceNanos.remove(server);
        }

        private static boolean differs(long ms) {
            return Math.abs(ms) > SKEW_MS_MAX;
        }

        private static String text(int server, long ms) {
            return "the clock of server " + server + " is " + text(Duration.ofMillis(Math.abs(ms)))
                    + (ms > 0 ? " ahead of" : " behind")
                    + " this server's clock; synchronize the clocks. The leader's clock determines timestamps and the"
                    + " expiry of access tokens and TTL znodes";
        }

        private static String text(Duration time) {
            return time.toDays() > 0
                    ? time.toDays() + " days and " + time.toHoursPart() + " hours"
                    : time.toHours() > 0
                            ? time.toHours() + " hours and " + time.toMinutesPart() + " minutes"
                            : time.toSeconds() + " seconds";
        }

        /** Returns one alert per server with a large clock skew. */
        public List<String> alerts() {
            return aheadMs.entrySet().stream()
                    .filter(each -> differs(each.getValue()))
                    .map(each -> text(each.getKey(), each.getValue()))
                    .toList();
        }

        /** Returns the largest skew to another server in milliseconds, or 0 if there is none to compare with. */
        public long maxSkewMs() {
            return aheadMs.values().stream().mapToLong(Math::abs).max().orElse(0);
        }
    }
}
