package io.latchkey.client;

import io.latchkey.protocol.DeliveryRemark;

/** Why an application does not use a published value. See {@link ConfigView#refuse(String, UnusedReason)}. */
public enum WhyUnused {
    /** The value is invalid; a different value must be published. */
    REFUSED,
    /** Another configuration source takes precedence. */
    OVERRIDDEN,
    /** The value takes effect after a restart. */
    RESTART;

    /**
     * Returns a reason of this kind. For example, {@code OVERRIDDEN.because("the command line")} has the text {@code
     * overridden by the command line}.
     */
    public UnusedReason because(String cause) {
        return new UnusedReason(this, DeliveryRemark.Kind.valueOf(name()).describe(cause));
    }
}
