package io.latchkey.server.config;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import io.latchkey.server.replica.ReservedPath;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.ZNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The keys that a namespace's latest releases changed. Every change of a key is part of a release, so these tell what
 * has changed without a scan of the namespace.
 *
 * @param base the release that they follow
 */
record ReleasedKeys(ZNode base, Set<String> names) {
    private static final JsonFactory JSON = new JsonFactory();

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
     * @return null if the retained releases do not tell, or if a scan of the namespace is less work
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
            int listed = release == null || release.data() == null ? -1 : addKeys(release.data(), names);
            if (listed < 0) {
                return null;
            }
            left -= listed;
        }
        return null;
    }

    /** Returns the number of keys of a stored release, or -1 if it is too large to name them all. */
    private static int addKeys(byte[] release, Set<String> names) {
        int listed = 0;
        try (JsonParser json = JSON.createParser(release)) {
            while (json.nextToken() != null) {
                String field = json.currentToken().isScalarValue() ? json.currentName() : null;
                if ("unnamed".equals(field)) {
                    return -1;
                } else if ("key".equals(field)) {
                    names.add(json.getText());
                    listed++;
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read a release", e);
        }
        return listed;
    }
}
