package io.latchkey.server.api.locks;

/**
 * A past forced release.
 *
 * @param held false if the entry was waiting
 * @param from the IP address of the request
 */
public record ForcedReleaseRecord(
        String path,
        String name,
        String entry,
        String token,
        String session,
        String owner,
        boolean held,
        String author,
        String from,
        String reason,
        String zxid,
        long timeMs) {}
