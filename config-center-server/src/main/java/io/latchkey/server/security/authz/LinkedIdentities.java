package io.latchkey.server.security.authz;

import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Determines which users are the same person, so that an author cannot approve their own draft under another name.
 * Administrators can link users explicitly. Otherwise an SSO user is linked to any local or SSO user that shares one of
 * the names reported by the provider. Reads all users, so it must not be built per request.
 */
public final class LinkedIdentities {
    /** The explicit links: one znode per user, holding the name of the linked user. */
    public static final String PATH = AccessStore.ROOT + "/persons";

    private static final String AS = "as";

    private final Map<String, String> explicitLink = new HashMap<>();
    /** All names of each user's person. Linked users share one set. */
    private final Map<String, Set<String>> names = new HashMap<>();

    private LinkedIdentities(DataTree tree, AccessPolicy policy) {
        for (User user : policy.users()) {
            names.put(user.name(), new TreeSet<>(Set.of(user.name())));
            String as = read(tree, user.name());
            if (as != null) {
                explicitLink.put(user.name(), as);
            }
        }
        explicitLink.forEach(this::link);
        findByName(policy.users().stream()
                .filter(user -> !user.name().equals(explicitLink.get(user.name())))
                .toList());
    }

    /** Builds the links for the users in the tree. */
    public static LinkedIdentities from(DataTree tree) {
        return of(tree, AccessStore.read(tree));
    }

    /** @param policy the policy of that tree */
    public static LinkedIdentities of(DataTree tree, AccessPolicy policy) {
        return new LinkedIdentities(tree, policy);
    }

    /** Ignores a link that was set for an earlier user with the same name. */
    private static @Nullable String read(DataTree tree, String user) {
        ZNode node = tree.node(PATH + "/" + user);
        ZNode of = tree.node(AccessStore.USERS + "/" + user);
        JsonObject json = node == null || of == null || node.czxid() < of.czxid() ? null : AccessStore.json(node);
        return json == null ? null : json.getString(AS);
    }

    public static byte[] encode(String as) {
        return new JsonObject().put(AS, as).toBuffer().getBytes();
    }

    /** Links two names, either of which may belong to a deleted user. */
    @SuppressWarnings("ReferenceEquality")
    private void link(String one, String other) {
        Set<String> all = names.get(one);
        Set<String> more = names.get(other);
        if (all != null && more != null && all != more) {
            all.addAll(more);
            more.forEach(name -> names.put(name, all));
        }
    }

    private void findByName(List<User> users) {
        Map<String, List<String>> madeHere = new HashMap<>();
        Map<String, List<String>> atProvider = new HashMap<>();
        for (User user : users) {
            OidcUser person = user.person();
            if (person == null) {
                note(madeHere, user.name(), user);
            } else {
                person.names().forEach(name -> note(atProvider, name, user));
                note(
                        atProvider,
                        "subject " + person.account().subject(),
                        user); // Matches across a corrected provider URL.
            }
        }
        atProvider.values().forEach(same -> same.forEach(name -> link(same.get(0), name)));
        for (User user : users) {
            OidcUser person = user.person();
            if (person != null) {
                Set<String> known = new HashSet<>(person.names());
                known.add(user.name());
                known.stream()
                        .flatMap(name -> List.of(name, name.replaceFirst("@.*", "")).stream())
                        .flatMap(name -> madeHere.getOrDefault(key(name), List.of()).stream())
                        .forEach(name -> link(user.name(), name));
            }
        }
    }

    private static void note(Map<String, List<String>> users, String name, User user) {
        users.computeIfAbsent(key(name), any -> new ArrayList<>(1)).add(user.name());
    }

    private static String key(String name) {
        return name.toLowerCase(Locale.ROOT);
    }

    /** Returns a user's explicit link: the linked user's name, or the user's own name if it is marked as distinct. */
    public @Nullable String explicitLink(String user) {
        return explicitLink.get(user);
    }

    /** Returns all names of the user's person, sorted. */
    public Set<String> names(String user) {
        return Collections.unmodifiableSet(names.getOrDefault(user, Set.of(user)));
    }

    /** Returns whether two accountable identities are the same person. */
    public boolean areSame(String one, String other) {
        return names(Identity.canonicalId(one)).contains(Identity.canonicalId(other));
    }
}
