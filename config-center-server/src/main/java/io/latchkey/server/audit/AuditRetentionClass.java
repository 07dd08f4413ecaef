package io.latchkey.server.audit;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Which records of the audit trail push each other out. Somebody can fill only kinds that he has the rights for:
 * however much an editor changes, what administrators did stays.
 */
public enum AuditRetentionClass {
    /** What takes the right to administer the servers, and the tokens and sign-ins of those who have it. */
    ADMINISTRATION("administration", 10_000),
    /** What takes the right to administer a namespace, or locks. */
    NAMESPACES("namespaces", 5_000),
    /** Keys, approvals and gray releases. */
    CHANGES("changes", 5_000),
    /** Tokens and sign-ins of all others. */
    SIGN_INS("sign-ins", 2_000),
    /** What was read in namespaces that are marked for it. */
    READS("reads", 5_000);

    private final String word;
    private final int kept;

    AuditRetentionClass(String word, int kept) {
        this.word = word;
        this.kept = kept;
    }

    /** As settings and records name it. */
    public String word() {
        return word;
    }

    public static @Nullable AuditRetentionClass of(String word) {
        return Arrays.stream(values())
                .filter(kind -> kind.word.equals(word))
                .findFirst()
                .orElse(null);
    }

    /** @param administers whether somebody may administer the servers */
    static AuditRetentionClass of(AuditRecord record, Predicate<String> administers) {
        String target = record.target();
        if (record.action().equals("read")) {
            return READS;
        } else if (target.equals("session") || target.startsWith("token ") || target.equals("user " + record.who())) {
            return administers.test(record.who()) ? ADMINISTRATION : SIGN_INS;
        } else if (record.action().equals("override review")
                || target.startsWith("settings ")
                || target.equals("lock")) {
            return NAMESPACES;
        } else if (target.startsWith("config:")) {
            // a namespace is made with its first key
            return target.contains("/") || record.action().equals("make") ? CHANGES : NAMESPACES;
        }
        return record.configuration() == null ? ADMINISTRATION : CHANGES;
    }

    /** How many of each are kept beside the newest of all kinds, if nothing else is set. */
    public static Map<AuditRetentionClass, Integer> usualLimits() {
        Map<AuditRetentionClass, Integer> limits = new EnumMap<>(AuditRetentionClass.class);
        for (AuditRetentionClass kind : values()) {
            limits.put(kind, kind.kept);
        }
        return limits;
    }

    /** All of them, as settings name them. */
    public static String allWords() {
        return Arrays.stream(values()).map(AuditRetentionClass::word).collect(Collectors.joining(", "));
    }
}
