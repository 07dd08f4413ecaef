package io.latchkey.server.delivery;

import io.latchkey.server.config.ConfigFailureReason;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.ConfigWriteException;
import io.latchkey.server.config.KeyConflict;
import io.latchkey.server.config.NamespaceSettings;
import io.latchkey.server.config.write.ConfigWrite;
import io.latchkey.server.config.write.KeyWrite;
import io.latchkey.server.config.write.Provenance;
import io.latchkey.server.config.write.WriteCondition;
import io.latchkey.server.config.write.WritePlan;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.ZNode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Starts, modifies and ends gray releases. A namespace's folder stores the last release number, and every change
 * rewrites it, so that observers never miss a change.
 */
public sealed interface GrayWrite extends ConfigWrite {
    /** The maximum number of concurrent gray releases per namespace, and of keys per release. */
    int RELEASES_MAX = 20;

    int KEYS_MAX = 1_000;
    int BYTES_MAX = 1_500_000;

    /** No release could publish keys whose names are longer in total. */
    int NAME_CHARACTERS_MAX = 520_000;

    /** Planning and deriving the effects copy every value of the release. */
    @Override
    default boolean isExpensive() {
        return true;
    }

    private static int last(@Nullable ZNode folder) {
        byte[] data = folder == null ? null : folder.data();
        return data == null ? 0 : Integer.parseInt(new String(data, StandardCharsets.US_ASCII));
    }

    /** Returns the namespace's next gray release number. */
    static int next(DataTree tree, String namespace) {
        return last(tree.node(GrayReleaseStore.path(namespace))) + 1;
    }

    /** @throws ConfigWriteException if the values exceed the limits of a gray release */
    static void checkSize(List<GrayRelease.Item> items) {
        long bytes = 0;
        for (GrayRelease.Item item : items) {
            byte[] value = item.value();
            bytes += value == null ? 0 : value.length;
        }
        if (items.size() > KEYS_MAX || bytes > BYTES_MAX) {
            throw new ConfigWriteException(
                    ConfigFailureReason.TOO_LARGE,
                    "a gray release or rollout must not exceed " + KEYS_MAX + " keys or " + BYTES_MAX
                            + " bytes of values, but has "
                            + items.size() + " keys and " + bytes + " bytes");
        } else if (items.stream().mapToLong(item -> item.key().key().length()).sum() > NAME_CHARACTERS_MAX) {
            throw new ConfigWriteException(
                    ConfigFailureReason.TOO_LARGE,
                    "the names of the keys in a gray release or rollout must not exceed " + NAME_CHARACTERS_MAX
                            + " characters in total; use several");
        }
    }

    private static byte[] number(int number) {
        return Integer.toString(number).getBytes(StandardCharsets.US_ASCII);
    }

    /** Returns a request that signals the change and fails if there has been another since this tree. */
    private static Request change(ConfigTree config, String namespace, int last) {
        ZNode folder = config.tree().node(GrayReleaseStore.path(namespace));
        return folder == null
                ? ConfigTree.createInternalNode(GrayReleaseStore.path(namespace), number(last))
                : new Request.SetData(GrayReleaseStore.path(namespace), number(last), folder.version());
    }

    private static GrayRelease find(ConfigTree config, String namespace, int number) {
        for (GrayRelease release : GrayReleaseStore.read(config.tree(), namespace)) {
            if (release.number() == number) {
                return release;
            }
        }
        throw new ConfigWriteException(
                ConfigFailureReason.NO_KEY,
                "gray release " + number + " not found in namespace '" + namespace
                        + "'; it may have been promoted or aborted");
    }

    private static List<String> keysOf(ConfigTree config, String namespace, int number) {
        return find(config, namespace, number).keys();
    }

    /** @param isAsSeen tests whether a key is unchanged since the caller read it */
    private static void require(
            ConfigTree config, List<GrayRelease.Item> items, Predicate<GrayRelease.Item> isAsSeen, String what) {
        List<KeyConflict> conflicts = items.stream()
                .filter(isAsSeen.negate())
                .map(item -> new KeyConflict(item.key().key(), config.liveVersion(item.key())))
                .toList();
        if (!conflicts.isEmpty()) {
            throw ConfigWriteException.changedSince(conflicts, what);
        }
    }

    private static void removal(ConfigTree config, String namespace, GrayRelease release, List<Request> ops) {
        String path = GrayReleaseStore.path(namespace, release.number());
        ZNode node = config.tree().node(path);
        if (node != null) {
            node.childNames().forEach(child -> ops.add(new Request.Delete(path + "/" + child, Request.ANY_VERSION)));
        }
        ops.add(new Request.Delete(path, Request.ANY_VERSION));
        ops.add(change(config, namespace, last(config.tree().node(GrayReleaseStore.path(namespace)))));
    }

