package io.latchkey.server.settings;

import io.latchkey.protocol.StrictText;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Decodes a settings file in UTF-8 or UTF-16, with or without a byte-order mark. Comments may use any other encoding,
 * as in some {@code zoo.cfg} files, because ZooKeeper accepts those too.
 */
final class SettingsFileDecoder {
    private static final char BYTE_ORDER_MARK = '\uFEFF';

    private SettingsFileDecoder() {}

    /**
     * @throws ConfigException if the file is empty, or the encoding of a non-comment line is ambiguous
     * @throws IOException if the file cannot be read
     */
    static String read(Path file) throws IOException, ConfigException {
        byte[] bytes = Files.readAllBytes(file);
        String text = StrictText.decode(bytes, 0, encoding(bytes));
        if (text == null) {
            text = commentsInLatin1(file, new String(bytes, StandardCharsets.ISO_8859_1));
        }
        String plain = !text.isEmpty() && text.charAt(0) == BYTE_ORDER_MARK ? text.substring(1) : text;
        if (plain.isBlank()) {
            throw new ConfigException(file + " is empty");
        }
        return plain;
    }

    private static Charset encoding(byte... bytes) {
        boolean bigEndian = bytes.length > 1 && bytes[0] == (byte) 0xFE && bytes[1] == (byte) 0xFF;
        boolean littleEndian = bytes.length > 1 && bytes[0] == (byte) 0xFF && bytes[1] == (byte) 0xFE;
        return bigEndian || littleEndian ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
    }

    private static String commentsInLatin1(Path file, String text) throws ConfigException {
        int number = 0;
        for (String line : text.lines().toList()) {
            number++;
            if (!line.stripLeading().startsWith("#") && line.chars().anyMatch(c -> c > 0x7F)) {
                throw new ConfigException(file + " is not valid UTF-8 at line " + number + "; save it as UTF-8");
            }
        }
        return text;
    }
}
