package io.latchkey.server;

import io.latchkey.certificates.KeyStoreSource;
import io.latchkey.server.audit.AuditTrail;
import io.latchkey.server.audit.AuditWriteRule;
import io.latchkey.server.common.MemoryBudget;
import io.latchkey.server.config.draft.DraftRecords;
import io.latchkey.server.config.effect.PendingStores;
import io.latchkey.server.config.history.EmptyPrefixRule;
import io.latchkey.server.config.history.HistoryLimits;
import io.latchkey.server.config.history.ReleaseRule;
import io.latchkey.server.config.history.RevisionRule;
import io.latchkey.server.config.history.UndoRetention;
import io.latchkey.server.config.namespace.NamespacePolicyRule;
import io.latchkey.server.config.release.ReleaseStore;
import io.latchkey.server.config.validation.UncheckedValueRule;
import io.latchkey.server.delivery.GrayHistoryRule;
import io.latchkey.server.delivery.GrayRecords;
import io.latchkey.server.http.support.CompatConfig;
import io.latchkey.server.http.support.HttpConfig;
import io.latchkey.server.lock.LeaseService;
import io.latchkey.server.lock.LockPauseRule;
import io.latchkey.server.lock.MixedLockRule;
import io.latchkey.server.lock.history.HoldLog;
import io.latchkey.server.membership.ClusterCapacity;
import io.latchkey.server.membership.ClusterMembers;
import io.latchkey.server.peer.PeerAddress;
import io.latchkey.server.peer.PeerConfig;
import io.latchkey.server.replica.QuotaRule;
import io.latchkey.server.replica.SessionIds;
import io.latchkey.server.replica.ZnodeLimit;
import io.latchkey.server.replica.ZnodeLimitRule;
import io.latchkey.server.rollout.RolloutEvents;
import io.latchkey.server.rollout.RolloutRecords;
import io.latchkey.server.security.authn.PasswordChecker;
import io.latchkey.server.security.authz.ClientPortAuthorizer;
import io.latchkey.server.security.oidc.OidcConfig;
import io.latchkey.server.security.oidc.OidcProvider;
import io.latchkey.server.security.tls.ClientTls;
import io.latchkey.server.security.tls.ServerTls;
import io.latchkey.server.settings.ResolvedSettings;
import io.latchkey.server.settings.Settings;
import io.latchkey.server.setup.ServerConfig;
import io.latchkey.server.webhook.WebhookNetwork;
import io.latchkey.server.webhook.WebhookRule;
import io.latchkey.server.zk.TlsPort;
import io.latchkey.server.zk.ZkConfig;
import io.latchkey.server.zk.authn.ClientAuthPolicy;
import io.latchkey.server.zk.authz.DigestAclRule;
import io.latchkey.zab.core.Member;
import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.core.ZabConfig;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.runtime.EngineConfig;
import io.latchkey.zab.runtime.EngineConfig.SnapshotRates;
import io.latchkey.zab.runtime.PeerTransport;
import io.latchkey.zab.runtime.ZabServer;
import io.latchkey.zab.storage.DiskConfig;
import io.latchkey.zab.tree.WriteRule;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Derives the configuration of each component from the node's configuration. */
final class NodeComponentFactory {
    private static final int DISCOVERY_LIMIT_MS = 1_000;

    /** A few times the duration of an election and the synchronization that follows it. */
    private static final int ELECTION_GRACE_MS_MAX = 2_000;

    /**
     * Scales the limits for small disks, such as the 256 MiB common for a Kubernetes volume claim, where the default
     * limits would leave no space for data.
     */
    private static final int FREE_SPACE_DIVISOR = 10;

    private static final int SEGMENTS_ON_SMALL_DISK = 32;
    private static final long SEGMENT_BYTES_MIN = 1 << 20;

    /** Allows for what the leader adds to a request, such as resolved ACLs and history records. */
    private static final int TXN_OVERHEAD_BYTES = 2 << 20;

    private final ServerConfig config;
    private final ResolvedSettings settings;
    final MemoryBudget memory;
    final PendingStores pending = new PendingStores(new DraftRecords(), new GrayRecords(), new RolloutRecords());

    NodeComponentFactory(ServerConfig config, MemoryBudget memory) {
        this.config = config;
        this.memory = memory;
        this.settings = config.settings();
    }

    DiskConfig disk() {
        DiskConfig usual = DiskConfig.of(config.dataDir());
        long diskBytes = Stream.of(config.dataDir(), config.logDir())
                .distinct()
                .mapToLong(Volume::bytes)
                .min()
                .orElseThrow();
        Long freeBytesMin = settings.find(Settings.FREE_BYTES_MIN);
        return new DiskConfig(
                config.dataDir(),
                config.logDir(),
                segmentBytes(usual, diskBytes),
                usual.recordBytesMax(),
                config.servers().size() > 1,
                freeBytesMin != null ? freeBytesMin : freeBytesMin(usual, diskBytes));
    }

    static long segmentBytes(DiskConfig usual, long diskBytes) {
        return Math.clamp(diskBytes / SEGMENTS_ON_SMALL_DISK, SEGMENT_BYTES_MIN, usual.segmentBytes());
    }

