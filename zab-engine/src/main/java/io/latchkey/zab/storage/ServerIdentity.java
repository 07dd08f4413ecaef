package io.latchkey.zab.storage;

import io.latchkey.zab.core.QuorumConfig;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The server and the cluster that a data directory belongs to.
 *
 * @param server the ID under which the directory last served, or 0 if that is not recorded
 * @param cluster the cluster's random ID, or 0 if none is assigned yet
 * @param weights the vote weight of each member, which is 0 for an observer
 * @param reconfigured whether the history stores the members, so that the settings cannot change them
 */
public record ServerIdentity(int server, long cluster, Map<Integer, Integer> weights, boolean reconfigured) {
    /** The identity of a directory that is empty, was just restored, or comes from an earlier release. */
    public static final ServerIdentity NONE = new ServerIdentity(0, 0, Map.of(), false);

    public ServerIdentity {
        weights = Collections.unmodifiableMap(new TreeMap<>(weights));
    }

    /** Returns the {@link #weights} of a configuration. */
    public static Map<Integer, Integer> weightsOf(QuorumConfig config) {
        Map<Integer, Integer> weights = new TreeMap<>();
        config.members().forEach(member -> weights.put(member.id(), member.isVoter() ? member.weight() : 0));
        return weights;
    }
}
