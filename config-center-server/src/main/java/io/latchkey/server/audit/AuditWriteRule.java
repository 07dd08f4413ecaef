package io.latchkey.server.audit;

import io.latchkey.protocol.ZPath;
import io.latchkey.server.config.NamespaceSettings;
import io.latchkey.server.config.Release;
import io.latchkey.server.config.effect.PendingChange;
import io.latchkey.server.config.effect.PendingStores;
import io.latchkey.server.config.history.ReleaseRule;
import io.latchkey.server.replica.ReservedPath;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.server.security.authz.OidcAccounts;
import io.latchkey.server.security.authz.RecordDiff;
import io.latchkey.server.security.authz.RequestAttribution;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.server.security.authz.Token;
import io.latchkey.zab.tree.AccessRules;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.Change;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.MinHold;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Txn;
import io.latchkey.zab.tree.WriteRule;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.Context;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes an audit record for each change to configuration, users, roles, tokens and members, and for those of
 * {@link LockAudit}. The record is part of the same transaction, so neither exists without the other. Auditing starts
 * when the first user or webhook is created. Confined to one thread.
 */
public final class AuditWriteRule implements WriteRule {
    private static final String CONFIG = "/config/";
    private static final String DRAFTS = ReservedPath.DRAFTS + "/";
    private static final String DESCRIPTIONS = ReservedPath.DESCRIPTIONS + "/";
    private static final String GRAY = ReservedPath.GRAY_RELEASES + "/";
    private static final String ROLLOUTS = ReservedPath.ROLLOUTS + "/";
    private static final String SETTINGS = ReservedPath.NAMESPACE_SETTINGS + "/";

    /** The prefix of key targets, before the namespace. */
    private static final String KEYS = "config:";

    /**
     * Up to this many keys of a namespace get one record each. Individual records for large releases would evict other
     * records.
     */
    private static final int SINGLE_KEYS_MAX = 10;

    private final AccessStore access = new AccessStore();
    private final PendingStores stores;
    private final int newest;
    private final Map<AuditRetentionClass, Integer> limits;

    /**
     * @param newest the number of most recent records to retain, regardless of class
     * @param limits the number of additional records to retain per class
     */
    public AuditWriteRule(PendingStores stores, int newest, Map<AuditRetentionClass, Integer> limits) {
        this.stores = stores;
        this.newest = newest;
        this.limits = Map.copyOf(limits);
    }

    @Override
    public List<Txn> finalTxns(DataTree before, Supplier<DataTree> after, List<Change> changes, Context context) {
        Map<AuditedLocation, String> actions = actionsByLocation(before, changes);
        boolean ofLocks = LockAudit.mayApply(changes, context.sessionId());
        String overridden = overriddenAcl(before, changes, context);
        if ((actions.isEmpty() && !ofLocks && overridden == null) || after.get().node(AccessStore.ROOT) == null) {
            return List.of();
        }
        DataTree tree = after.get();
        Records records = new Records(
                before,
                tree,
                changes,
                RequestAttribution.of(context.caller()),
                ReleaseRule.releases(stores, before, after, changes, context));
        ReviewAudit reviews = new ReviewAudit(before, tree, context.caller());
        actions.forEach((place, action) -> {
            if (place.path().startsWith(DRAFTS)) {
                reviews.add(place.path(), action);
            } else {
                records.add(place, action);
            }
        });
        reviews.records().forEach(records::put);
        if (ofLocks) {
            new LockAudit(before, access.of(before), changes, context).records().forEach(records::put);
        }
        if (overridden != null) {
            String target = AuditRecord.abbreviate(Resource.path(overridden).toString());
            records.put(AuditRecord.buildFields(records.by, "change ACL", target, "done", ""));
        }
        List<JsonObject> all = records.all();
        return all.isEmpty() ? List.of() : new AuditAppender(tree, newest, limits).with(all);
    }

    /** Returns the otherwise unaudited znode whose ACL an administrator replaced although it denied that, or null. */
    private static @Nullable String overriddenAcl(DataTree before, List<Change> changes, Context context) {
        if (changes.isEmpty() || !(changes.get(0) instanceof Change.AclChanged change)) {
            return null; // A multi cannot change an ACL.
        }
        ZNode was = before.node(change.path());
        return was == null
                        || AccessRules.allows(was.acl(), Acl.ADMIN, context.caller())
                        || MinHold.of(change.node()) != null
                        || targetOf(change.path()) != null
                ? null
                : change.path();
    }

    /** @param submittedRecord a record submitted by a server through {@link AuditEventRecorder}, or null for a change */
    private record AuditedLocation(
            String path, boolean acl, @Nullable JsonObject submittedRecord) {}

