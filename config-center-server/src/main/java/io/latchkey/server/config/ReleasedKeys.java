package io.latchkey.server.config;

import io.latchkey.server.replica.ReservedPath;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.ZNode;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The keys that a namespace's latest releases changed. Every change of a key is part of a release, so these show what
 * has changed without a scan of the namespace.
 *
 * @param base the release that they follow
 */
record ReleasedKeys(ZNode base, Set<String> names) {
    /** Returns the znode of the latest release, or null if there is none. */
    static @Nullable ZNode newest(DataTree tree, String namespace) {
        ZNode releases = releases(tree, namespace);
        return releases == null ? null : releases.child(Long.toString(releases.createCount()));
    }

    private static @Nullable ZNode releases(DataTree tree, String namespace) {
        return tree.node(ReservedPath.RELEASES + "/" + namespace);
    }

    /**
     * Returns the keys that were changed after the latest release that matches.
     *
     * @return null if the retained releases are incomplete, or if a scan of the namespace is less work
     */
    static @Nullable ReleasedKeys after(DataTree tree, String namespace, Predicate<ZNode> isBase) {
        ZNode releases = releases(tree, namespace);
        if (releases == null) {
            return null;
        }
        Set<String> names = new HashSet<>();
        long left = tree.namespaceUse(namespace).nodes();
        for (long number = releases.createCount(); left >= 0; number--) {
            ZNode release = releases.child(Long.toString(number));
            if (release != null && isBase.test(release)) {
                return new ReleasedKeys(release, names);
            }
            byte[] data = release == null ? null : release.data();
            Release decoded = data == null ? null : Release.decode(data);
            if (decoded == null || decoded.unnamed() > 0) {
                return null;
            }
            decoded.items().forEach(item -> names.add(item.key()));
            left -= decoded.items().size();
        }
        return null;
    }
}
