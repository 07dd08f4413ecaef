package io.latchkey.server.delivery;

import io.latchkey.server.config.effect.PendingChange;
import io.latchkey.server.config.effect.PendingChange.Step;
import io.latchkey.server.config.effect.PendingStore;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.ZNode;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Presents gray releases to the controls that apply to all pending values. */
public final class GrayRecords implements PendingStore {
    @Override
    public String root() {
        return GrayReleaseStore.ROOT;
    }

    @Override
    public @Nullable PendingChange compare(DataTree before, DataTree after, String namespace, String name) {
        GrayRelease was = read(before, namespace, name);
        GrayRelease now = read(after, namespace, name);
        GrayRelease release = now == null ? was : now;
        if (release == null) {
            return null;
        }
        Map<String, byte @Nullable []> values = new LinkedHashMap<>();
        release.items().forEach(item -> values.put(item.key().key(), item.value()));
        Step step = was == null ? Step.CREATED : now == null ? Step.ENDED : step(was, now);
        return new PendingChange(
                PendingChange.Kind.GRAY_RELEASE,
                step,
                namespace,
                name,
                release.keys(),
                values,
                release.provenance(),
                was == null ? "start" : now == null ? "abort" : "change",
                "",
                false);
    }

    @Override
    public boolean isPromoted(ZNode deleted) {
        return GrayReleaseStore.isPromoted(deleted);
    }

    private static Step step(GrayRelease before, GrayRelease after) {
        GrayTargeting was = before.audience();
        GrayTargeting now = after.audience();
        if (after.rollout() != 0 && was.equals(now)) {
            return Step.UNCHANGED; // The rollout asks its canaries to acknowledge the values again.
        }
        return !now.isWithin(was) ? Step.WIDENED : was.isWithin(now) ? Step.CONTINUED : Step.RESTRICTED;
    }

    private static @Nullable GrayRelease read(DataTree tree, String namespace, String name) {
        ZNode node = tree.node(GrayReleaseStore.path(namespace) + "/" + name);
        return node == null ? null : GrayReleaseStore.release(tree, node, namespace, name);
    }

    @Override
    public boolean isActive(DataTree tree, String namespace) {
        ZNode folder = tree.node(GrayReleaseStore.path(namespace));
        return folder != null && folder.childCount() > 0;
    }

    @Override
    public Set<String> exposedKeys(DataTree tree, String namespace) {
        return GrayReleaseStore.read(tree, namespace).stream()
                .flatMap(release -> release.keys().stream())
                .collect(Collectors.toSet());
    }

    @Override
    public Stream<String> pendingKeys(DataTree tree, String namespace) {
        return exposedKeys(tree, namespace).stream();
    }
}
