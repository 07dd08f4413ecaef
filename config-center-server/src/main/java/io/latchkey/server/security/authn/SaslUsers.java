package io.latchkey.server.security.authn;

import io.latchkey.server.security.authz.User;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The names and secrets from a JAAS file, with which ZooKeeper clients authenticate over SASL. They are not {@link User
 * users}: such a client is known only to ACLs of the {@code sasl} scheme and has the permissions of an unauthenticated
 * client.
 *
 * @param secrets the result of {@link SaslDigest#secret}, by name
 */
public record SaslUsers(Map<String, String> secrets) {
    public static final SaslUsers NONE = new SaslUsers(Map.of());

    public SaslUsers {
        secrets = Map.copyOf(secrets);
    }

    /** @param passwords the passwords by name, which are not retained */
    public static SaslUsers of(Map<String, String> passwords) {
        Map<String, String> secrets = new HashMap<>();
        passwords.forEach((name, password) -> secrets.put(name, SaslDigest.secret(name, password)));
        return new SaslUsers(secrets);
    }

    /** Returns null if the name is unknown. */
    public @Nullable String secret(String name) {
        return secrets.get(name);
    }

    public boolean isEmpty() {
        return secrets.isEmpty();
    }

    /** Omits the secrets, which are equivalent to passwords. */
    @Override
    public String toString() {
        return secrets.keySet().toString();
    }
}