    /**
     * Starts a gray release.
     *
     * @param rollout the number of the rollout that controls it, or 0
     * @param attempt an idempotency key, or empty
     */
    record Start(
            String namespace,
            GrayTargeting audience,
            int priority,
            List<GrayRelease.Item> items,
            int rollout,
            String attempt)
            implements GrayWrite {
        public Start(
                String namespace, GrayTargeting audience, int priority, List<GrayRelease.Item> items, int rollout) {
            this(namespace, audience, priority, items, rollout, "");
        }

        /** Returns the active gray release that an earlier copy of this request has started, or null. */
        public @Nullable GrayRelease earlier(DataTree tree) {
            return GrayReleaseStore.read(tree, namespace).stream()
                    .filter(release -> !attempt.isEmpty() && release.attempt().equals(attempt))
                    .filter(release -> release.audience().equals(audience) && release.priority() == priority)
                    .filter(this::hasSameValues)
                    .findFirst()
                    .orElse(null);
        }

        private boolean hasSameValues(GrayRelease release) {
            Map<ConfigKey, GrayRelease.Item> stored =
                    release.items().stream().collect(Collectors.toMap(GrayRelease.Item::key, item -> item));
            return stored.size() == items.size()
                    && items.stream().allMatch(item -> {
                        GrayRelease.Item other = stored.get(item.key());
                        return other != null && Arrays.equals(item.value(), other.value());
                    });
        }

        @Override
        public Collection<String> suppliedKeys() {
            return items.stream().map(item -> item.key().key()).toList();
        }

        @Override
        public Collection<String> keys(ConfigTree config) {
            return items.stream().map(item -> item.key().key()).toList();
        }

        @Override
        public WritePlan plan(ConfigTree config, Provenance by) {
            if (earlier(config.tree()) != null) {
                return new WritePlan(List.of());
            }
            config.requireNamespace(namespace);

            requireCurrentBase(config);
            checkSize(items);
            requireNoRolloutConflict(config);
            ZNode folder = config.tree().node(GrayReleaseStore.path(namespace));
            if (folder != null && folder.childCount() >= RELEASES_MAX) {
                throw new ConfigWriteException(
                        ConfigFailureReason.TOO_LARGE,
                        "namespace '" + namespace + "' has reached the limit of " + RELEASES_MAX
                                + " gray releases; promote or abort one first");
            }
            int number = last(folder) + 1;
            List<Request> ops = new ArrayList<>(config.createInternalFolders(GrayReleaseStore.ROOT));
            ops.add(change(config, namespace, number));
            String path = GrayReleaseStore.path(namespace, number);
            GrayRelease created = new GrayRelease(
                    number,
                    audience,
                    priority,
                    by,
                    0,
                    0,
                    items.stream().map(item -> item.basedOn(config)).toList(),
                    rollout,
                    attempt);
            ops.add(ConfigTree.createInternalNode(path, GrayReleaseStore.encode(created)));
            int place = 0;
            for (GrayRelease.Item item : created.items()) {
                ops.add(new Request.Create(
                        path + "/" + place++,
                        GrayReleaseStore.encode(item),
                        config.readers(item.key()),
                        CreateMode.PERSISTENT));
            }
            return new WritePlan(ops);
        }

        /** A rollout can judge its values only if nothing else changes what its instances receive. */
        private void requireNoRolloutConflict(ConfigTree config) {
            Set<ConfigKey> keys = items.stream().map(GrayRelease.Item::key).collect(Collectors.toSet());
            for (GrayRelease other : GrayReleaseStore.read(config.tree(), namespace)) {
                boolean overlaps = other.items().stream().anyMatch(item -> keys.contains(item.key()));
                if (other.rollout() != 0 && (overlaps || rollout != 0)) {
                    throw new ConfigWriteException(
                            ConfigFailureReason.NOT_ACCEPTED,
                            "rollout " + other.rollout() + " is in progress in namespace '" + namespace
                                    + "'; wait for it to end, or abort it");
                } else if (overlaps && rollout != 0) {
                    throw new ConfigWriteException(
                            ConfigFailureReason.NOT_ACCEPTED,
                            "gray release " + other.number() + " contains one of the keys; promote or abort it first");
                }
            }
        }

        /** Rejects values based on an outdated version, which would revert later changes. */
        private void requireCurrentBase(ConfigTree config) {
            require(
                    config,
                    items,
                    item -> item.base() == GrayRelease.Item.ANY || item.base() == config.liveVersion(item.key()),
                    "Review the current versions and retry");
        }
    }

