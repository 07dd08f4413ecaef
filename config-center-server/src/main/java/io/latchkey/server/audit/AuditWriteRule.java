package io.latchkey.server.audit;

import io.latchkey.server.replica.ReservedPath;
import io.latchkey.server.security.account.AccessChange;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.server.security.authz.LinkedIdentities;
import io.latchkey.server.security.authz.OidcAccounts;
import io.latchkey.server.security.authz.RequestAttribution;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.Change;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.NodeKind;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Txn;
import io.latchkey.zab.tree.WriteRule;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Writes an audit record for each change to configuration, users, roles, tokens and members, and for each forced
 * release. The record is part of the same transaction, so neither exists without the other. Auditing starts when the
 * first user or webhook is created. Confined to one thread.
 */
public final class AuditWriteRule implements WriteRule {
    private static final String CONFIG = "/config/";
    private static final String FORCED_RELEASES = ReservedPath.FORCED_RELEASES + "/";
    private static final String DRAFTS = ReservedPath.DRAFTS + "/";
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

    /** Credential fields. Records state only that they changed. */
    private static final Set<String> SECRETS = Set.of("password", "sasl", "saslNarrow");
    /** Fields that are already in the record or are meaningless to users. */
    private static final Set<String> OMITTED_FIELDS = Set.of("v", "hash", "madeBy", "madeMs", "source", "ended");

    private static final int DETAIL_MAX = 1_000;

    private final AccessStore access = new AccessStore();
    private final int newest;
    private final Map<AuditRetentionClass, Integer> limits;

    /** @param newest the number of most recent records to retain, regardless of class */
    public AuditWriteRule(int newest) {
        this(newest, Map.of());
    }

    /** @param limits the number of additional records to retain per class */
    public AuditWriteRule(int newest, Map<AuditRetentionClass, Integer> limits) {
        this.newest = newest;
        this.limits = Map.copyOf(limits);
    }

    @Override
    public List<Txn> finalTxns(DataTree before, Supplier<DataTree> after, List<Change> changes, Context context) {
        Map<AuditedLocation, String> deeds = actionsByLocation(before, changes);
        if (deeds.isEmpty() || after.get().node(AccessStore.ROOT) == null) {
            return List.of();
        }
        DataTree tree = after.get();
        Records records = new Records(before, tree, RequestAttribution.of(context.caller()));
        deeds.forEach(records::add);
        List<JsonObject> all = records.all();
        return all.isEmpty() ? List.of() : new AuditAppender(tree, newest, limits).with(all);
    }

    /** @param submittedRecord a record submitted by a server through {@link AuditEventRecorder}, or null for a change */
    private record AuditedLocation(
            String path, boolean acl, @Nullable JsonObject submittedRecord) {}

    /** Returns the action performed on each audited location. */
    private static Map<AuditedLocation, String> actionsByLocation(DataTree before, List<Change> changes) {
        Map<AuditedLocation, String> deeds = Map.of(); // The common case.
        for (Change change : changes) {
            String path = change instanceof Change.OfNode c ? c.path() : null;
            String action = change instanceof Change.Created
                    ? "make"
                    : change instanceof Change.Deleted
                            ? "delete"
                            : change instanceof Change.AclChanged ? "change ACL" : "change";
            JsonObject submittedRecord =
                    change instanceof Change.DataChanged c && c.path().equals(AuditTrail.PATH)
                            ? AuditRecord.parseFields(c.node().data())
                            : null;
            if (path != null && (submittedRecord != null || targetOf(path) != null)) {
                deeds = deeds.isEmpty() ? new LinkedHashMap<>() : deeds;
                add(
                        deeds,
                        before,
                        new AuditedLocation(path, change instanceof Change.AclChanged, submittedRecord),
                        action);
            }
        }
        return deeds;
    }

