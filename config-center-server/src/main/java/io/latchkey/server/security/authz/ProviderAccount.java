package io.latchkey.server.security.authz;

/**
 * An account at the identity provider. A name can be reassigned, but a subject cannot.
 *
 * @param issuer the provider's URL
 * @param subject the provider's stable identifier for the person
 */
public record ProviderAccount(String issuer, String subject) {}
