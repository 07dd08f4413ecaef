package io.latchkey.zab.runtime;

/**
 * Which part of the reserve above the data limit a request may use, in ascending order. Each priority has a higher
 * ceiling than the previous one, so a flood of one kind of request never blocks a more important kind.
 */
public enum WritePriority {
    DATA(100, 0),
    /** Ordinary writes of the applications that have not caused the shortage. */
    BYSTANDER_DATA(103, 0),
    /** Small sequential ephemerals, which other libraries use for locks and elections. */
    RECIPE_ENTRY(105, 1),
    /** Empty containers, which other libraries create before a lock entry. */
    LOCK_PARENT(107, 2),
    /** Small writes that replace harmful data. They can be repeated at will. */
    CORRECTION(108, 1),
    /** Operations that an operator needs to free memory: signing in and changing retention settings. */
    ADMINISTRATION(109, 2),
    /** A deletion can grow the tree, because write rules record it. */
    DELETION(118, 1),
    /** Writes that stop something in progress, and whose number is therefore bounded. */
    WITHDRAWAL(121, 2),
    /** Sessions and lock entries. */
    LOCK(125, 8);

    /** In percent of the limit. */
    public final int ceiling;

    /**
     * In percent of the limit: what is guaranteed even above the ceiling. The data can be far above the limit after a
     * server was restarted with a smaller heap.
     */
    public final int guaranteed;

    WritePriority(int ceiling, int guaranteed) {
        this.ceiling = ceiling;
        this.guaranteed = guaranteed;
    }

    public boolean isSessionScoped() {
        return this == RECIPE_ENTRY || this == LOCK_PARENT || this == LOCK;
    }

    public WritePriority min(WritePriority other) {
        return compareTo(other) <= 0 ? this : other;
    }
}