    private static void add(Map<AuditedLocation, String> deeds, DataTree before, AuditedLocation place, String action) {
        String earlier = deeds.get(place);
        if (action.equals("delete") && "make".equals(earlier) && before.node(place.path()) == null) {
            deeds.remove(place);
        } else if (!action.equals("change") || earlier == null) {
            deeds.put(place, action);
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
        } else if (path.startsWith(FORCED_RELEASES)) {
            return "lock";
        } else if (path.startsWith(DRAFTS)) {
            // An author may edit a draft freely; only its approval is audited.
            return path.endsWith("/approval") ? "approval " + Resource.path(path) : null;
        } else if (path.startsWith(GRAY)) {
            String[] parts = path.substring(GRAY.length()).split("/", -1);
            return parts.length == 2 ? "gray release " + parts[1] + " of config:" + parts[0] : null;
        } else if (path.startsWith(ROLLOUTS)) {
            String[] parts = path.substring(ROLLOUTS.length()).split("/", -1);
            return parts.length == 2 ? "rollout " + parts[1] + " of config:" + parts[0] : null;
        } else if (path.startsWith(SETTINGS)) {
            return "settings " + Resource.path(path);
        }
        return path.equals(Request.StoreMembers.PATH) ? "members" : null;
    }

    /** The records of one transaction. */
    private final class Records {
        private final DataTree before;
        private final DataTree after;
        private final RequestAttribution by;
        private final List<JsonObject> records = new ArrayList<>();
        private final Map<KeyAction, List<String>> keys = new LinkedHashMap<>();

        private record KeyAction(String action, String namespace) {}

        Records(DataTree before, DataTree after, RequestAttribution by) {
            this.before = before;
            this.after = after;
            this.by = by;
        }

        void add(AuditedLocation place, String action) {
            String path = place.path();
            String target = targetOf(path);
            if (place.submittedRecord() != null) {
                put(place.submittedRecord());
            } else if (target == null || isOmitted(path, action)) {
                return;
            } else if (target.startsWith(KEYS) && target.indexOf('/') > 0) {
                int slash = target.indexOf('/');
                keys.computeIfAbsent(
                                new KeyAction(action, target.substring(KEYS.length(), slash)),
                                deed -> new ArrayList<>())
                        .add(target.substring(slash + 1));
            } else {
                put(AuditRecord.buildFields(by, named(path, action), target, "done", detail(path)));
            }
        }

        private String named(String path, String action) {
            if (path.startsWith(AccessStore.SESSIONS + "/")) {
                return action.equals("delete") ? "sign out" : "sign in";
            } else if (path.equals(Request.StoreMembers.PATH)) {
                return "change";
            }
            return action.equals("change") && hasEnded(path) ? "expire" : action;
        }

        List<JsonObject> all() {
            keys.forEach((deed, names) -> {
                if (names.size() <= SINGLE_KEYS_MAX) {
                    names.forEach(name -> put(AuditRecord.buildFields(
                            by, deed.action(), KEYS + deed.namespace() + "/" + name, "done", "")));
                } else {
                    AuditRecord.partitionKeys(names)
                            .forEach(part -> put(AuditRecord.buildFields(by, deed.action(), deed.namespace(), part)));
                }
            });
            return records;
        }

        private void put(JsonObject submittedRecord) {
            AuditRecord record = new AuditRecord(0, 0, 0, submittedRecord);
            AuditRetentionClass kind =
                    AuditRetentionClass.of(record, who -> access.of(after).isAdministrator(who));
            records.add(submittedRecord.put(AuditRecord.KIND, kind.externalName()));
        }

        private boolean isOmitted(String path, String action) {
            if (path.equals(Request.StoreMembers.PATH)) {
                return by.equals(RequestAttribution.SERVER); // The servers finish a change automatically.
            } else if (path.startsWith(ROLLOUTS)) {
                // Only transitions are audited, not bookkeeping or the eviction of old records.
                return action.equals("delete")
                        || Objects.equals(
                                fields(before, path).getValue("eventCount"),
                                fields(after, path).getValue("eventCount"));
            }
            return switch (action) {
                case "change" -> path.startsWith(AccessStore.SESSIONS + "/"); // Only marks the session as used.
                case "delete" -> path.startsWith(DRAFTS) || isConsequence(path);
                default -> false;
            };
        }

