package io.latchkey.server;

import io.latchkey.server.backup.OfflineServerData;
import io.latchkey.server.membership.MemberReportedValuesFile;
import io.latchkey.server.setup.ServerConfig;
import io.latchkey.zab.codec.QuorumNode;
import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.storage.ServerIdentity;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.RestoreMarker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Rejects settings with which a server could form a quorum that is not one of its cluster. Until the first membership
 * change, the history does not contain the members, so the engine relies on the settings.
 */
record MembershipCheck(ServerConfig config, QuorumConfig configured) {
    /**
     * Blocks, and modifies nothing.
     *
     * @param peerCache the file in which earlier releases also listed the other members
     * @throws IOException with the difference and the remedy
     */
    void run(ServerIdentity stored, Path peerCache) throws IOException {
        if (stored.server() == 0) {
            if (config.peers() == null) {
                checkEarlierRelease(peerCache);
            }
            return;
        }
        Map<Integer, Integer> members = stored.weights();
        boolean unsafe = stored.reconfigured()
                ? config.peers() == null
                : !preservesQuorums(members, ServerIdentity.weightsOf(configured));
        // After a downgrade, the history can be ahead of the identity.
        if (members.size() > 1 && unsafe && !overridesSettings(readTree())) {
            throw rejection(
                    "server " + stored.server() + " of a cluster with the members " + members.keySet(),
                    ". If members were removed while this server was down, start it once with the previous list");
        }
    }

    /**
     * Returns whether members that form a quorum by the settings always form one by their recorded weights. Other
     * servers in the settings have no vote until they are added.
     */
    static boolean preservesQuorums(Map<Integer, Integer> recorded, Map<Integer, Integer> settings) {
        int gained = recorded.entrySet().stream()
                .mapToInt(member -> Math.max(0, settings.getOrDefault(member.getKey(), 0) - member.getValue()))
                .sum();
        return total(settings) / 2 - gained >= total(recorded) / 2;
    }

    private static int total(Map<Integer, Integer> weights) {
        return weights.values().stream().mapToInt(Integer::intValue).sum();
    }

    /** Covers an upgrade that also replaces the settings. */
    private void checkEarlierRelease(Path peerCache) throws IOException {
        Set<Integer> peers = MemberReportedValuesFile.servers(peerCache);
        if (peers.isEmpty()) {
            return;
        }
        DataTree tree = readTree();
        boolean replaced = tree.zxid() == Zxid.NONE
                || RestoreMarker.firstRequest(tree) != null
                || isOlderThanQuarantine(peerCache);
        if (!replaced && !overridesSettings(tree)) {
            throw rejection(
                    "a cluster that includes the servers " + peers,
                    ". If that cluster no longer exists, run 'rm " + peerCache + "'");
        }
    }

    /** A restore with {@code --replace} leaves the file of the previous cluster in place. */
    private boolean isOlderThanQuarantine(Path peerCache) throws IOException {
        long written = peerCache.toFile().lastModified();
        try (Stream<Path> entries = Files.list(config.dataDir())) {
            return entries.anyMatch(
                    entry -> entry.resolve("reason.txt").toFile().lastModified() > written);
        }
    }

    /** Returns whether the history stores members that this server can reach. */
    private boolean overridesSettings(DataTree tree) {
        QuorumConfig members = QuorumNode.of(tree);
        return members != null && (config.peers() != null || members.ids().size() == 1);
    }

    private DataTree readTree() throws IOException {
        OfflineServerData data = OfflineServerData.read(config.dataDir(), config.logDir());
        return data.replay(progress -> {});
    }

    private IOException rejection(String owner, String alternative) {
        return new IOException("the data in " + config.dataDir() + " belongs to " + owner + ", but "
                + (config.peers() == null
                        ? "the settings describe a standalone server"
                        : "peers.servers lists " + configured)
                + ". Nothing was changed. Restore this server's id and peers settings; 'latchkey members' changes the"
                + " membership. To start a separate cluster from this data, run 'latchkey backup FILE --data-dir "
                + config.dataDir() + "' and 'latchkey restore FILE --replace'" + alternative);
    }
}
