package io.latchkey.cli.support;

import io.latchkey.client.ClientOptions;
import io.latchkey.protocol.AccessToken;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/**
 * The credentials that a command sends.
 *
 * @param user the user name, or null if the secret is a token
 * @param secret the password or token
 */
public record ClientCredentials(@Nullable String user, String secret) {
    public static ClientCredentials token(String text) {
        return new ClientCredentials(null, text);
    }

    /** Returns whether both are secrets of one access token, or neither is an access token. */
    public boolean hasSameTokenId(ClientCredentials other) {
        return tokenId().equals(other.tokenId());
    }

    private String tokenId() {
        AccessToken token = AccessToken.parse(secret);
        return token == null ? "" : token.id();
    }

    /** Returns the value of the {@code Authorization} header. */
    public String header() {
        return user == null
                ? "Bearer " + secret
                : "Basic " + Base64.getEncoder().encodeToString((user + ":" + secret).getBytes(StandardCharsets.UTF_8));
    }

    /** @throws IllegalArgumentException if the secret is malformed */
    public void addTo(ClientOptions.Builder options) {
        if (user == null) {
            options.token(secret);
        } else {
            options.credentials(user, secret);
        }
    }

    /** Omits the secret. */
    @Override
    public String toString() {
        return user == null ? "a token" : user;
    }
}
