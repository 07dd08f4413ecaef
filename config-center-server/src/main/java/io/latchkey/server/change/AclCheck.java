package io.latchkey.server.change;

import io.latchkey.server.config.ConfigFailureReason;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigWriteException;
import io.latchkey.server.config.KeyAcls;
import io.latchkey.server.config.KeyedMessage;
import io.latchkey.server.config.effect.ChangeEffects;
import io.latchkey.server.config.effect.Effect;
import java.util.Collection;
import java.util.function.Supplier;

/**
 * Rejects a change that the ACL of a key's znode denies. A draft, gray release or rollout needs the same permission as a
 * publication, because the server may publish it later on its own authority.
 */
record AclCheck(KeyAcls acls) {
    private static final String ADVICE = "; use a ZooKeeper client with credentials that the ACL allows, or ask an"
            + " administrator to override or replace the ACL";

    /** Runs before planning, because an empty plan would confirm a guess of the value. */
    void requireWrite(String namespace, Supplier<Collection<String>> keys) {
        if (acls.restricts(namespace)) {
            keys.get().stream()
                    .map(name -> new ConfigKey(namespace, name))
                    .forEach(key -> require(acls.mayWrite(key), key));
        }
    }

    /** A rollback copies a version, which must not thereby gain readers. */
    void require(ChangeEffects effects, boolean rollback) {
        for (Effect effect : effects.effects()) {
            ConfigKey key = effect.key();
            boolean restores = rollback || effect.kind() == Effect.Kind.RESTORE;
            require(
                    effect.value() == null
                            ? acls.mayDelete(key)
                            : acls.mayWrite(key) && (!restores || acls.mayReadAllVersions(key)),
                    key);
        }
    }

    private static void require(boolean allowed, ConfigKey key) {
        if (!allowed) {
            throw new ConfigWriteException(
                    ConfigFailureReason.NOT_ALLOWED,
                    KeyedMessage.EMPTY.about(
                            key.key(),
                            "permission denied: znode '" + key.path() + "' is protected by an ACL" + ADVICE,
                            "permission denied: the change affects a key that is protected by an ACL" + ADVICE));
        }
    }
}
