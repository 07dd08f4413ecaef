package io.latchkey.client;

import java.util.Optional;

/** Receives the leader of an election. An observer does not have to be a candidate. */
@FunctionalInterface
public interface LeaderObserver {
    /**
     * Invoked with the initial leader, and whenever the leader or its proclaimed value changes. Changes may be
     * coalesced while this method runs.
     *
     * @param leader the current leader, or empty if there is none
     */
    void onLeader(Optional<LeaderInfo> leader);
}
