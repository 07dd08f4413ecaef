package io.latchkey.server.security.authz;

import java.util.Locale;

/** An action on a {@link Resource}. No action implies another. */
public enum Action {
    READ,
    WRITE,
    LOCK,
    /** Creates and deletes namespaces, force-releases locks, and changes cluster members, users and permissions. */
    ADMINISTER,
    /** Downloads a backup. Applies only to the cluster. */
    BACKUP;

    /**
     * Returns the action required to modify a resource's znode. Permission to acquire a lock allows writing to its
     * queue.
     */
    static Action requiredToWrite(Resource target) {
        return target.kind() == Resource.ResourceType.LOCK ? LOCK : WRITE;
    }

    /** Returns the name used in rules. */
    public String externalName() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** @throws IllegalArgumentException if the action is unknown; the message lists the valid ones */
    static Action parse(String word) {
        for (Action verb : values()) {
            if (verb.externalName().equals(word)) {
                return verb;
            }
        }
        throw new IllegalArgumentException(
                "the action must be read, write, lock, administer or backup, but is '" + word + "'");
    }
}
