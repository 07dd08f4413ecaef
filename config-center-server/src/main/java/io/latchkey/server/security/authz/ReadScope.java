package io.latchkey.server.security.authz;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What an identity may read, precomputed per policy version because every read consults it. For each path, it gives the
 * same result as the rules do for its {@link Resource}. Confined to one thread, except for {@link #ALL}.
 */
public final class ReadScope {
    /** Everything except the paths that no client may read. */
    public static final ReadScope ALL = new ReadScope(List.of());

    private final ActionScope allowed;
    /** The last path queried. A request queries the same path several times. */
    private @Nullable String lastPath;

    private Visibility lastVisibility = Visibility.NOTHING;

    ReadScope(List<Permission> rules) {
        allowed = new ActionScope(Action.READ, Action.READ, rules);
    }

    /** Returns the visibility of the path, whether or not the znode exists. */
    @SuppressWarnings("ReferenceEquality") // An identity check suffices; comparing the contents is not worth the cost.
    public Visibility of(String path) {
        if (this == ALL) {
            return AccessStore.isSecret(path)
                    ? Visibility.NOTHING
                    : Visibility.ALL; // This instance is shared between threads.
        }
        if (path != lastPath) {
            lastVisibility = evaluate(path);
            lastPath = path;
        }
        return lastVisibility;
    }

    private Visibility evaluate(String path) {
        Visibility visibility = AccessStore.isSecret(path) ? Visibility.NOTHING : allowed.of(path);
        if (visibility == Visibility.NOTHING && isCommonAncestor(path)) {
            boolean leadsOn = allowed.hasNames() || (path.length() <= 1 && allowed.hasPaths());
            return leadsOn ? Visibility.WAY : Visibility.NOTHING;
        }
        return visibility == Visibility.WAY && Resource.isTerminalPath(path) ? Visibility.NOTHING : visibility;
    }

    /** Returns whether the path is a common ancestor of keys, locks and other znodes. */
    static boolean isCommonAncestor(String path) {
        return path.length() <= 1 || path.equals("/latchkey");
    }
}
