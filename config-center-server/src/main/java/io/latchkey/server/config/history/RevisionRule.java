package io.latchkey.server.config.history;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.server.config.ChangeType;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.NamespaceSettings;
import io.latchkey.server.config.Revision;
import io.latchkey.server.config.TraceContext;
import io.latchkey.zab.tree.AccessRules;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Stat;
import io.latchkey.zab.tree.Submission.Note;
import io.latchkey.zab.tree.Txn;
import io.latchkey.zab.tree.WriteRule;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.Context;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Records a revision for every change to a configuration value, in the same transaction. This covers the HTTP API,
 * plain ZooKeeper clients, and ephemeral znodes deleted when a session ends. A znode without data is a folder, not a
 * key, so creating or deleting it records no revision.
 */
public record RevisionRule(HistoryLimits limits, UndoRetention undoRetention) implements WriteRule {
    public RevisionRule(HistoryLimits limits) {
        this(limits, UndoRetention.NEVER);
    }

    /**
     * A client's check of a history znode is its condition on the key's version, so only the version of a live value
     * satisfies it. The znode version would also match a deletion that left a folder, and "any version" would
     * match every value. If the key's znode does not exist, there is nothing to overwrite.
     */
    @Override
    public @Nullable ErrorCode authorize(DataTree before, Request op, Context context) {
        if (!(op instanceof Request.Check check) || context.sessionId() == 0) {
            return null;
        }
        ConfigKey key = ConfigKey.fromHistoryPath(check.path());
        ZNode node = key == null || before.node(check.path()) == null ? null : before.node(key.path());
        return node != null && (node.data() == null || check.version() == Request.ANY_VERSION)
                ? ErrorCode.BAD_VERSION
                : null;
    }

    @Override
    public List<Txn> additionalTxns(DataTree before, Txn op, Context context) {
        if (op instanceof Txn.Create create) {
            ConfigKey key = create.data() == null ? null : ConfigKey.fromPath(create.path());
            return key == null ? List.of() : record(before, key, create.data(), create.acl(), 0, context);
        } else if (op instanceof Txn.SetAcl set) {
            return protectVersions(before, set);
        }
        byte[] value = op instanceof Txn.SetData set ? set.data() : null;
        String path = op instanceof Txn.SetData set ? set.path() : op instanceof Txn.Delete delete ? delete.path() : "";
        ConfigKey key = ConfigKey.fromPath(path);
        ZNode was = key == null ? null : before.node(path);
        // Rewriting the same value records no revision, because it would evict useful history.
        return key == null || was == null || Arrays.equals(was.data(), value)
                ? List.of()
                : record(
                        before,
                        key,
                        value,
                        was.acl(),
                        value == null ? was.stat().ephemeralOwner() : 0,
                        context);
    }

    /** The history has a copy of the value, so an ACL that hides a key must hide its public versions too. */
    private static List<Txn> protectVersions(DataTree before, Txn.SetAcl set) {
        ConfigKey key = AccessRules.isWorldReadable(set.acl()) ? null : ConfigKey.fromPath(set.path());
        ZNode history = key == null ? null : before.node(key.historyPath());
        if (key == null || history == null) {
            return List.of();
        }
        List<Txn> txns = new ArrayList<>();
        for (String name : history.childNames().stream().sorted().toList()) {
            ZNode version = history.child(name);
            if (version != null && AccessRules.isWorldReadable(version.acl())) {
                txns.add(new Txn.SetAcl(
                        key.historyPath() + "/" + name,
                        ConfigTree.readers(set.acl()),
                        Stat.nextVersion(version.aversion())));
            }
        }
        return txns;
    }

    /**
     * @param value null if the key was deleted
     * @param endedOwner the session whose end may have deleted it, otherwise 0
     */
    private List<Txn> record(
            DataTree before, ConfigKey key, byte @Nullable [] value, List<Acl> acl, long endedOwner, Context context) {
        HistoryUpdate edit = new HistoryUpdate(before, key, limits.with(NamespaceSettings.of(before, key.namespace())));
        Note note = context.note();
        int restores = value == null || note == null ? 0 : Math.max(0, note.restores());
        edit.add(
                new Revision(
                        edit.nextVersion,
                        value == null ? ChangeType.DELETE : restores > 0 ? ChangeType.ROLLBACK : ChangeType.PUT,
                        ChangeAttribution.author(context, endedOwner),
                        ChangeAttribution.comment(context),
                        context.timeMs(),
                        context.zxid(),
                        restores,
                        TraceContext.of(context.caller())),
                value,
                acl);
        if (value == null) {
            edit.recordDeletion(undoRetention);
        }
        return edit.txns();
    }
}