    /**
     * Changes the audience of a gray release.
     *
     * @param seen the expected audience version, or -1 for any
     */
    record ChangeAudience(String namespace, int number, GrayTargeting audience, int seen) implements GrayWrite {
        @Override
        public Collection<String> keys(ConfigTree config) {
            return keysOf(config, namespace, number);
        }

        @Override
        public WritePlan plan(ConfigTree config, Provenance by) {
            GrayRelease release = find(config, namespace, number);
            String path = GrayReleaseStore.path(namespace, number);
            config.requireVersion(
                    path, seen, "the rules of gray release " + number + " in namespace '" + namespace + "'");

            byte[] data = GrayReleaseStore.encode(release.withAudience(audience));
            return new WritePlan(List.of(
                    new Request.SetData(path, data, config.writeCount(path) - 1),
                    change(config, namespace, last(config.tree().node(GrayReleaseStore.path(namespace))))));
        }
    }

    /** A user's change to a gray release. It is rejected if a rollout controls the release, whose plan it would bypass. */
    record Manual(String namespace, int number, GrayWrite write) implements GrayWrite {
        @Override
        public Collection<String> keys(ConfigTree config) {
            return keysOf(config, namespace, number);
        }

        @Override
        public WritePlan plan(ConfigTree config, Provenance by) {
            int rollout = find(config, namespace, number).rollout();
            if (rollout != 0) {
                throw new ConfigWriteException(
                        ConfigFailureReason.NOT_ACCEPTED,
                        "gray release " + number + " is controlled by rollout " + rollout
                                + "; pause, resume or abort the rollout, or publish the values directly");
            }
            return write.plan(config, by);
        }
    }

    /** Aborts a gray release, returning its clients to the published values. */
    record Abort(String namespace, int number) implements GrayWrite {
        @Override
        public Collection<String> keys(ConfigTree config) {
            return keysOf(config, namespace, number);
        }

        @Override
        public WritePlan plan(ConfigTree config, Provenance by) {
            GrayRelease release = find(config, namespace, number);
            List<Request> ops = new ArrayList<>();
            removal(config, namespace, release, ops);
            return new WritePlan(ops);
        }
    }

    /**
     * The state that the caller expects when promoting a gray release.
     *
     * @param versions the expected live versions (0 for none); other keys must be unchanged since the release started
     * @param force whether to overwrite any current values
     */
    record ExpectedVersions(Map<String, Integer> versions, boolean force) {
        public ExpectedVersions {
            versions = Map.copyOf(versions);
        }

        private boolean isLive(ConfigTree config, GrayRelease release, GrayRelease.Item item) {
            Integer version = versions.get(item.key().key());
            return version == null
                    ? !GrayReleaseStore.isOutdated(config, release, item)
                    : version == config.liveVersion(item.key());
        }
    }

    /**
     * Publishes a gray release's values to all clients as one release, and ends it. In a reviewed namespace, they were
     * already approved as replacements for the values live at that time.
     */
    record Promote(String namespace, int number, ExpectedVersions seen) implements GrayWrite {
        @Override
        public Collection<String> keys(ConfigTree config) {
            return keysOf(config, namespace, number);
        }

        @Override
        public WritePlan plan(ConfigTree config, Provenance by) {
            GrayRelease release = find(config, namespace, number);
            boolean reviewed = NamespaceSettings.reviewingNamespace(config.tree(), namespace) != null;
            if (reviewed
                    && !by.approval().isOverridden()
                    && release.provenance().approval().approved()) {
                require(
                        config,
                        release.items(),
                        item -> !GrayReleaseStore.isOutdated(config, release, item),
                        "The approval applies to the previously published values; abort the gray release and save new drafts");
            } else if (!seen.force()) {
                require(
                        config,
                        release.items(),
                        item -> seen.isLive(config, release, item) || item.isLive(config),
                        "Compare the values, then force the promotion, or abort the gray release to keep the published values");
            }
            List<KeyWrite> edits = new ArrayList<>();
            for (GrayRelease.Item item : release.items()) {
                boolean live = config.has(item.key());
                if (live || item.value() != null) {
                    // Never overwrite a change made between planning and commit.
                    WriteCondition condition =
                            live ? WriteCondition.version(config.liveVersion(item.key())) : WriteCondition.ABSENT;
                    edits.add(new KeyWrite(item.key(), item.value(), condition));
                }
            }
            List<Request> ops = new ArrayList<>(KeyWrite.requests(config, edits));
            String path = GrayReleaseStore.path(namespace, number);
            ops.add(new Request.SetData(path, GrayReleaseStore.encodePromoted(release), Request.ANY_VERSION));
            removal(config, namespace, release, ops);
            return new WritePlan(ops);
        }
    }
}
