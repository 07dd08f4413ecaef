package io.latchkey.server.delivery;

import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigKeyEntry;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.history.HistoryLimits;
import io.latchkey.server.config.history.ReleaseRule;
import io.latchkey.server.config.history.RevisionRule;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Preparer;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.RestoreMarker;
import io.latchkey.zab.tree.RestoredTreeFactory;
import io.latchkey.zab.tree.Submission;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;

/**
 * The committed transactions: random changes to one or more keys of the namespace {@code app}. A restore can discard
 * the latest ones.
 */
final class ChangeLog {
    static final String NAMESPACE = "app";

    private static final List<String> KEYS = List.of("a", "b", "d/e", "d/f", "d/g/h");
    /** Retains few deletions, so that some subscribers need a new snapshot. */
    private static final HistoryLimits LIMITS = new HistoryLimits(4, 500, 2);
    /** A few values of this size exceed the buffer of a subscriber that is catching up. */
    private static final int LONG_BYTES = 400_000;

    private static final int LONG_ONE_IN = 60;
    private static final long RESTORE_MS = 10_000;

    private final Preparer preparer = new Preparer(List.of(new RevisionRule(LIMITS), new ReleaseRule(5)));
    private final List<Committed> committed = new ArrayList<>();
    private int published;
    private int restores;

    ChangeLog() {
        for (String path : List.of("/config/app", "/config/app/d", "/config/app/d/g")) {
            commit(new Request.Create(path, null, Acl.OPEN, CreateMode.PERSISTENT));
        }
    }

    /** Returns the tree after this many transactions. */
    DataTree tree(int position) {
        return committed.get(position - 1).tree();
    }

    Committed get(int position) {
        return committed.get(position);
    }

    int size() {
        return committed.size();
    }

    /** Returns the tree after the transaction with this zxid. */
    DataTree at(long zxid) {
        return committed.stream()
                .filter(one -> one.zxid() == zxid)
                .findFirst()
                .orElseThrow(() -> new AssertionError("no change at " + Zxid.toString(zxid)))
                .tree();
    }

    /** Restores the cluster from a backup of a random earlier tree. */
    void restore(Random random, boolean withoutMarker) {
        int saved = 1 + random.nextInt(size());
        long epoch = Zxid.epoch(tree(saved).zxid()) + (withoutMarker ? 1 : RestoreMarker.EPOCHS_AHEAD);
        DataTree restored = new RestoredTreeFactory(List.of()).of(tree(saved), Zxid.of(epoch, 1), List.of());
        Request.SetData first = (Request.SetData) Objects.requireNonNull(RestoreMarker.firstRequest(restored));
        committed.subList(saved, size()).clear();
        long next = epoch + ++restores * RESTORE_MS / 250 + 1;
        commit(
                restored,
                Zxid.of(next, 1),
                withoutMarker ? new Request.Delete(first.path(), Request.ANY_VERSION) : first);
    }

    private void commit(Request request) {
        DataTree tree = committed.isEmpty() ? DataTree.empty() : tree(size());
        commit(tree, tree.zxid() + 1, request);
    }

    private void commit(DataTree tree, long zxid, Request request) {
        Preparer.Prepared prepared = preparer.prepare(tree, zxid, 1, 1, size(), Submission.ofServer(request));
        committed.add(new Committed(
                zxid,
                prepared.txn(),
                prepared.applied().tree(),
                prepared.applied().result(),
                prepared.applied().changes(),
                null));
    }

    void change(Random random) {
        List<String> keys = new ArrayList<>(KEYS);
        Collections.shuffle(keys, random);
        List<Request> changes = new ArrayList<>();
        for (String key : keys.subList(0, 1 + random.nextInt(3))) {
            String path = new ConfigKey(NAMESPACE, key).path();
            boolean exists = tree(size()).node(path) != null;
            if (exists && random.nextInt(4) == 0) {
                changes.add(new Request.Delete(path, -1));
            } else if (exists) {
                changes.add(new Request.SetData(path, value(random), -1));
            } else {
                changes.add(new Request.Create(path, value(random), Acl.OPEN, CreateMode.PERSISTENT));
            }
        }
        commit(new Request.Multi(changes));
    }

    private byte[] value(Random random) {
        byte[] number = ("v" + ++published).getBytes(StandardCharsets.US_ASCII);
        if (random.nextInt(LONG_ONE_IN) > 0) {
            return number;
        }
        byte[] padded = new byte[LONG_BYTES];
        System.arraycopy(number, 0, padded, 0, number.length);
        return padded;
    }

    /** Returns a value without its padding. */
    static String text(byte[] value) {
        return new String(value, 0, Math.min(value.length, 10), StandardCharsets.US_ASCII).trim();
    }

    /** Returns the values of all keys with this prefix. */
    static Map<String, String> values(DataTree tree, String prefix) {
        Map<String, String> values = new TreeMap<>();
        for (String key : KEYS) {
            ConfigKeyEntry entry = new ConfigTree(tree).get(new ConfigKey(NAMESPACE, key));
            if (entry != null && key.startsWith(prefix)) {
                values.put(key, text(entry.value()));
            }
        }
        return values;
    }
}
