package io.latchkey.zab.core;

/** A vote for a server, ordered by the recency of its history. The higher id breaks ties. */
public record Vote(long currentEpoch, long lastZxid, int server) implements Comparable<Vote> {
    /** The vote of a server that cannot lead and knows no other candidate. */
    static final Vote NO_CANDIDATE = new Vote(0, Zxid.NONE, 0);

    @Override
    public int compareTo(Vote other) {
        int order = Long.compare(currentEpoch, other.currentEpoch);
        if (order == 0) {
            order = Long.compare(lastZxid, other.lastZxid);
        }
        return order != 0 ? order : Integer.compare(server, other.server);
    }
}
