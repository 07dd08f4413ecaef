package io.latchkey.protocol;

import java.math.BigInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses a fencing token that a user has copied from a log, a database or a tool. */
public final class FencingTokenText {
    private static final Pattern TOKEN = Pattern.compile("(?:\\+?(\\d{1,19})|0[xX](\\p{XDigit}{1,16}))(?:;.*)?");

    private FencingTokenText() {}

    /**
     * Parses a decimal number, or {@code 0xHEX;LOCK} as the Java client prints it. The lock name is optional and
     * ignored, because the number identifies the acquisition.
     *
     * @throws IllegalArgumentException if the text is not a fencing token
     */
    public static long parse(String text) {
        Matcher parts = TOKEN.matcher(text.strip());
        if (parts.matches()) {
            BigInteger token =
                    parts.group(1) != null ? new BigInteger(parts.group(1)) : new BigInteger(parts.group(2), 16);
            if (token.bitLength() < Long.SIZE) {
                return token.longValue();
            }
        }
        throw new IllegalArgumentException("invalid fencing token '" + text
                + "': must be decimal, such as 4294967298, or as Java prints it, such as 0x100000002;orders/42");
    }
}