    /** Returns the action performed on each audited location. */
    private static Map<AuditedLocation, String> actionsByLocation(DataTree before, List<Change> changes) {
        Map<AuditedLocation, String> actions = Map.of(); // The common case.
        for (Change change : changes) {
            if (!(change instanceof Change.OfNode node)) {
                continue;
            }
            String path = node.path();
            String action = switch (node) {
                case Change.Created _ -> "make";
                case Change.Deleted _ -> "delete";
                case Change.AclChanged _ -> "change ACL";
                case Change.DataChanged _ -> "change";
            };
            JsonObject submittedRecord =
                    change instanceof Change.DataChanged c && c.path().equals(AuditTrail.PATH)
                            ? AuditRecord.parseFields(c.node().data())
                            : null;
            if (submittedRecord != null || targetOf(path) != null) {
                actions = actions.isEmpty() ? new LinkedHashMap<>() : actions;
                add(
                        actions,
                        before,
                        new AuditedLocation(path, change instanceof Change.AclChanged, submittedRecord),
                        action);
            }
        }
        return actions;
    }

    private static void add(
            Map<AuditedLocation, String> actions, DataTree before, AuditedLocation place, String action) {
        String earlier = actions.get(place);
        if (action.equals("delete") && "make".equals(earlier) && before.node(place.path()) == null) {
            actions.remove(place);
        } else if (!action.equals("change") || earlier == null) {
            actions.put(place, action);
        }
    }

    /** Returns the record's target for a path, or null if changes to the path are not audited. */
    private static @Nullable String targetOf(String path) {
        if (path.startsWith(CONFIG)) {
            return Resource.path(path).toString();
        } else if (!path.startsWith("/latchkey/")) {
            return null;
        } else if (path.startsWith(ReservedPath.WEBHOOK_STATE)) {
            return null;
        } else if (path.startsWith(AccessStore.SESSIONS + "/")) {
            return "session";
        } else if (path.startsWith(AccessStore.ROOT + "/")) {
            String below = path.substring(AccessStore.ROOT.length() + 1);
            // An account is created and deleted with its user.
            return below.indexOf('/') < 0 || path.startsWith(OidcAccounts.PATH) ? null : below.replaceFirst("s/", " ");
        } else if (path.startsWith(DRAFTS)) {
            return "review request";
        } else if (path.startsWith(DESCRIPTIONS)) {
            return path.indexOf('/', DESCRIPTIONS.length()) < 0
                    ? null
                    : Resource.path(path).toString();
        } else if (path.startsWith(GRAY)) {
            String[] parts = path.substring(GRAY.length()).split("/", -1);
            return parts.length == 2 ? "gray release " + parts[1] + " of config:" + parts[0] : null;
        } else if (path.startsWith(ROLLOUTS)) {
            String[] parts = path.substring(ROLLOUTS.length()).split("/", -1);
            return parts.length == 2 ? "rollout " + parts[1] + " of config:" + parts[0] : null;
        } else if (path.startsWith(SETTINGS)) {
            return "settings config:" + path.substring(SETTINGS.length()).split("/", -1)[0];
        }
        return path.equals(Request.StoreMembers.PATH) ? "members" : null;
    }

    /** The records of one transaction. */
    private final class Records {
        private final DataTree before;
        private final DataTree after;
        private final List<Change> changes;
        private final RequestAttribution by;
        private final ChangeActions actions;
        private final Map<String, Release> releases;
        private final List<JsonObject> records = new ArrayList<>();
        private final Set<String> changedParents = new HashSet<>();
        private final Map<KeyAction, List<String>> keys = new LinkedHashMap<>();

        private record KeyAction(String action, String namespace) {}

        /** @param releases the releases that the transaction creates, by namespace */
        Records(
                DataTree before,
                DataTree after,
                List<Change> changes,
                RequestAttribution by,
                Map<String, Release> releases) {
            this.releases = releases;
            this.before = before;
            this.after = after;
            this.changes = changes;
            this.by = by;
            this.actions = new ChangeActions(before, after, access, by);
            for (Change change : changes) {
                if (change instanceof Change.OfNode node) {
                    changedParents.add(ZPath.parent(node.path()));
                }
            }
        }

        void add(AuditedLocation place, String action) {
            String path = place.path();
            String target = targetOf(path);
            if (place.submittedRecord() != null) {
                put(place.submittedRecord());
            } else if (target == null || isOmitted(path, action)) {
                return;
            } else if (path.startsWith(GRAY) || path.startsWith(ROLLOUTS)) {
                addPending(path, target);
            } else if (target.startsWith(KEYS) && target.indexOf('/') > 0) {
                int slash = target.indexOf('/');
                keys.computeIfAbsent(
                                new KeyAction(actions.of(path, action), target.substring(KEYS.length(), slash)),
                                keyAction -> new ArrayList<>())
                        .add(target.substring(slash + 1));
            } else {
                put(AuditRecord.buildFields(by, actions.of(path, action), target, "done", detail(path)));
            }
        }

