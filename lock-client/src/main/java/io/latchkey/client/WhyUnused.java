package io.latchkey.client;

/**
 * Why an application does not use a published value. Servers derive it from the prefix of the reason passed to {@link
 * ConfigView#refuse}.
 */
public enum WhyUnused {
    /** The value is invalid; a different value must be published. */
    REFUSED("", ""),
    /** Another configuration source takes precedence. */
    OVERRIDDEN("overridden by ", ""),
    /** The value takes effect after a restart. */
    RESTART("needs a restart", ": ");

    private final String beginning;
    private final String joint;

    WhyUnused(String beginning, String joint) {
        this.beginning = beginning;
        this.joint = joint;
    }

    /** Returns the reason to pass to {@link ConfigView#refuse}, for example {@code overridden by the command line}. */
    public String because(String reason) {
        return beginning + joint + reason;
    }

    /** Classifies a reason. A reason without a known prefix is {@link #REFUSED}. */
    public static WhyUnused of(String reason) {
        if (reason.startsWith(OVERRIDDEN.beginning)) {
            return OVERRIDDEN;
        }
        return reason.startsWith(RESTART.beginning) ? RESTART : REFUSED;
    }
}