        /**
         * Returns whether a sign-in ends because of another identity's change to its user, which has its own record.
         */
        private boolean isConsequence(String path) {
            String user = AccessStore.userOfSession(before, path);
            return user != null && !user.equals(by.who()) && !by.entryPoint().equals("server");
        }

        private boolean hasEnded(String path) {
            ZNode token = path.startsWith(AccessStore.TOKENS + "/") ? after.node(path) : null;
            JsonObject fields = token == null ? null : AuditRecord.parseFields(token.data());
            return fields != null && fields.getBoolean("ended", false);
        }

        private JsonObject fields(DataTree tree, String path) {
            ZNode node = tree.node(path);
            return Objects.requireNonNullElseGet(
                    node == null ? null : AuditRecord.parseFields(node.data()), JsonObject::new);
        }

        private String detail(String path) {
            if (path.startsWith(ROLLOUTS)
                    && fields(after, path).getValue("events") instanceof JsonArray events
                    && !events.isEmpty()) {
                JsonObject latest = events.getJsonObject(events.size() - 1);
                String type = latest.getString("type");
                String summary = latest.getString("summary");
                return (summary + " ").startsWith(type + " ") ? summary : type + ": " + summary;
            }
            ZNode forced = path.startsWith(FORCED_RELEASES) ? after.node(path) : null;
            JsonObject fields = forced == null ? null : AuditRecord.parseFields(forced.data());
            if (fields != null) {
                return fields.getBoolean("held", true) ? "force release" : "waiter removed";
            }
            boolean described = path.startsWith(SETTINGS)
                    || path.startsWith(AccessStore.USERS + "/")
                    || path.startsWith(AccessStore.ROLES + "/")
                    || path.startsWith(LinkedIdentities.PATH + "/")
                    || path.startsWith(AccessStore.TOKENS + "/");
            ZNode was = before.node(path);
            ZNode is = after.node(path);
            return described && is != null ? describeChange(was == null ? null : was.data(), is.data()) : "";
        }
    }

    /**
     * Appends records to the audit log. A record that is no longer among the newest is deleted, unless its class is
     * retained longer. In that case it stays in place and its number is added to the queue of its class, which
     * determines the eviction order. Used for a single transaction.
     */
    private static final class AuditAppender {
        private static final List<Acl> ACL = AccessChange.SERVER_ONLY;
        /** More than one record is evicted after a limit has been lowered. */
        private static final int EVICTION_BATCH_MAX = 10;

        private final DataTree tree;
        private final int newest;
        private final Map<AuditRetentionClass, Integer> limits;
        private final Map<AuditRetentionClass, RetentionQueue> queues = new EnumMap<>(AuditRetentionClass.class);
        private final List<Txn> txns = new ArrayList<>();

        /**
         * @param tree the tree before the records are added
         * @param newest the number of most recent records to retain, regardless of class
         * @param limits the number of additional records to retain per class
         */
        AuditAppender(DataTree tree, int newest, Map<AuditRetentionClass, Integer> limits) {
            this.tree = tree;
            this.newest = newest;
            this.limits = limits;
        }

        /** Returns the transactions that append the records, oldest first. */
        List<Txn> with(List<JsonObject> records) {
            ZNode trail = AuditTrail.node(tree);
            if (trail == null) {
                create(AuditTrail.PATH, null);
            }
            long number = trail == null ? 0 : trail.createCount();
            for (JsonObject record : records) {
                create(AuditTrail.path(number), record.toBuffer().getBytes());
                retire(trail, number - newest);
                number++;
            }
            return List.copyOf(txns);
        }

