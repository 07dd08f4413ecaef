package io.latchkey.client;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A number that increases with each grant of a lock. A resource protects itself from previous holders by recording the
 * highest token it has seen and rejecting lower ones.
 *
 * <p>The value is the zxid of the transaction that created the holder's queue entry, and is constant for the whole
 * hold. Entries are granted strictly in that order, so each later grant has a higher value. Because zxids order all
 * transactions of the cluster, this holds across deletion of the lock's znode, leader changes and restarts. ZooKeeper
 * clients see the value as the entry's creation zxid.
 *
 * @param lock the name of the lock, or {@code /elections/} followed by the name of an election. Tokens of different
 *     locks are not comparable.
 * @param zxid the positive token value
 */
public record FencingToken(String lock, long zxid) implements Comparable<FencingToken> {
    private static final Pattern HEADER = Pattern.compile("0x([0-9a-f]{1,16});(.+)");

    /**
     * Compares two tokens of the same lock.
     *
     * @throws IllegalArgumentException if the tokens belong to different locks
     */
    @Override
    public int compareTo(FencingToken other) {
        if (!lock.equals(other.lock)) {
            throw new IllegalArgumentException(
                    "fencing tokens of different locks cannot be compared: " + lock + " and " + other.lock);
        }
        return Long.compare(zxid, other.zxid);
    }

    /**
     * Returns the token as an HTTP header value, such as {@code 0x100000002;orders/42}. Non-ASCII characters, spaces
     * and {@code %} in the name are percent-encoded.
     */
    public String toHeader() {
        return "0x" + Long.toHexString(zxid) + ";" + HeaderText.encode(lock);
    }

    /**
     * Parses the result of {@link #toHeader}.
     *
     * @throws IllegalArgumentException if the text is not a fencing token
     */
    public static FencingToken parse(String header) {
        Matcher parts = HEADER.matcher(header);
        if (!parts.matches()) {
            throw new IllegalArgumentException("invalid fencing token: '" + header + "'");
        }
        return new FencingToken(HeaderText.decode(parts.group(2)), Long.parseUnsignedLong(parts.group(1), 16));
    }

    @Override
    public String toString() {
        return "0x" + Long.toHexString(zxid) + ";" + lock;
    }

    /** Percent-encodes {@code %} and all characters other than visible ASCII, which HTTP headers cannot carry. */
    private static final class HeaderText {
        private static final HexFormat HEX = HexFormat.of().withUpperCase();
        private static final int ESCAPED = 3;

        private HeaderText() {}

        static String encode(String text) {
            StringBuilder encoded = new StringBuilder(text.length());
            for (byte b : text.getBytes(StandardCharsets.UTF_8)) {
                if (b > ' ' && b < 0x7f && b != '%') {
                    encoded.append((char) b);
                } else {
                    encoded.append('%').append(HEX.toHexDigits(b));
                }
            }
            return encoded.toString();
        }

        /**
         * Keeps a {@code %} that is not followed by two hexadecimal digits, because stored tokens may have unencoded names.
         */
        static String decode(String encoded) {
            byte[] bytes = encoded.getBytes(StandardCharsets.UTF_8);
            ByteArrayOutputStream text = new ByteArrayOutputStream(bytes.length);
            for (int i = 0; i < bytes.length; i++) {
                if (bytes[i] == '%'
                        && i + ESCAPED <= bytes.length
                        && HexFormat.isHexDigit(bytes[i + 1])
                        && HexFormat.isHexDigit(bytes[i + 2])) {
                    text.write(HexFormat.fromHexDigits(encodedDigits(bytes, i + 1)));
                    i += ESCAPED - 1;
                } else {
                    text.write(bytes[i]);
                }
            }
            return text.toString(StandardCharsets.UTF_8);
        }

        private static String encodedDigits(byte[] bytes, int at) {
            return new String(bytes, at, 2, StandardCharsets.US_ASCII);
        }
    }
}
