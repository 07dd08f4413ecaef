package io.latchkey.server.monitoring;

/** A presence entry and its server. */
public record LocatedPresence(int server, PresenceEntry present) {}
