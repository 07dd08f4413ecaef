package io.latchkey.server.security.authz;

import java.util.Locale;

/** What somebody does with a {@link Target}. None includes another. */
public enum Verb {
    READ,
    WRITE,
    LOCK,
    /**
     * Makes and deletes namespaces, takes locks away, changes the members of the ensemble, its users and their rights.
     */
    ADMINISTER;

    /** What it takes to change the node of a target: whoever may take a lock may write in its queue. */
    static Verb toWrite(Target target) {
        return target.kind() == Target.Kind.LOCK ? LOCK : WRITE;
    }

    /** As rules and people write it. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** @throws IllegalArgumentException if there is no such verb; the message tells which there are */
    static Verb parse(String word) {
        for (Verb verb : values()) {
            if (verb.word().equals(word)) {
                return verb;
            }
        }
        throw new IllegalArgumentException("the action must be read, write, lock or administer, but is '" + word + "'");
    }
}
