package io.latchkey.protocol;

import org.jspecify.annotations.Nullable;

/** How an instance reports that it became unhealthy: as a rejection of its gray values, with a prefixed reason. Only this class decodes the prefixes. */
public final class HealthReport {
    /** The prefix of the reason.  */
    public static final String UNHEALTHY = "unhealthy: ";

    /** Follows {@link #UNHEALTHY} if the process is terminating because of a failure. */
    public static final String CRASHED = "crashed: ";

    /**
     * Starts the text of a {@link DeliveryRemark.Kind#UNCONFIRMED} remark if the instance was already out of service before
     * it received the gray values. It is then no evidence for or against them.
     */
    public static final String NOT_READY = "not ready: ";

    private HealthReport() {}

    public static boolean isUnhealthy(DeliveryRemark remark) {
        return remark.kind() == DeliveryRemark.Kind.REFUSED && remark.reason().startsWith(UNHEALTHY);
    }

    public static boolean isNotReady(DeliveryRemark remark) {
        return remark.kind() == DeliveryRemark.Kind.UNCONFIRMED
                && remark.reason().startsWith(NOT_READY);
    }

    /** Returns the cause of the crash that the remark reports, or null if it reports none. */
    public static @Nullable String crash(DeliveryRemark remark) {
        return isUnhealthy(remark) && remark.reason().startsWith(CRASHED, UNHEALTHY.length())
                ? remark.reason().substring(UNHEALTHY.length() + CRASHED.length())
                : null;
    }
}
