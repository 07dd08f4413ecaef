package io.latchkey.protocol;

/** How an instance reports that it became unhealthy: as a rejection of its gray values, with a prefixed reason. */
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
}