    static long freeBytesMin(DiskConfig usual, long diskBytes) {
        return Math.min(usual.freeBytesMin(), diskBytes / FREE_SPACE_DIVISOR);
    }

    EngineConfig engine() {
        ZabConfig usual = ZabConfig.of(config.id(), QuorumConfig.of(members()));
        long epochStart = settings.get(Settings.ENGINE_SHORT_EPOCHS) ? Zxid.LATE_START : usual.epochStart();
        ZabConfig zab = new ZabConfig(
                config.id(),
                usual.quorum(),
                usual.electionQuietTicks(),
                ticks(DISCOVERY_LIMIT_MS),
                ticks(settings.get(Settings.ENGINE_INIT_LIMIT_MS)),
                ticks(settings.get(Settings.ENGINE_SYNC_LIMIT_MS)),
                usual.historyKeep(),
                Math.min(usual.diffBytesMax(), memory.history()),
                Zxid.COUNTER_MAX - epochStart,
                epochStart);
        EngineConfig defaults = EngineConfig.of(zab);
        return new EngineConfig(
                zab,
                tickMs(),
                defaults.sessionBucketTicks(),
                electionGraceMs() / tickMs(),
                settings.get(Settings.ENGINE_PENDING_MAX),
                Math.min(settings.get(Settings.ENGINE_PENDING_BYTES_MAX), memory.pending()),
                settings.get(Settings.ENGINE_SNAPSHOT_TXNS),
                Math.min(settings.get(Settings.ENGINE_SNAPSHOT_BYTES), memory.snapshot()),
                settings.get(Settings.ENGINE_SNAPSHOTS_KEPT),
                ticks(settings.get(Settings.ENGINE_CONTAINER_CHECK_MS)),
                new SnapshotRates(
                        settings.get(Settings.ENGINE_SNAPSHOT_WRITE_BYTES_PER_SECOND),
                        settings.get(Settings.ENGINE_SNAPSHOT_SEND_BYTES_PER_SECOND)));
    }

    /** Returns null for a standalone server. */
    @Nullable
    PeerConfig peers() {
        PeerConfig peers = config.peers();
        // The leader's client.frameBytesMax determines the size of proposals, and may differ from this server's.
        return peers == null
                ? null
                : peers.withFramesOfAtLeast(PeerTransport.RAISED_FRAME_BYTES_MAX)
                        .withUnsentBytesMax(Math.min(peers.unsentBytesMax(), memory.unsent()));
    }

    /** Returns the transaction size that a raised {@code client.frameBytesMax} allows for these members, or 0. */
    int raisedTxnBytes(ClusterCapacity capacity, QuorumConfig members) {
        long requestBytes =
                Math.min(config.clients().frameBytesMax(), MemoryBudget.requestBytesMax(capacity.bytesMax(members)));
        return requestBytes > ZnodeLimit.DEFAULT_DATA_BYTES_MAX ? (int) requestBytes + TXN_OVERHEAD_BYTES : 0;
    }

    /** Returns a warning if the heap is too small for {@code client.frameBytesMax}, otherwise null. */
    @Nullable
    String requestLimitWarning() {
        int configured = settings.get(Settings.CLIENT_FRAME_BYTES_MAX);
        int effective = config.clients().frameBytesMax();
        return effective >= configured
                ? null
                : "client.frameBytesMax is " + configured + ", but this heap limits requests to " + effective
                        + " bytes; increase the heap (-Xmx in jvm.options) to 32 times the largest request";
    }

    /** The rules that the leader applies to each write. */
    List<WriteRule> writeRules(ClusterCapacity capacity) {
        ClusterMembers members = membership();
        UndoRetention undoRetention = UndoRetention.whileMemoryIsFree(tree -> capacity.bytesMax(members.of(tree)));
        return List.of(
                new ClientPortAuthorizer(),
                new ZnodeLimitRule(),
                new MixedLockRule(
                        Objects.requireNonNullElse(settings.find(Settings.CLIENT_MIXED_LOCK_PATHS), Set.of())),
                new LockPauseRule(config.clients().maxSessionTimeoutMs(), new SessionIds(config.id()).newPassword()),
                new DigestAclRule(settings.get(Settings.CLIENT_DIGEST_ENABLED)),
                new QuotaRule(settings.get(Settings.CLIENT_ENFORCE_QUOTA)),
                new NamespacePolicyRule(tree -> capacity.bytesMax(members.of(tree)), pending),
                new UncheckedValueRule(),
                new RevisionRule(HistoryLimits.DEFAULT, undoRetention),
                new EmptyPrefixRule(),
                new ReleaseRule(ReleaseStore.DEFAULT_RETAINED, pending),
                new GrayHistoryRule(),
                new WebhookRule(pending, new RolloutEvents()),
                new AuditWriteRule(pending, AuditTrail.NEWEST_RETAINED, settings.get(Settings.HTTP_AUDIT_KEEP)));
    }

    ClusterMembers membership() {
        return new ClusterMembers(QuorumConfig.of(members()));
    }

