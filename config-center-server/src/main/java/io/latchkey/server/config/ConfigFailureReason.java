package io.latchkey.server.config;

/** The reason for the rejection. */
public enum ConfigFailureReason {
    /** The caller lacks a permission. */
    NOT_ALLOWED,
    NO_NAMESPACE,
    NAMESPACE_EXISTS,
    NAMESPACE_NOT_EMPTY,
    NO_KEY,
    NO_SUCH_VERSION,
    VERSION_HAS_NO_VALUE,
    CONDITION_FAILED,
    PARENT_IS_EPHEMERAL,
    TOO_CONTENDED,
    NOT_ACCEPTED,
    /** The values are too many or too large for one transaction. */
    TOO_LARGE,
    /** Keys were modified concurrently; see {@link ConfigWriteException#conflicts}. */
    CHANGED_SINCE,
    /** The requested state predates the retained history. */
    HISTORY_GONE,
    /** The namespace accepts only reviewed drafts. */
    REVIEW_NEEDED,
    /** The namespace accepts only rollouts that are as careful as its plan. */
    ROLLOUT_NEEDED,
    /** An instance has rejected the gray values that the request would publish. */
    CANARY_REFUSED,
    /** Values do not match their declared format. */
    MALFORMED
}
