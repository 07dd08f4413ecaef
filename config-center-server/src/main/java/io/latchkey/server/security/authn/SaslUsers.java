package io.latchkey.server.security.authn;

import io.latchkey.server.security.authz.User;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Names and secrets from a JAAS file, by which clients of ZooKeeper sign in with SASL. They are no {@link User users}:
 * such a client is only known to ACLs of the scheme {@code sasl}, and has the rights of somebody who has not signed in.
 *
 * @param secrets by name, as {@link SaslDigest#secret} makes them
 */
public record SaslUsers(Map<String, String> secrets) {
    public static final SaslUsers NONE = new SaslUsers(Map.of());

    public SaslUsers {
        secrets = Map.copyOf(secrets);
    }

    /** @param passwords by name; they are not kept */
    public static SaslUsers of(Map<String, String> passwords) {
        Map<String, String> secrets = new HashMap<>();
        passwords.forEach((name, password) -> secrets.put(name, SaslDigest.secret(name, password)));
        return new SaslUsers(secrets);
    }

    /** Null if there is nobody of that name. */
    public @Nullable String secret(String name) {
        return secrets.get(name);
    }

    public boolean isEmpty() {
        return secrets.isEmpty();
    }

    /** Leaves out the secrets: they open the door as passwords do. */
    @Override
    public String toString() {
        return secrets.keySet().toString();
    }
}
