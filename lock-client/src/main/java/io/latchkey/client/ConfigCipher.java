package io.latchkey.client;

/**
 * Decrypts values that start with {@code {cipher}}; see {@link ClientOptions.Builder#cipher}. {@link AesCipher} uses a
 * local key, and other implementations can use keys from a key management service. Implementations must be thread-safe.
 */
@FunctionalInterface
public interface ConfigCipher {
    /**
     * Returns the plaintext. Called on the client's event loop, so it must not block.
     *
     * @param encrypted the text after {@code {cipher}}
     * @throws IllegalArgumentException if decryption fails; the message is logged and reported to the servers
     */
    String decrypt(String encrypted);
}
