package io.latchkey.client.internal.binding;

import io.latchkey.client.AesCipher;
import io.latchkey.client.ConfigCipher;

/** Texts that begin with {@code {cipher}}. */
public final class Encrypted {
    private Encrypted() {}

    /** Whether a text is one. */
    public static boolean is(String text) {
        return text.startsWith(AesCipher.PREFIX);
    }

    /** @throws UnfitValueException with the reason */
    public static String decrypt(String text, ConfigCipher cipher) throws UnfitValueException {
        try {
            return cipher.decrypt(text.substring(AesCipher.PREFIX.length()));
        } catch (IllegalArgumentException e) {
            throw new UnfitValueException("", "cannot be decrypted: " + e.getMessage());
        } catch (RuntimeException e) {
            throw new UnfitValueException(
                    "", "cannot be decrypted: " + e.getClass().getName());
        }
    }
}
