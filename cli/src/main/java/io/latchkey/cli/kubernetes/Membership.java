package io.latchkey.cli.kubernetes;

import io.latchkey.server.api.cluster.MemberList;
import io.latchkey.server.api.cluster.ServerInfo;
import io.latchkey.server.api.cluster.ServerRole;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The cluster as one server reports it.
 *
 * @param version 0 while the members come from {@code peers.servers}
 * @param healthy the servers that are up to date and can write, including those that are not members yet
 * @param leader the leader's ID, or 0 if there is none
 */
record Membership(int version, boolean changing, SortedSet<Integer> members, Set<Integer> healthy, int leader) {
    static Membership of(MemberList response) {
        SortedSet<Integer> members = new TreeSet<>();
        Set<Integer> healthy = new TreeSet<>();
        int leader = 0;
        for (ServerInfo server : response.members()) {
            int id = server.serverId();
            if (server.isMember()) {
                members.add(id);
            }
            if (server.state() == ServerInfo.State.UP) {
                if (!server.isDiskStalled()) {
                    healthy.add(id);
                }
                if (server.role() == ServerRole.LEADING) {
                    leader = id;
                }
            }
        }
        return new Membership(response.version(), response.changing(), members, healthy, leader);
    }

    /** Returns whether the cluster stores its members, so that a change of {@code peers.servers} cannot affect them. */
    boolean isStored() {
        return version > 0;
    }
}
