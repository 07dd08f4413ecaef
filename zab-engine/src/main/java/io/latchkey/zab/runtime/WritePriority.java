package io.latchkey.zab.runtime;

/** How far above the data limit a request is accepted, in ascending order. */
public enum WritePriority {
    DATA(110),
    /** Small writes that replace harmful data. They can be repeated at will, so they need an allowance. */
    CORRECTION(120),
    /** What frees memory or stops something, but is recorded: deletions, aborts, sign-ins. It needs no allowance. */
    CLEANUP(120),
    /** Sessions, small ephemeral znodes and their containers. */
    LOCK(125);

    /** In percent of the limit. */
    public final int ceiling;

    WritePriority(int ceiling) {
        this.ceiling = ceiling;
    }

    public WritePriority min(WritePriority other) {
        return compareTo(other) <= 0 ? this : other;
    }
}
