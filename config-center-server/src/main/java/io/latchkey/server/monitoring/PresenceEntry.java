package io.latchkey.server.monitoring;

/**
 * A presence entry.
 *
 * @param where a client's address and port, or the item being edited
 * @param editor the authenticated identity, or empty
 */
public record PresenceEntry(String where, String editor) {}
