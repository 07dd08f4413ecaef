package io.latchkey.zab.tree;

import java.util.Collection;
import java.util.function.Consumer;
import kotlinx.collections.immutable.ExtensionsKt;
import kotlinx.collections.immutable.PersistentMap;
import org.jspecify.annotations.Nullable;

/** Children in a persistent map with structural sharing. */
final class TrieChildren implements Children {
    static final TrieChildren EMPTY = new TrieChildren(ExtensionsKt.persistentHashMapOf());

    private final PersistentMap<String, ZNode> map;

    private TrieChildren(PersistentMap<String, ZNode> map) {
        this.map = map;
    }

    /** Returns a copy with these children added. None may already be present. */
    TrieChildren with(String[] names, ZNode[] nodes) {
        PersistentMap.Builder<String, ZNode> builder = map.builder();
        for (int i = 0; i < names.length; i++) {
            builder.put(names[i], nodes[i]);
        }
        return new TrieChildren(builder.build());
    }

    @Override
    public @Nullable ZNode get(String name) {
        return map.get(name);
    }

    /** Relies on a path part being equal to the corresponding name. */
    @Override
    @SuppressWarnings("CollectionIncompatibleType")
    public @Nullable ZNode get(PathPart name) {
        return map.get(name);
    }

    @Override
    public int size() {
        return map.size();
    }

    @Override
    public Collection<String> names() {
        return map.keySet();
    }

    @Override
    public TrieChildren putting(String name, ZNode child) {
        return new TrieChildren(map.putting(name, child));
    }

    /** Looks up the child like {@link #get}. The map keeps its existing key. */
    @Override
    @SuppressWarnings("unchecked")
    public TrieChildren replacing(PathPart name, ZNode child) {
        PersistentMap<Object, ZNode> anyKey = (PersistentMap<Object, ZNode>) (PersistentMap<?, ZNode>) map;
        return new TrieChildren((PersistentMap<String, ZNode>) (PersistentMap<?, ZNode>) anyKey.putting(name, child));
    }

    @Override
    public TrieChildren removing(String name) {
        PersistentMap<String, ZNode> rest = map.removing(name);
        return rest.isEmpty() ? EMPTY : new TrieChildren(rest);
    }

    @Override
    public void forEachParent(Consumer<ZNode> action) {
        for (ZNode child : map.values()) {
            if (child.childCount() > 0) {
                action.accept(child);
            }
        }
    }

    @Override
    public Children transientView() {
        return this;
    }
}
