package io.latchkey.server.membership;

import io.latchkey.server.peer.MemberAddress;
import io.latchkey.server.peer.PeerAddress;
import io.latchkey.zab.core.Member;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A cluster member as written in configuration: {@code host:port}, optionally followed by the space-separated {@code
 * observer}, {@code weight=N} and {@code clients=[host:]port}. ZooKeeper's syntax is also accepted.
 *
 * @param weight the voting weight; observers have none
 */
public record MemberSpec(MemberAddress address, boolean observer, int weight) {
    /** Describes the syntax, following the words "must be". */
    public static final String FORM = "host:port[ observer][ weight=N][ clients=[host:]port]";

    private static final String ZOOKEEPER_FORM =
            "must be host:peerPort:electionPort[:participant|:observer][;[address:]clientPort]";
    private static final String OBSERVER = "observer";
    private static final Pattern WEIGHT = Pattern.compile("weight=(\\d{1,4})");
    private static final Pattern CLIENTS = Pattern.compile("clients=(\\S+)");

    public MemberSpec {
        if (observer && weight != 0) {
            throw new IllegalArgumentException("an observer does not vote and must not have a weight");
        }
        if (weight < 0 || weight > Member.WEIGHT_MAX) {
            throw new IllegalArgumentException(
                    "weight must be between 0 and " + Member.WEIGHT_MAX + ", but is " + weight);
        }
    }

    /** @throws IllegalArgumentException with a message that describes the syntax */
    public static MemberSpec parse(String text) {
        String[] words = text.strip().split("\\s+");
        MemberAddress address = MemberAddress.parse(words[0]);
        boolean observer = false;
        int weight = -1;
        for (String word : List.of(words).subList(1, words.length)) {
            Matcher weighed = WEIGHT.matcher(word);
            Matcher clients = CLIENTS.matcher(word);
            if (word.equals(OBSERVER)) {
                observer = true;
            } else if (weighed.matches()) {
                weight = Integer.parseInt(weighed.group(1));
            } else if (clients.matches()) {
                address = new MemberAddress(address.peers(), address.electionPort(), clients.group(1));
            } else {
                throw new IllegalArgumentException(
                        "unexpected \"" + word + "\": a server entry must have the form " + FORM);
            }
        }
        return new MemberSpec(address, observer, weight >= 0 ? weight : observer ? 0 : 1);
    }

    /**
     * @param text the value of {@code server.N} in ZooKeeper's configuration
     * @throws IllegalArgumentException with a message that describes the syntax
     */
    public static MemberSpec ofZooKeeper(String text) {
        if (text.indexOf('|') >= 0) {
            throw new IllegalArgumentException("multiple addresses per server are not supported; specify one");
        }
        int semicolon = text.indexOf(';');
        String peers = semicolon < 0 ? text : text.substring(0, semicolon);
        List<String> fields = MemberAddress.fields(peers);
        if (fields.size() < 3 || fields.size() > 4) {
            throw new IllegalArgumentException(ZOOKEEPER_FORM);
        }
        String role = fields.size() == 4 ? fields.get(3).toLowerCase(Locale.ROOT) : "participant";
        boolean observer = role.equals(OBSERVER);
        if (!observer && !role.equals("participant")) {
            throw new IllegalArgumentException(ZOOKEEPER_FORM);
        }
        String withoutRole = fields.size() == 4 ? peers.substring(0, peers.lastIndexOf(':')) : peers;
        MemberAddress address = MemberAddress.parse(withoutRole + (semicolon < 0 ? "" : text.substring(semicolon)));
        return new MemberSpec(address, observer, observer ? 0 : 1);
    }

    /** Returns a copy with a different weight. */
    public MemberSpec withWeight(int newWeight) {
        return new MemberSpec(address, observer, newWeight);
    }

    /** Converts to the engine's representation, with the initial disk label. */
    public Member toMember(int id) {
        return new Member(
                id, observer ? Member.MemberType.OBSERVER : Member.MemberType.VOTER, weight, 0, address.toString());
    }

    /** Converts from the engine's representation. */
    public static MemberSpec of(Member member) {
        return new MemberSpec(MemberAddress.parse(member.address()), !member.isVoter(), member.weight());
    }

    public PeerAddress peers() {
        return address.peers();
    }

    /** Returns the syntax that {@link #parse} reads. */
    @Override
    public String toString() {
        return address.peers() + ":" + address.electionPort() + (observer ? " " + OBSERVER : "")
                + (weight == (observer ? 0 : 1) ? "" : " weight=" + weight)
                + (address.clients().isEmpty() ? "" : " clients=" + address.clients());
    }
}
