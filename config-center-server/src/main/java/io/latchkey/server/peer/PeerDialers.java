package io.latchkey.server.peer;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Maintains a dialer for each known server: initially those in the local configuration, and only the members once the
 * membership is known. A member's stored and configured addresses are tried in rotation, because a server that was down
 * for long may have outdated stored addresses. A non-member, such as a joining server, keeps dialing all configured
 * servers and the members that others introduce to it. Confined to the event loop of the links.
 */
final class PeerDialers {
    private final PeerConfig config;
    private final SortedMap<Integer, PeerDialer> dialers = new TreeMap<>();
    private Set<Integer> members;
    /** The members' addresses, where the cluster has stored them. */
    private Map<Integer, PeerAddress> addresses = Map.of();
    /** The member addresses that other servers introduced while this server was not a member. */
    private final Map<Integer, PeerAddress> introduced = new TreeMap<>();

    private SortedMap<Integer, List<PeerAddress>> known;
    private PeerDialer.@Nullable DialerContext context;

    PeerDialers(PeerConfig config) {
        this.config = config;
        this.members = config.ensemble().servers().keySet();
        this.known = known();
    }

    void start(PeerDialer.DialerContext context) {
        this.context = context;
        reconcile(peer -> false);
    }

    /**
     * Applies a membership change.
     *
     * @param members the member IDs, including this server if it is one
     * @param addresses the stored member addresses
     * @param linked tests whether a link to a server exists
     * @return the servers that have moved or are no longer members, with their former addresses
     */
    Map<Integer, PeerAddress> onMembershipChanged(
            Set<Integer> members, Map<Integer, PeerAddress> addresses, IntPredicate linked) {
        SortedMap<Integer, List<PeerAddress>> before = known;
        this.members = members;
        this.addresses = addresses;
        introduced.keySet().retainAll(members);
        known = known();
        reconcile(linked);
        Map<Integer, PeerAddress> gone = new TreeMap<>();
        before.forEach((peer, then) -> {
            if (!isAt(peer, then.get(0))) {
                gone.put(peer, then.get(0));
            }
        });
        return gone;
    }

    /**
     * Returns the members to introduce to a peer: the other members, if this server is a member and the peer is not.
     */
    Map<Integer, PeerAddress> membersToIntroduce(int peer) {
        Map<Integer, PeerAddress> others = new TreeMap<>();
        if (members.contains(config.self()) && !members.contains(peer)) {
            known.forEach((id, places) -> others.put(id, places.get(0)));
            others.keySet().retainAll(members);
        }
        return others;
    }

    /**
     * Handles the introduction of a member.
     *
     * @param linked tests whether a link to a server exists
     */
    void onIntroduction(int member, PeerAddress address, IntPredicate linked) {
        boolean valid = member >= 1 && member <= EnsembleConfig.SERVERS_MAX;
        if (valid && config.credentials().allows(address.host()) && !address.equals(introduced.put(member, address))) {
            known = known();
            reconcile(linked);
        }
    }

    boolean isAt(int peer, PeerAddress address) {
        List<PeerAddress> now = known.get(peer);
        return now != null && now.get(0).isCompatibleWith(address);
    }

    boolean isMember(int peer) {
        return members.contains(peer);
    }

    boolean knows(int peer) {
        return known.containsKey(peer);
    }

    boolean isInHandshake(int peer) {
        PeerDialer dialer = dialers.get(peer);
        return dialer != null && dialer.isInHandshake();
    }

    void linkUp(int peer) {
        PeerDialer dialer = dialers.get(peer);
        if (dialer != null) {
            dialer.linkUp();
        }
    }

    /** @param lasted see {@link PeerDialer#linkDown} */
    void linkDown(int peer, boolean lasted) {
        PeerDialer dialer = dialers.get(peer);
        if (dialer != null) {
            dialer.linkDown(lasted);
        }
    }

    void stop() {
        dialers.values().forEach(PeerDialer::stop);
    }

    private SortedMap<Integer, List<PeerAddress>> known() {
        SortedMap<Integer, List<PeerAddress>> result = new TreeMap<>();
        addresses.forEach((id, address) -> add(result, id, address));
        boolean outside = !members.contains(config.self());
        config.ensemble().servers().forEach((id, address) -> {
            if (outside || members.contains(id)) {
                add(result, id, address);
            }
        });
        introduced.forEach((id, address) -> add(result, id, address));
        result.remove(config.self());
        return result;
    }

    private static void add(Map<Integer, List<PeerAddress>> known, int id, PeerAddress address) {
        List<PeerAddress> addresses = known.computeIfAbsent(id, key -> new ArrayList<>());
        if (addresses.stream().noneMatch(address::isCompatibleWith)) {
            addresses.add(address);
        }
    }

    private void reconcile(IntPredicate linked) {
        PeerDialer.DialerContext context = this.context;
        if (context == null) {
            return;
        }
        dialers.entrySet().removeIf(entry -> {
            boolean outdated = !entry.getValue().addresses.equals(known.get(entry.getKey()));
            if (outdated) {
                entry.getValue().stop();
            }
            return outdated;
        });
        known.forEach((peer, addresses) -> {
            if (!dialers.containsKey(peer)) {
                PeerDialer dialer = new PeerDialer(context, config, peer, addresses);
                dialers.put(peer, dialer);
                if (linked.test(peer)) {
                    dialer.linkUp();
                } else {
                    dialer.start();
                }
            }
        });
    }
}
