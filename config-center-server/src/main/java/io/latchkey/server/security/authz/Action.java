package io.latchkey.server.security.authz;

import java.util.Locale;

/** What somebody does with a {@link Resource}. None includes another. */
public enum Action {
    READ,
    WRITE,
    LOCK,
    /**
     * Makes and deletes namespaces, takes locks away, changes the members of the ensemble, its users and their rights.
     */
    ADMINISTER;

    /** What it takes to change the node of a target: whoever may take a lock may write in its queue. */
    static Action toWrite(Resource target) {
        return target.kind() == Resource.Kind.LOCK ? LOCK : WRITE;
    }

    /** As rules and people write it. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** @throws IllegalArgumentException if there is no such verb; the message tells which there are */
    static Action parse(String word) {
        for (Action verb : values()) {
            if (verb.word().equals(word)) {
                return verb;
            }
        }
        throw new IllegalArgumentException("the action must be read, write, lock or administer, but is '" + word + "'");
    }
}
