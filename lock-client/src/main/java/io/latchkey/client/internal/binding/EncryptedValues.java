package io.latchkey.client.internal.binding;

import io.latchkey.client.AesCipher;
import io.latchkey.client.ConfigCipher;

/** Handles values that start with {@code {cipher}}. */
public final class EncryptedValues {
    private EncryptedValues() {}

    public static boolean isEncrypted(String text) {
        return text.startsWith(AesCipher.PREFIX);
    }

    /** @throws ValueConversionException if decryption fails */
    public static String decrypt(String text, ConfigCipher cipher) throws ValueConversionException {
        try {
            return cipher.decrypt(text.substring(AesCipher.PREFIX.length()));
        } catch (IllegalArgumentException e) {
            throw new ValueConversionException("", "cannot be decrypted: " + e.getMessage());
        } catch (RuntimeException e) {
            throw new ValueConversionException(
                    "", "cannot be decrypted: " + e.getClass().getName());
        }
    }
}