    private List<Member> members() {
        List<Member> members = new ArrayList<>();
        config.servers().forEach((id, entry) -> members.add(entry.toMember(id)));
        return members;
    }

    /** Converts to ticks, rounding up so that no timeout fires early. */
    private int ticks(int ms) {
        return Math.max(2, (ms + tickMs() - 1) / tickMs());
    }

    private int tickMs() {
        return settings.get(Settings.ENGINE_TICK_MS);
    }

    /**
     * Returns a grace period short enough that a client disconnected at its end can still reach another server before
     * its session expires.
     */
    private int electionGraceMs() {
        return Math.min(ELECTION_GRACE_MS_MAX, config.clients().minSessionTimeoutMs() / 3);
    }

    /** Opens the lock history in the already open data directory. Blocks. */
    HoldLog lockHistory(ZabServer engine, Executor writer) {
        return HoldLog.open(
                config.dataDir().resolve("lock-history"),
                Volume.bytes(config.dataDir()),
                () -> engine.status().disk().low(),
                writer);
    }

    /** Leases are sessions, so the same limits apply. */
    LeaseService leases() {
        ZkConfig clients = config.clients();
        return new LeaseService(
                new SessionIds(config.id()),
                clients.minSessionTimeoutMs(),
                clients.maxSessionTimeoutMs(),
                config.http().limits().streamsMax());
    }

    /** Loads the HTTP server's files from the already open data directory, and its certificate. Blocks. */
    HttpConfig http() throws IOException {
        HttpConfig http = config.http();
        boolean own = http.adminKey() == null && settings.get(Settings.HTTP_ADMIN_KEY_REQUIRED);
        ServerTls.Config tls = config.protection().http();
        return http.withAdminKey(own ? AdminKeyFile.loadOrCreate(config.dataDir()) : http.adminKey())
                .withTls(tls == null ? null : ServerTls.load(tls));
    }

    /** Loads the certificate of the TLS client port, or returns null if there is no such port. Blocks. */
    @Nullable
    TlsPort clientTls() throws IOException {
        ServerConfig.ClientPort port = config.protection().clients();
        return port == null ? null : new TlsPort(port.address(), port.port(), ServerTls.load(port.tls()));
    }

    /** Returns the SSO provider, or null if none is configured. */
    @Nullable
    OidcProvider provider() {
        OidcConfig provider = config.protection().provider();
        return provider == null ? null : new OidcProvider(provider);
    }

    /** Blocks while reading the CA file. */
    WebhookNetwork webhookNetwork() throws IOException {
        KeyStoreSource authority = config.protection().webhookAuthority();
        return new WebhookNetwork(
                config.protection().webhookProxy(), authority == null ? null : ClientTls.jvmTrustAnd(authority));
    }

    ClientAuthPolicy signIn(PasswordChecker passwords) {
        return new ClientAuthPolicy(
                passwords,
                signInRequired(),
                new ExposedPorts(config).clientPort() != null,
                config.protection().sasl());
    }

    boolean signInRequired() {
        return Boolean.TRUE.equals(settings.find(Settings.CLIENT_SIGN_IN_REQUIRED));
    }

    /** Returns the line to log once all ports are open. */
    String summary(int clientPort, int clientTlsPort, int httpPort, int adapterPort) {
        CompatConfig.Port adapters = config.http().compat().port();
        SortedSet<Integer> ids = new TreeSet<>(config.servers().keySet());
        ServerConfig.ClientPort port = config.protection().clients();
        return "server " + config.id() + " of " + ids + " is accepting clients "
                + (config.clients().port() == null
                        ? ""
                        : "at " + PeerAddress.format(config.clients().address(), clientPort)
                                + (port == null ? "" : ", "))
                + (port == null ? "" : "over TLS at " + PeerAddress.format(port.address(), clientTlsPort))
                + (httpPort == 0
                        ? ", HTTP disabled"
                        : ", HTTP API and admin UI at " + (config.protection().http() == null ? "http://" : "https://")
                                + PeerAddress.format(config.http().address(), httpPort))
                + (adapters == null || adapterPort == 0
                        ? ""
                        : ", " + adapters.clients() + " at "
                                + PeerAddress.format(config.http().address(), adapterPort))
                + ", data in "
                + config.dataDir();
    }

    /** Determines the size of the volume that holds a directory, or will hold it once created. */
    static final class Volume {
        private static final Logger log = LoggerFactory.getLogger(Volume.class);

        private Volume() {}

        /**
         * Returns the size, or logs the failure and returns {@link Long#MAX_VALUE} if the file system does not report
         * it.
         */
        static long bytes(Path dir) {
            @Nullable File there = dir.toAbsolutePath().toFile();
            while (there != null && !there.exists()) {
                there = there.getParentFile();
            }
            long bytes = there == null ? 0 : there.getTotalSpace();
            if (bytes > 0) {
                return bytes;
            }
            log.warn(
                    "the file system of {} does not report its size, so this server cannot switch to read-only mode"
                            + " before the disk is full",
                    dir);
            return Long.MAX_VALUE;
        }
    }
}
