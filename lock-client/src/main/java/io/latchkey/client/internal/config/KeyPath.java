package io.latchkey.client.internal.config;

import io.latchkey.protocol.ZPath;
import java.util.ArrayList;
import java.util.List;

/**
 * The location of a key or key prefix.
 *
 * @param root the root znode of all configuration
 * @param key a namespace, optionally followed by further levels
 */
public record KeyPath(String root, String key) {

    public KeyPath {
        ZPath.requireBelow(root, key);
    }

    /** Returns the znode path. */
    public String path() {
        return root + "/" + key;
    }

    /** Returns the znode path of a key under this prefix. The empty key is the prefix itself. */
    String pathOf(String relativeKey) {
        return relativeKey.isEmpty() ? path() : path() + "/" + relativeKey;
    }

    /** Returns the ancestor paths, top down. */
    List<String> parents() {
        List<String> parents = new ArrayList<>();
        String path = path();
        for (int slash = path.indexOf('/', 1); slash > 0; slash = path.indexOf('/', slash + 1)) {
            parents.add(path.substring(0, slash));
        }
        return parents;
    }
}