        private void retire(@Nullable ZNode trail, long number) {
            ZNode node = trail == null ? null : trail.child(Long.toString(number));
            if (node == null) {
                return;
            }
            JsonObject submittedRecord = AuditRecord.parseFields(node.data());
            AuditRetentionClass kind =
                    new AuditRecord(0, 0, number, submittedRecord == null ? new JsonObject() : submittedRecord).kind();
            queues.computeIfAbsent(kind, RetentionQueue::new).add(number);
        }

        private void create(String path, byte @Nullable [] data) {
            txns.add(new Txn.Create(path, data, ACL, NodeKind.PERSISTENT, 0));
        }

        /** The numbers of the retained older records of one class. Its znodes are numbered without gaps. */
        private final class RetentionQueue {
            private final String path;
            private final int limit;
            private final @Nullable ZNode node;
            private long first;
            private long next;

            RetentionQueue(AuditRetentionClass kind) {
                path = AuditTrail.OLDER + "/" + kind.externalName();
                limit = limits.getOrDefault(kind, 0);
                node = tree.node(AuditTrail.OLDER) == null ? null : tree.node(path);
                next = node == null ? 0 : node.createCount();
                first = node == null ? 0 : next - node.childCount();
            }

            void add(long number) {
                if (limit == 0) {
                    txns.add(new Txn.Delete(AuditTrail.path(number)));
                } else {
                    createFolders();
                    create(path + "/" + next++, Long.toString(number).getBytes(StandardCharsets.US_ASCII));
                }
                for (int i = 0; i < EVICTION_BATCH_MAX && next - first > limit; i++) {
                    drop(first++);
                }
            }

            private void createFolders() {
                if (node == null && next == 0) {
                    if (tree.node(AuditTrail.OLDER) == null
                            && queues.values().stream().allMatch(queue -> queue.next == 0)) {
                        create(AuditTrail.OLDER, null);
                    }
                    create(path, null);
                }
            }

            private void drop(long place) {
                ZNode entry = node == null ? null : node.child(Long.toString(place));
                byte[] number = entry == null ? null : entry.data();
                if (number == null) {
                    return; // Just added; a later record evicts it.
                }
                String record = AuditTrail.BELOW + new String(number, StandardCharsets.US_ASCII);
                if (tree.node(record) != null) { // A leader on an earlier release deletes all old records.
                    txns.add(new Txn.Delete(record));
                }
                txns.add(new Txn.Delete(path + "/" + place));
            }
        }
    }

    /**
     * Describes the change to a user, role, token or namespace settings, such as {@code roles viewer -> admin, new
     * password}. Never includes a secret.
     */
    private static String describeChange(byte @Nullable [] before, byte @Nullable [] after) {
        JsonObject was = Objects.requireNonNullElseGet(AuditRecord.parseFields(before), JsonObject::new);
        JsonObject is = Objects.requireNonNullElseGet(AuditRecord.parseFields(after), JsonObject::new);
        Set<String> names = new LinkedHashSet<>(was.fieldNames());
        names.addAll(is.fieldNames());
        Set<String> submittedRecord = new LinkedHashSet<>();
        for (String name : names) {
            String from = text(was.getValue(name));
            String to = text(is.getValue(name));
            if (!from.equals(to) && !OMITTED_FIELDS.contains(name)) {
                submittedRecord.add(
                        SECRETS.contains(name)
                                ? "new password"
                                : name + " " + (before == null ? to : shown(from) + " -> " + shown(to)));
            }
        }
        String all = String.join(", ", submittedRecord);
        return all.length() <= DETAIL_MAX ? all : all.substring(0, DETAIL_MAX) + "...";
    }

    /** Returns an empty string for a value that is equivalent to an absent one. */
    private static String text(@Nullable Object value) {
        if (value instanceof JsonArray list) {
            return list.stream().map(String::valueOf).collect(Collectors.joining(" and "));
        }
        String text = Objects.toString(value, "");
        return text.equals("false") || text.equals("0") ? "" : text;
    }

    private static String shown(String text) {
        return text.isEmpty() ? "none" : text;
    }
}
