package io.latchkey.server.security.authz;

/**
 * An authorization decision.
 *
 * @param reason a human-readable reason: the granting rule and role, or the missing permission
 */
public record AccessDecision(boolean allowed, String reason) {}
