package io.latchkey.server.api.rollout;

/**
 * How a rollout treats one application.
 *
 * @param required whether each step waits for its evidence
 * @param role a label for these two facts
 * @param blocking whether resuming the paused rollout excuses it
 */
public record ApplicationCoverage(
        String application, boolean required, OnCrash onCrash, String role, boolean blocking) {}
