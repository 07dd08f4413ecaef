package io.latchkey.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.protocol.ZPath;
import io.latchkey.server.audit.AuditRetentionClass;
import io.latchkey.server.audit.AuditTrail;
import io.latchkey.server.audit.AuditWriteRule;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.HistoryLayout;
import io.latchkey.server.config.draft.DraftRecords;
import io.latchkey.server.config.effect.PendingStores;
import io.latchkey.server.config.history.HistoryLimits;
import io.latchkey.server.config.history.ReleaseRule;
import io.latchkey.server.config.history.RevisionRule;
import io.latchkey.server.config.release.ReleaseStore;
import io.latchkey.server.lock.ForcedReleases;
import io.latchkey.server.replica.ReservedPath;
import io.latchkey.server.rollout.RolloutEvents;
import io.latchkey.server.security.account.AccessChange;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.server.security.authz.Token;
import io.latchkey.server.webhook.Webhook;
import io.latchkey.server.webhook.WebhookCredentials;
import io.latchkey.server.webhook.WebhookFormat;
import io.latchkey.server.webhook.WebhookQueue;
import io.latchkey.server.webhook.WebhookRule;
import io.latchkey.server.webhook.WebhookStore;
import io.latchkey.zab.codec.TreeFormat;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.storage.JournalRecord;
import io.latchkey.zab.storage.MemoryStorage;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Leader;
import io.latchkey.zab.tree.Preparer;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import io.latchkey.zab.tree.TestNodeSpec;
import io.latchkey.zab.tree.TreeLoader;
import io.latchkey.zab.tree.Txn;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Generates the tree of a cluster that has run for years. Its counters are just below their wrap, and the leader's own
 * rules have filled its retained collections. The numbers of gray releases, rollouts, drafts, users, roles and
 * memberships are not aged: one such change per second would take 68 years to exhaust them.
 */
public final class AgedState {
    /** The number of writes that each counter has left. */
    public static final int MARGIN = 2;

    public static final ConfigKey BUSY_KEY = new ConfigKey("archive", "busy");

    private static final String AUDIT = AccessStore.ROOT + "/audit";
    private static final int NEAR_WRAP = Integer.MAX_VALUE - MARGIN;
    private static final int ENDED_TOKENS = 21_000;

    private final long timeMs = System.currentTimeMillis() - TimeUnit.DAYS.toMillis(1);
    private final PendingStores stores = new PendingStores(new DraftRecords());
    private final Preparer leader = new Preparer(List.of(
            new RevisionRule(HistoryLimits.DEFAULT),
            new ReleaseRule(ReleaseStore.DEFAULT_RETAINED),
            new AuditWriteRule(stores, AuditTrail.NEWEST_RETAINED, AuditRetentionClass.defaultLimits())));
    private DataTree tree = DataTree.empty().applyPartially(100_000L << 32, timeMs, List.of());

    public DataTree tree() {
        return tree;
    }

