package io.latchkey.server.audit;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The retention class of an audit record. Records evict only records of the same class, and a user can fill only the
 * classes that their permissions allow, so an editor's changes never evict an administrator's.
 */
public enum AuditRetentionClass {
    /**
     * Actions that require permission to administer the servers, and the tokens and sign-ins of those administrators.
     */
    ADMINISTRATION("administration", 10_000),
    /** Actions that require permission to administer a namespace or locks. */
    NAMESPACES("namespaces", 5_000),
    /** Keys, approvals and gray releases. */
    CHANGES("changes", 5_000),
    /** The tokens and sign-ins of all other users. */
    SIGN_INS("sign-ins", 2_000),
    /** Reads in namespaces that have read auditing enabled. */
    READS("reads", 5_000),
    /** Writes that were denied, which require no permission at all. */
    DENIALS("denials", 2_000);

    private final String externalName;
    private final int defaultLimit;

    AuditRetentionClass(String externalName, int defaultLimit) {
        this.externalName = externalName;
        this.defaultLimit = defaultLimit;
    }

    /** Returns the name used in settings and records. */
    public String externalName() {
        return externalName;
    }

    public static @Nullable AuditRetentionClass of(String externalName) {
        return Arrays.stream(values())
                .filter(kind -> kind.externalName.equals(externalName))
                .findFirst()
                .orElse(null);
    }

    /** @param administers tests whether an identity may administer the servers */
    static AuditRetentionClass of(AuditRecord record, Predicate<String> administers) {
        String target = record.target();
        if (record.action().equals("read")) {
            return READS;
        } else if (DeniedWriteAuditor.isDenial(record)) {
            return DENIALS;
        } else if (target.equals("session")
                || target.startsWith("token ")
                || target.equals("user " + record.principal())) {
            return administers.test(record.principal()) ? ADMINISTRATION : SIGN_INS;
        } else if (record.action().equals("override review")
                || target.startsWith("settings ")
                || target.equals("lock")) {
            return NAMESPACES;
        } else if (target.startsWith("config:")) {
            // A namespace is created implicitly with its first key.
            return target.contains("/") || record.action().equals("make") ? CHANGES : NAMESPACES;
        }
        return record.configuration() == null ? ADMINISTRATION : CHANGES;
    }

    /** Returns the default number of records retained per class, in addition to the newest records of all classes. */
    public static Map<AuditRetentionClass, Integer> defaultLimits() {
        Map<AuditRetentionClass, Integer> limits = new EnumMap<>(AuditRetentionClass.class);
        for (AuditRetentionClass kind : values()) {
            limits.put(kind, kind.defaultLimit);
        }
        return limits;
    }

    /** Returns the names of all classes, as used in settings. */
    public static String allNames() {
        return Arrays.stream(values()).map(AuditRetentionClass::externalName).collect(Collectors.joining(", "));
    }
}
