package io.latchkey.server.api.cluster;

import io.latchkey.server.api.Message;
import java.util.List;

@Message(response = "listOtherClusters")
public record OtherClusterList(List<Cluster> clusters) {
    public record Cluster(String name, String address) {}
}