    /** Returns storage from which a server starts with this state. */
    public MemoryStorage storage() {
        MemoryStorage disk = MemoryStorage.empty();
        try {
            disk.recover();
            disk.snapshots().write(tree.zxid(), out -> TreeFormat.write(tree, out));
            disk.journal().append(new JournalRecord.Epochs(Zxid.epoch(tree.zxid()), Zxid.epoch(tree.zxid()), 0));
            disk.journal().append(new JournalRecord.Install(tree.zxid()));
            disk.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return disk;
    }

    /** Adds znodes whose data version, ACL version and sequence number have each been incremented this often. */
    public AgedState withZnodes(long writes, String... paths) {
        for (String path : paths) {
            setCounters(path, (int) writes, writes);
        }
        return this;
    }

    /** Adds {@link #BUSY_KEY}, and fills the history, releases and deleted keys of its namespace. */
    public AgedState withHistory(int deletedKeys) {
        String namespace = BUSY_KEY.namespace();
        int writes = ReleaseStore.DEFAULT_RETAINED;
        int first = HistoryLayout.NUMBER_MAX - MARGIN - writes;
        setCounters(BUSY_KEY.path(), NEAR_WRAP - writes, 0);
        setCounters(BUSY_KEY.historyPath(), first - 1, first);
        setCounters(ReleaseStore.path(namespace), 0, first - deletedKeys);
        setCounters(HistoryLayout.deletedPath(namespace), NEAR_WRAP, NEAR_WRAP - deletedKeys);
        for (int i = 0; i < deletedKeys; i++) {
            String path = new ConfigKey(namespace, "job-" + i).path();
            submit(
                    leader,
                    List.of(
                            new Request.Create(path, new byte[1], Acl.OPEN, CreateMode.PERSISTENT),
                            new Request.Delete(path, Request.ANY_VERSION)));
        }
        for (int i = 0; i < writes; i++) {
            submit(
                    leader,
                    List.of(new Request.SetData(BUSY_KEY.path(), Leader.bytes("old-" + i), Request.ANY_VERSION)));
        }
        return this;
    }

    /** Adds more ended tokens than the usage data can hold. */
    public AgedState withEndedTokens() {
        JsonObject days = new JsonObject();
        long day = TimeUnit.MILLISECONDS.toDays(timeMs);
        List<Request> requests = new ArrayList<>(AccessChange.plan(tree, change -> {
            for (int i = 0; i < ENDED_TOKENS; i++) {
                change.put(
                        new Token("ci" + i, "ci", "", "hash", List.of("viewer"), "ci", "", timeMs - 1, timeMs, true));
                days.put("ci" + i, day);
            }
        }));
        byte[] uses = AccessStore.bytes(new JsonObject().put("since", day).put("days", days));
        requests.add(
                new Request.Create(AccessStore.ROOT + "/uses", uses, AccessChange.SERVER_ONLY, CreateMode.PERSISTENT));
        submit(new Preparer(List.of()), requests);
        return withZnodes(NEAR_WRAP, AccessStore.ROOT, AccessStore.TOKENS, AccessStore.ROOT + "/uses");
    }

    /** Fills the records of forced releases and of broken deadlocks. */
    public AgedState withLockRecords() {
        createWithParents(ReservedPath.FORCED_RELEASES);
        createWithParents(ReservedPath.DEADLOCKS);
        List<Acl> acl = ConfigTree.WORLD_READS;
        byte[] order = AccessStore.bytes(JsonObject.of("path", "/locks/old", "reason", "it hangs"));
        Request forced = new Request.Create(ForcedReleases.PATH + "/", order, acl, CreateMode.PERSISTENT_SEQUENTIAL);
        for (int i = 0; i < ForcedReleases.RETAINED_MAX; i++) {
            String path = String.format(Locale.ROOT, "%s/%020d", ReservedPath.DEADLOCKS, tree.zxid());
            Request deadlock = new Request.Create(path, Leader.bytes("a cycle"), acl, CreateMode.PERSISTENT);
            submit(new Preparer(List.of()), List.of(forced, deadlock));
        }
        return this;
    }

    /** Adds a webhook with a full queue. It also receives the events of the namespace of {@link #BUSY_KEY}. */
    public AgedState withWebhookBacklog(String url) {
        ConfigKey source = new ConfigKey("feed", "busy");
        Webhook webhook = Webhook.create(
                "old",
                url,
                List.of(),
                List.of(source.namespace(), BUSY_KEY.namespace()),
                WebhookFormat.STANDARD,
                new WebhookCredentials(null, null),
                new SecureRandom());
        Preparer publisher = new Preparer(List.of(
                new RevisionRule(HistoryLimits.DEFAULT),
                new ReleaseRule(ReleaseStore.DEFAULT_RETAINED),
                new WebhookRule(stores, new RolloutEvents())));
        submit(publisher, ((Request.Multi) new WebhookStore(tree).add(webhook)).ops());
        String status = ReservedPath.WEBHOOK_STATE + "/" + webhook.id();
        setCounters(status, NEAR_WRAP, 1);
        setCounters(status + "/queue", NEAR_WRAP, NEAR_WRAP - WebhookQueue.EVENTS_MAX);
        createWithParents(source.path());
        for (int i = 0; i < WebhookQueue.EVENTS_MAX; i++) {
            submit(publisher, List.of(new Request.SetData(source.path(), Leader.bytes("v" + i), Request.ANY_VERSION)));
        }
        assertThat(new WebhookStore(tree).queue(webhook).pending()).isEqualTo(WebhookQueue.EVENTS_MAX);
        return this;
    }

    /** Fills every retention class of the audit log. */
    public AgedState withFullAuditLog() {
        Map<AuditRetentionClass, Integer> limits = AuditRetentionClass.defaultLimits();
        int records = limits.values().stream().reduce(AuditTrail.NEWEST_RETAINED, Integer::sum);
        setCounters(AUDIT, NEAR_WRAP - records, NEAR_WRAP - records);
        limits.forEach(this::audit);
        audit(AuditRetentionClass.CHANGES, AuditTrail.NEWEST_RETAINED);
        assertThat(tree.node(AUDIT).childCount()).isEqualTo(records);
        return this;
    }

    private void audit(AuditRetentionClass kind, int records) {
        String target = switch (kind) {
            case ADMINISTRATION -> "members";
            case NAMESPACES -> "lock";
            case SIGN_INS -> "session";
            case CHANGES, READS, DENIALS -> "config:archive/busy";
        };
        String action = kind == AuditRetentionClass.READS ? "read" : "change";
        String result = kind == AuditRetentionClass.DENIALS ? "refused" : "done";
        JsonObject fields = JsonObject.of(
                "who", "server", "from", "", "door", "server", "action", action, "target", target, "result", result,
                "detail", "");
        Request request = new Request.SetData(AUDIT, fields.toBuffer().getBytes(), Request.ANY_VERSION);
        for (int i = 0; i < records; i++) {
            submit(leader, List.of(request));
        }
    }

    private void submit(Preparer preparer, List<Request> requests) {
        DataTree.Applied applied = preparer.prepare(
                        tree, tree.zxid() + 1, 0, 0, timeMs, Submission.ofServer(new Request.Multi(requests)))
                .applied();
        assertThat(applied.result().error()).isEqualTo(ErrorCode.OK);
        tree = applied.tree();
    }

    /** No transaction can set a sequence number, so this reloads the tree. */
    private void setCounters(String path, int version, long createCount) {
        createWithParents(path);
        ZNode node = tree.node(path);
        tree = tree.applyPartially(
                tree.zxid() + 1,
                timeMs,
                List.of(new Txn.SetData(path, node.data(), version), new Txn.SetAcl(path, node.acl(), version)));
        TreeLoader loader = TestNodeSpec.loader(tree.zxid());
        load(loader, "", tree.node(ZPath.ROOT), tree.node(path), createCount);
        tree = loader.finish();
    }

    private void createWithParents(String path) {
        if (tree.node(path) == null) {
            createWithParents(ZPath.parent(path));
            submit(new Preparer(List.of()), List.of(new Request.Create(path, null, Acl.OPEN, CreateMode.PERSISTENT)));
        }
    }

    private static void load(TreeLoader loader, String name, ZNode node, ZNode aged, long createCount) {
        loader.node(
                name,
                node.equals(aged)
                        ? new TestNodeSpec(node.data(), node.acl(), node.kind(), createCount, node.stat())
                        : node);
        node.childNames().stream().sorted().forEach(child -> load(loader, child, node.child(child), aged, createCount));
    }
}
