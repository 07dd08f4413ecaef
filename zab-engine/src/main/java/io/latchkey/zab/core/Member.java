package io.latchkey.zab.core;

/**
 * A cluster member as listed in the configuration.
 *
 * @param id 1 to {@link #ID_MAX}
 * @param weight the voting weight, 0 to {@link #WEIGHT_MAX}; ignored for observers
 * @param disk the label of the disk that owns the vote, 0 for an initial voter. A server that loses its disk returns
 *     with a different label, which voids its earlier promises and acks
 * @param address the peer address, or empty if it is known by other means; opaque to the core
 */
public record Member(int id, MemberType kind, int weight, long disk, String address) {
    public static final int ID_MAX = 254;
    public static final int WEIGHT_MAX = 1_000;

    /** Whether a member votes. */
    public enum MemberType {
        VOTER,
        /** A non-voting member that receives only committed proposals. */
        OBSERVER
    }

    public Member {
        if (id < 1 || id > ID_MAX) {
            throw new IllegalArgumentException("server ID must be between 1 and " + ID_MAX + ", but is " + id);
        }
        if (weight < 0 || weight > WEIGHT_MAX) {
            throw new IllegalArgumentException(
                    "the weight of server " + id + " must be between 0 and " + WEIGHT_MAX + ", but is " + weight);
        }
    }

    /** Creates an initial voter with weight 1. */
    public static Member voter(int id, String address) {
        return new Member(id, MemberType.VOTER, 1, 0, address);
    }

    public static Member observer(int id, String address) {
        return new Member(id, MemberType.OBSERVER, 0, 0, address);
    }

    public boolean isVoter() {
        return kind == MemberType.VOTER;
    }

    public Member withDisk(long label) {
        return label == disk ? this : new Member(id, kind, weight, label, address);
    }
}