        /** Only the transitions of a rollout are audited, not its bookkeeping or its eviction. */
        private void addPending(String path, String target) {
            PendingChange change = stores.compare(before, after, path);
            if (change == null
                    || change.step() == PendingChange.Step.UNCHANGED
                    || (change.kind() == PendingChange.Kind.ROLLOUT
                            && change.summary().isEmpty())) {
                return;
            }
            String action = stores.isPromoted(path, changes) ? "promote" : change.action();
            List<List<String>> parts = AuditRecord.partitionKeys(change.keys());
            // A search for any key finds what users did, and the outcome. The steps in between list only the first
            // keys.
            boolean complete = change.step() == PendingChange.Step.CREATED
                    || change.step() == PendingChange.Step.ENDED
                    || !by.equals(RequestAttribution.SERVER);
            for (List<String> part : complete ? parts : parts.subList(0, 1)) {
                put(change.provenance()
                        .approval()
                        .addNamesTo(AuditRecord.withKeys(
                                AuditRecord.buildFields(by, action, target, "done", change.summary()), part)));
            }
        }

        List<JsonObject> all() {
            keys.forEach((action, names) -> {
                Release release = releases.get(action.namespace());
                if (names.size() <= SINGLE_KEYS_MAX) {
                    names.forEach(name -> put(AuditRecord.withRelease(
                            AuditRecord.buildFields(
                                    by, action.action(), KEYS + action.namespace() + "/" + name, "done", ""),
                            release)));
                } else {
                    AuditRecord.partitionKeys(names)
                            .forEach(part -> put(AuditRecord.withRelease(
                                    AuditRecord.buildFields(by, action.action(), action.namespace(), part), release)));
                }
            });
            return records;
        }

        private void put(JsonObject submittedRecord) {
            AuditRecord record = new AuditRecord(0, 0, 0, submittedRecord);
            AuditRetentionClass kind = submittedRecord.containsKey(AuditRecord.KIND)
                    ? record.kind()
                    : AuditRetentionClass.of(
                            record, principal -> access.of(after).isAdministrator(principal));
            TokenNames.addTo(submittedRecord, access.of(before));
            TokenNames.addTo(submittedRecord, access.of(after));
            records.add(submittedRecord.put(AuditRecord.KIND, kind.externalName()));
        }

        private boolean isOmitted(String path, String action) {
            if (path.equals(Request.StoreMembers.PATH)) {
                return by.equals(RequestAttribution.SERVER); // The servers finish a change automatically.
            } else if (path.startsWith(DESCRIPTIONS)) {
                // Any deletion may evict the descriptions of keys without a value.
                ZNode key = after.node(CONFIG + Resource.path(path).name());
                return action.equals("delete") && (key == null || key.data() == null);
            } else if (changedParents.contains(path) && !action.equals("change ACL") && isImplicitParent(path)) {
                return true;
            }
            return switch (action) {
                case "change" -> path.startsWith(AccessStore.SESSIONS + "/"); // Only marks the session as used.
                case "delete" -> isConsequence(path);
                default -> false;
            };
        }

        /** Returns whether the znode is only there for its children. A namespace has a record of its own. */
        private boolean isImplicitParent(String path) {
            return (path.startsWith(SETTINGS) || (path.startsWith(CONFIG) && path.indexOf('/', CONFIG.length()) > 0))
                    && actions.isWithoutData(path);
        }

        /**
         * Returns whether a sign-in ends because of another identity's change to its user, which has its own record.
         */
        private boolean isConsequence(String path) {
            String user = AccessStore.userOfSession(before, path);
            return user != null
                    && !user.equals(by.principal())
                    && !by.entryPoint().equals("server");
        }

        private String detail(String path) {
            ZNode node = after.node(path);
            String signedOut = AccessStore.userOfSession(before, path);
            if (signedOut != null && !signedOut.equals(by.principal())) {
                return "user " + signedOut;
            } else if (path.startsWith(SETTINGS) && !ZPath.parent(path).equals(NamespaceSettings.ROOT)) {
                return "formats and schemas";
            } else if (node != null && ZPath.parent(path).equals(NamespaceSettings.ROOT) && node.data() != null) {
                String namespace = ZPath.name(path);
                ZNode was = before.node(path);
                return RecordDiff.of(
                        was == null || was.data() == null
                                ? null
                                : NamespaceSettings.of(before, namespace).json(),
                        NamespaceSettings.of(after, namespace).json());
            }
            String diff = RecordDiff.ofAccessRecord(before, after, path);
            Token token =
                    path.startsWith(AccessStore.TOKENS + "/") ? access.of(after).token(ZPath.name(path)) : null;
            return token == null || token.previous().isEmpty()
                    ? diff
                    : diff + (diff.isEmpty() ? "" : ", ") + "overlap until "
                            + Instant.ofEpochMilli(token.overlapUntilMs());
        }
    }
}
