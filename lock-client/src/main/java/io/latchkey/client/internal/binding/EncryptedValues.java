package io.latchkey.client.internal.binding;

import io.latchkey.client.AesCipher;
import io.latchkey.client.ConfigCipher;

/** Texts that begin with {@code {cipher}}. */
public final class EncryptedValues {
    private EncryptedValues() {}

    /** Whether a text is one. */
    public static boolean is(String text) {
        return text.startsWith(AesCipher.PREFIX);
    }

    /** @throws ValueConversionException with the reason */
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
