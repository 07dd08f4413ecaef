package io.latchkey.server.config;

import io.latchkey.server.config.format.ValidationIssue;
import java.util.List;
import java.util.function.Predicate;

/** Thrown when a configuration change is rejected. The message gives the reason and the fix. */
public final class ConfigWriteException extends RuntimeException {
    private static final long serialVersionUID = 1;
    /** The maximum number of keys listed in the message. */
    private static final int KEYS_IN_MESSAGE_MAX = 5;

    private final ConfigFailureReason reason;
    private final transient KeyedMessage message;
    private final int currentVersion;
    private final transient List<KeyConflict> conflicts;
    private final transient List<ValidationIssue> findings;
    private final transient Predicate<String> visible;

    /** @param message must not mention a key, unless the caller supplied it */
    public ConfigWriteException(ConfigFailureReason reason, String message) {
        this(reason, KeyedMessage.of(message));
    }

    public ConfigWriteException(ConfigFailureReason reason, KeyedMessage message) {
        this(reason, message, 0, List.of(), List.of(), key -> false);
    }

    public ConfigWriteException(ConfigFailureReason reason, KeyedMessage message, int currentVersion) {
        this(reason, message, currentVersion, List.of(), List.of(), key -> false);
    }

    private ConfigWriteException(
            ConfigFailureReason reason,
            KeyedMessage message,
            int currentVersion,
            List<KeyConflict> conflicts,
            List<ValidationIssue> findings,
            Predicate<String> visible) {
        super(message.render(key -> true), null, false, false);
        this.reason = reason;
        this.message = message;
        this.currentVersion = currentVersion;
        this.conflicts = List.copyOf(conflicts);
        this.findings = List.copyOf(findings);
        this.visible = visible;
    }

    /** @param what the advice that ends the message */
    public static ConfigWriteException changedSince(List<KeyConflict> conflicts, String what) {
        List<KeyedMessage.Mention> names = conflicts.stream()
                .map(conflict -> new KeyedMessage.Mention(
                        conflict.key(),
                        "'" + conflict.key() + "' ("
                                + (conflict.version() == 0 ? "does not exist" : "now version " + conflict.version())
                                + ")"))
                .toList();
        KeyedMessage message = KeyedMessage.of("concurrent update of ")
                .keys(names, KEYS_IN_MESSAGE_MAX)
                .text("; nothing was changed. " + what);
        return new ConfigWriteException(
                ConfigFailureReason.CHANGED_SINCE, message, 0, conflicts, List.of(), key -> false);
    }

    /** @param stored whether the values belong to a gray release or rollout, so that the caller cannot correct them */
    public static ConfigWriteException malformed(List<ValidationIssue> findings, boolean stored) {
        List<KeyedMessage.Mention> sentences = findings.stream()
                .map(finding -> new KeyedMessage.Mention(finding.key(), finding.describe()))
                .toList();
        KeyedMessage message = KeyedMessage.EMPTY
                .list(sentences, "; ", KEYS_IN_MESSAGE_MAX, "a value that you cannot read does not match its format")
                .text("; nothing was changed. "
                        + (stored
                                ? "The values no longer match the formats of the namespace; abort the change and submit valid values, or change the formats"
                                : "Correct the value, or skip validation with --force (HTTP: Latchkey-Check: warn)"));
        return new ConfigWriteException(ConfigFailureReason.MALFORMED, message, 0, List.of(), findings, key -> false);
    }

    /**
     * Returns a copy whose detail, conflicts and findings include the given keys. By default they include none. Only
     * {@link #getMessage} is always complete, and must not be sent to a client.
     */
    public ConfigWriteException revealing(Predicate<String> keys) {
        return new ConfigWriteException(reason, message, currentVersion, conflicts, findings, keys);
    }

    public KeyedMessage keyedMessage() {
        return message;
    }

    public ConfigFailureReason reason() {
        return reason;
    }

    /** Returns the message. */
    public String detail() {
        return message.render(visible);
    }

    /** For {@link ConfigFailureReason#CONDITION_FAILED}, returns the key's current version, or 0 if it does not exist. */
    public int currentVersion() {
        return currentVersion;
    }

    /** Returns the conflicts for {@link ConfigFailureReason#CHANGED_SINCE}. */
    public List<KeyConflict> conflicts() {
        return conflicts.stream().filter(each -> visible.test(each.key())).toList();
    }

    /** Returns the issues for {@link ConfigFailureReason#MALFORMED}. */
    public List<ValidationIssue> findings() {
        return findings.stream().filter(each -> visible.test(each.key())).toList();
    }
}
