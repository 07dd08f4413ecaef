package io.latchkey.server.monitoring;

/**
 * A presence entry.
 *
 * @param where a client's address and port, or the item being edited
 * @param editor the authenticated identity, or empty; for a lease, the time of its renewal in epoch milliseconds
 */
public record PresenceEntry(String where, String editor) {}
