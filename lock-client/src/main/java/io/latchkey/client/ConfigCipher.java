package io.latchkey.client;

/**
 * Decrypts values that start with {@code {cipher}}; see {@link ClientOptions.Builder#cipher}. {@link AesCipher} uses a
 * local key, and other implementations can use keys from a key management service. Implementations must be thread-safe.
 */
@FunctionalInterface
public interface ConfigCipher {
    /** Leaves values encrypted, for an application that decrypts them itself or does not use them. */
    ConfigCipher PASSTHROUGH = encrypted -> AesCipher.PREFIX + encrypted;

    /** Rejects every encrypted value. This is what a client without a cipher does. */
    ConfigCipher NO_KEY = _ -> {
        throw new IllegalArgumentException(
                "no encryption key is configured; configure one, or enable cipher passthrough to receive the ciphertext");
    };

    /**
     * Returns the plaintext. Called on the client's event loop, so it must not block.
     *
     * @param encrypted the text after {@code {cipher}}
     * @throws IllegalArgumentException if decryption fails; the message is logged and reported to the servers
     */
    String decrypt(String encrypted);
}
