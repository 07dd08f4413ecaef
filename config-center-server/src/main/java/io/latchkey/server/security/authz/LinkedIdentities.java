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
 * Which users are one human, so that nobody approves under one name what he has drafted under another. Administrators
 * say it. Without their word, somebody who signs in with the company's provider is also the user who was made here with
 * a name by which the provider knows him, and whoever has one of these names at the provider too. Reads all users: not
 * for each request.
 */
public final class LinkedIdentities {
    /** What administrators have said: for each user a node with the name of one who is the same. */
    public static final String PATH = AccessStore.ROOT + "/persons";

    private static final String AS = "as";

    private final Map<String, String> said = new HashMap<>();
    /** For each user all names of the same human; one set for all of these. */
    private final Map<String, Set<String>> names = new HashMap<>();

    private LinkedIdentities(DataTree tree, AccessPolicy rights) {
        for (User user : rights.users()) {
            names.put(user.name(), new TreeSet<>(Set.of(user.name())));
            String as = read(tree, user.name());
            if (as != null) {
                said.put(user.name(), as);
            }
        }
        said.forEach(this::join);
        findByName(rights.users().stream()
                .filter(user -> !user.name().equals(said.get(user.name())))
                .toList());
    }

    /** The users of that tree. */
    public static LinkedIdentities in(DataTree tree) {
        return of(tree, AccessStore.read(tree));
    }

    /** @param rights of that tree */
    public static LinkedIdentities of(DataTree tree, AccessPolicy rights) {
        return new LinkedIdentities(tree, rights);
    }

    /** What was said of an earlier user of that name does not count. */
    private static @Nullable String read(DataTree tree, String user) {
        ZNode node = tree.node(PATH + "/" + user);
        ZNode of = tree.node(AccessStore.USERS + "/" + user);
        JsonObject json = node == null || of == null || node.czxid() < of.czxid() ? null : AccessStore.json(node);
        return json == null ? null : json.getString(AS);
    }

    public static byte[] encode(String as) {
        return new JsonObject().put(AS, as).toBuffer().getBytes();
    }

    /** Both names may be of users who are gone. */
    private void join(String one, String other) {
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
                note(atProvider, "subject " + person.account().subject(), user); // of an address that was corrected
            }
        }
        atProvider.values().forEach(same -> same.forEach(name -> join(same.get(0), name)));
        for (User user : users) {
            OidcUser person = user.person();
            if (person != null) {
                Set<String> known = new HashSet<>(person.names());
                known.add(user.name());
                known.stream()
                        .flatMap(name -> List.of(name, name.replaceFirst("@.*", "")).stream())
                        .flatMap(name -> madeHere.getOrDefault(key(name), List.of()).stream())
                        .forEach(name -> join(user.name(), name));
            }
        }
    }

    private static void note(Map<String, List<String>> users, String name, User user) {
        users.computeIfAbsent(key(name), any -> new ArrayList<>(1)).add(user.name());
    }

    private static String key(String name) {
        return name.toLowerCase(Locale.ROOT);
    }

    /** What an administrator has said of a user: the name of one who is the same, his own if nobody is. */
    public @Nullable String said(String user) {
        return said.get(user);
    }

    /** All names of the human who has this one, sorted. */
    public Set<String> names(String user) {
        return Collections.unmodifiableSet(names.getOrDefault(user, Set.of(user)));
    }

    /** Whether two who have answered for something are one human. */
    public boolean areSame(String one, String other) {
        return names(one).contains(other);
    }
}
