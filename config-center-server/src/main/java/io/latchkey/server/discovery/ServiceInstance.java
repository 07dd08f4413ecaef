package io.latchkey.server.discovery;

import java.util.SortedMap;

/**
 * One registration.
 *
 * @param address {@code host:port}, preceded by the protocol for Dubbo; empty if the registration has none
 * @param session the owning session, or 0 if the registration is persistent
 * @param sinceMs the creation time on the leader's clock, in epoch milliseconds
 */
public record ServiceInstance(String address, SortedMap<String, String> metadata, long session, long sinceMs) {}
