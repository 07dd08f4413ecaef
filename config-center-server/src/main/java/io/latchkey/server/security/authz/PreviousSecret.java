package io.latchkey.server.security.authz;

/**
 * A secret that a rotation has replaced. It is valid until it is removed from its {@link Token}.
 *
 * @param version see {@link Authentication#secretVersion}
 * @param untilMs when the leader removes it, in epoch milliseconds
 */
public record PreviousSecret(long version, String hash, long untilMs) {}
