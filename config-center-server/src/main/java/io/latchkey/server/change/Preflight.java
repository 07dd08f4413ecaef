package io.latchkey.server.change;

import io.latchkey.protocol.ZPath;
import io.latchkey.server.change.WriteSimulator.Simulation;
import io.latchkey.server.config.ConfigFailureReason;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.ConfigWriteException;
import io.latchkey.server.config.KeyedMessage;
import io.latchkey.server.config.Release;
import io.latchkey.server.config.release.ReleaseStore;
import io.latchkey.server.config.write.Authority;
import io.latchkey.server.config.write.ConfigWrite;
import io.latchkey.server.config.write.ReleaseSplitter;
import io.latchkey.server.config.write.ReleaseWrite;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.NodeKind;
import io.latchkey.zab.tree.ZNode;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Checks a bulk operation before its first write: simulates all of its releases, and then their undo. Not thread-safe;
 * runs on a worker thread.
 */
public final class Preflight {
    private final Simulation simulation;
    private final String namespace;
    private final Authority authority;
    private final ConfigTree before;
    private final Set<String> changedKeys = new TreeSet<>();
    private final List<Integer> releases = new ArrayList<>();

    /**
     * @param memoryBytes how much the operation adds to the data in memory; negative if it frees memory
     * @param irreversible what an undo would not restore; empty if the undo is complete
     *
     */
    public record Report(int releases, int changed, long memoryBytes, List<KeyedMessage> irreversible) {}

    private enum Loss {
        VALUE("the previous values of %s are not kept in the history"),
        ACL("the custom ACLs of %s are not kept; an undo applies the ACL of the parent"),
        EPHEMERAL("%s belong to a session; an undo re-creates them as persistent keys");

        private final String message;

        Loss(String message) {
            this.message = message;
        }
    }

    public Preflight(Simulation simulation, String namespace, Authority authority) {
        this.authority = authority;
        this.simulation = simulation;
        this.namespace = namespace;
        this.before = simulation.tree();
    }

    /** @throws ConfigWriteException if this release of the operation would fail */
    public void publish(ConfigWrite write) {
        int previous = ReleaseStore.newest(simulation.tree().tree(), namespace);
        authority.requireWrite(namespace, () -> write.keys(simulation.tree()));
        try {
            simulation.apply(write, true);
        } catch (ConfigWriteException e) {
            throw e.reason() == ConfigFailureReason.NOT_ACCEPTED
                    ? new ConfigWriteException(
                            e.reason(),
                            KeyedMessage.of("nothing was changed, because ").append(e.keyedMessage()))
                    : e;
        }
        Release release = ReleaseStore.of(simulation.tree().tree(), namespace).get(previous + 1);
        if (release != null) {
            releases.add(release.number());
            release.items().forEach(item -> changedKeys.add(item.key()));
        }
    }

    /** As {@link #publish}, for a rollback that is split into as many releases as it needs. */
    public void rollBack(Function<ReleaseSplitter, ConfigWrite> rollback) {
        ReleaseSplitter splitter = new ReleaseSplitter(true);
        do {
            publish(rollback.apply(splitter));
        } while (!splitter.isComplete());
    }

    /** Ends the check. */
    public Report report() {
        long memoryBytes = simulation.growthBytes();
        List<KeyedMessage> irreversible = losses();

        try {
            if (irreversible.isEmpty()) {
                undo();
            }
        } catch (ConfigWriteException e) {
            if (e.reason() == ConfigFailureReason.TOO_CONTENDED) {
                throw e;
            } else if (e.reason() == ConfigFailureReason.NOT_ACCEPTED) {
                irreversible.add(KeyedMessage.of("an undo is not possible with the current limits, because ")
                        .append(e.keyedMessage()));
            } else {
                irreversible.add(e.keyedMessage());
            }
        }
        return new Report(releases.size(), changedKeys.size(), memoryBytes, irreversible);
    }

    private void undo() {
        for (int i = releases.size() - 1; i >= 0; i--) {
            ReleaseSplitter splitter = new ReleaseSplitter(true);
            do {
                simulation.apply(new ReleaseWrite.Undo(namespace, releases.get(i), true, Map.of(), splitter), false);
            } while (!splitter.isComplete());
        }
    }

    private List<KeyedMessage> losses() {
        Map<Loss, List<String>> lost = new EnumMap<>(Loss.class);
        for (String key : changedKeys) {
            Loss loss = loss(new ConfigKey(namespace, key));
            if (loss != null) {
                lost.computeIfAbsent(loss, any -> new ArrayList<>()).add(key);
            }
        }
        List<KeyedMessage> losses = new ArrayList<>();
        lost.forEach((loss, keys) -> {
            String count = keys.size() + " of " + changedKeys.size() + " keys";
            losses.add(KeyedMessage.EMPTY.about(
                    keys.get(0),
                    loss.message.formatted(count + " (such as '" + keys.get(0) + "')"),
                    loss.message.formatted(count)));
        });
        return losses;
    }

    private @Nullable Loss loss(ConfigKey key) {
        ZNode was = before.tree().node(key.path());
        ConfigTree after = simulation.tree();
        if (was == null || was.data() == null) {
            return null;
        } else if (after.revisionMetadata(key, before.version(key)) == null) {
            return Loss.VALUE;
        } else if (after.tree().node(key.path()) != null) {
            return null;
        } else if (was.kind() == NodeKind.EPHEMERAL) {
            return Loss.EPHEMERAL;
        }
        return inheritedAcl(after, key.path()).equals(was.acl()) ? null : Loss.ACL;
    }

    private static List<Acl> inheritedAcl(ConfigTree tree, String path) {
        ZNode node = tree.tree().node(path);
        return node != null ? node.acl() : inheritedAcl(tree, ZPath.parent(path));
    }
}
