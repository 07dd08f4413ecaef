package io.latchkey.server.api.memory;

import io.latchkey.server.api.Message;
import java.util.List;

/** What uses the memory of one server. The lists contain the largest entries that the caller may see, largest first. */
@Message(response = "getMemory")
public record MemoryUsage(
        int serverId,
        long heapBytes,
        long dataBytes,
        long dataBytesMax,
        long namespaceBytes,
        long sessionScopedBytes,
        List<Namespace> namespaces,
        List<Znode> znodes,
        List<Scope> scopes,
        List<Account> accounts) {

    public record Namespace(
            String namespace,
            long bytes,
            int percentOfLimit,
            long currentBytes,
            long oldVersionBytes,
            long deletedBytes,
            long draftBytes,
            long grayBytes) {}

    /** A top-level znode with its descendants, excluding namespaces. */
    public record Znode(String path, long bytes) {}

    public record Scope(String path, long bytes, long minHoldBytes) {}

    public record Account(String account, String purpose, long bytes, long bytesMax, long rejections) {}
}
