package io.latchkey.server.http.support;

/** A kind of access token whose secret is derived from its ID, for protocols that cannot be verified with a hash. */
public interface DerivedToken {
    String APOLLO = "apollo";

    /** Returns the name that is stored instead of the hash. No text has that hash, so the token has no other use. */
    String kind();

    /** @throws ProblemException if this server cannot create such a token */
    void requireAvailable(boolean personal);

    /** Returns a token's secret, which is stable and identical on all servers. */
    String secret(String tokenId, long secretVersion);
}
