package io.latchkey.server.config.effect;

import java.util.List;

/**
 * A rollout or schedule that a write has ended, or has made obsolete so that the leader ends it.
 *
 * @param state the external name of its final state
 * @param keys all of its keys
 */
public record EndedRollout(String namespace, int number, String state, List<String> keys) {}
