package io.latchkey.server.api.cluster;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The cluster as one server sees it.
 *
 * @param leader -1 if there is none
 * @param attention the messages of the warnings
 */
@Message(response = "getCluster")
public record ClusterInfo(
        boolean serving,
        int serverId,
        ServerRole role,
        int leader,
        long epoch,
        String lastZxid,
        String committedZxid,
        String lastSnapshotZxid,
        long journalBytes,
        long diskFreeBytes,
        boolean readOnly,
        boolean diskHangs,
        long pending,
        long divergences,
        @JsonField(writeNull = true) @Nullable String lastDivergence,
        List<String> attention,
        List<Warning> warnings,
        int sessions,
        long nodes,
        long dataBytes,
        Capacity room,
        int featureLevel,
        int supportedFeatureLevel,
        int membersVersion,
        List<ServerInfo> servers) {
    public static final String QUORUM_LOST = "quorum-lost";

    public record Warning(String kind, String message) {}

    /** The usage and limits of the responding server. */
    public record Capacity(
            long heapBytes,
            long dataBytes,
            long dataBytesMax,
            long clients,
            long clientsMax,
            long httpConnections,
            long httpConnectionsMax,
            long httpWaiting,
            long httpWaitingMax,
            long watchBytes,
            long watchBytesMax,
            Map<String, Long> shares) {}

    public boolean isQuorumLost() {
        return warnings.stream().anyMatch(warning -> warning.kind().equals(QUORUM_LOST));
    }
}
