package io.latchkey.server.security.authz;

import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * Stores the links between users and identity provider accounts. Each account is a separate znode. An account
 * belongs to the user created in the same transaction, not to a later user with that name.
 */
public final class OidcAccounts {
    public static final String PATH = AccessStore.ROOT + "/accounts";

    private static final int NAME_MAX = 100;

    private OidcAccounts() {}

    public static String name(ProviderAccount account) {
        return TokenFormat.hash(account.issuer() + "\n" + account.subject());
    }

    public static String path(ProviderAccount account) {
        return PATH + "/" + name(account);
    }

    public static byte[] encode(String user, OidcUser person) {
        return AccessStore.bytes(new JsonObject()
                .put("user", user)
                .put("issuer", person.account().issuer())
                .put("subject", person.account().subject())
                .put("names", new JsonArray(person.names()))
                .put("seenDay", person.seenDay()));
    }

    /** Attaches the provider account to each user that has one. */
    static void attachAccounts(DataTree tree, Map<String, User> users) {
        ZNode accounts = tree.node(PATH);
        ZNode parent = tree.node(AccessStore.USERS);
        if (accounts == null || parent == null) {
            return;
        }
        for (String name : accounts.childNames()) {
            ZNode node = accounts.child(name);
            JsonObject json = AccessStore.json(node);
            if (node != null && json != null) {
                ZNode owner = parent.child(json.getString("user", ""));
                if (owner != null && owner.czxid() == node.czxid()) {
                    OidcUser person = new OidcUser(
                            new ProviderAccount(json.getString("issuer", ""), json.getString("subject", "")),
                            AccessStore.texts(json, "names"),
                            json.getLong("seenDay", 0L));
                    users.computeIfPresent(json.getString("user"), (of, user) -> user.withPerson(person));
                }
            }
        }
    }

    /**
     * Returns the name for a new user: the provider's name, with the provider's host appended if it is already taken.
     */
    public static String availableName(String preferred, String issuer, Predicate<String> taken) {
        String name = preferred;
        for (int i = 1; taken.test(name); i++) {
            String end = (i == 1 ? "" : "-" + i) + "@" + host(issuer);
            name = preferred.substring(0, Math.min(preferred.length(), NAME_MAX - end.length())) + end;
        }
        return name;
    }

    private static String host(String issuer) {
        String host = Objects.requireNonNullElse(URI.create(issuer).getHost(), "provider");
        String allowed = host.replaceAll("[^\\p{L}\\p{N}.-]", "");
        return allowed.substring(0, Math.min(allowed.length(), NAME_MAX / 2));
    }
}
