package io.latchkey.testing.faults.history;

/** A change of the role that a server reports. Roles are polled, so they are approximate and no check uses them. */
public record RoleChange(int server, long time, Role role) implements Entry {
    public enum Role {
        LEADER,
        FOLLOWER,
        /** The server responds, but does not serve clients. */
        NO_QUORUM,
        /** The server is down, starting or paused. */
        UNREACHABLE
    }
}
