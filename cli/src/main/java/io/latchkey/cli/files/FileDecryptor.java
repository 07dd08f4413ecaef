package io.latchkey.cli.files;

import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.client.AesCipher;
import io.latchkey.client.ConfigCipher;
import io.latchkey.protocol.StrictText;
import io.latchkey.server.common.TextFile;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Decrypts what the Java client does: a value that starts with {@code {cipher}}, and such values inside documents.
 *
 * @param cipher null for passthrough, which leaves all bytes unchanged
 */
record FileDecryptor(@Nullable ConfigCipher cipher) {
    private static final String KEY = "LATCHKEY_CIPHER_KEY";
    private static final String KEY_FILE = "LATCHKEY_CIPHER_KEY_FILE";

    /**
     * @param keyFile takes precedence over the environment
     * @throws CliException if the configured key is unusable
     */
    static FileDecryptor of(@Nullable Path keyFile, Map<String, String> environment) {
        String key = environment.getOrDefault(KEY, "");
        String file = environment.getOrDefault(KEY_FILE, "");
        if (keyFile == null && !key.isEmpty() && !file.isEmpty()) {
            throw new CliException(ExitCode.USAGE, KEY + " and " + KEY_FILE + " are mutually exclusive");
        }
        boolean fromFile = keyFile != null || !file.isEmpty();
        try {
            if (fromFile) {
                return new FileDecryptor(AesCipher.of(keyFile == null ? Path.of(file) : keyFile));
            }
            return new FileDecryptor(key.isEmpty() ? ConfigCipher.NO_KEY : AesCipher.of(key));
        } catch (IllegalArgumentException e) {
            throw new CliException((fromFile ? "" : "cannot read a key from " + KEY + ": ") + e.getMessage());
        }
    }

    /**
     * Returns the content of a key's file.
     *
     * @throws IllegalArgumentException if decryption fails; the message contains no part of the value
     */
    FileContent decrypt(String key, byte[] value) {
        if (cipher == null) {
            return FileContent.plain(value);
        }
        String text = TextFile.decodeReplacing(value);
        if (text.startsWith(AesCipher.PREFIX)) {
            String plaintext = cipher.decrypt(text.substring(AesCipher.PREFIX.length()));
            return new FileContent(
                    EncryptedDocuments.decrypt(key, plaintext, cipher).getBytes(StandardCharsets.UTF_8), true);
        }
        String document = EncryptedDocuments.decrypt(key, text, cipher);
        if (document.equals(text)) {
            return FileContent.plain(value);
        } else if (StrictText.unicode(value) == null) {
            throw new IllegalArgumentException("a document with encrypted values must be text; save it as UTF-8");
        }
        Charset charset = TextFile.charset(value);
        String mark = text.getBytes(charset).length < value.length ? "\uFEFF" : "";
        return new FileContent((mark + document).getBytes(charset), true);
    }
}
