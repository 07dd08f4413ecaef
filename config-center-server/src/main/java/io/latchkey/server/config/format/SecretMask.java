package io.latchkey.server.config.format;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Masks the secrets among the properties of one key. This prevents accidental disclosure on screens and in job logs; it
 * is not access control. The rule for names matches that of the admin UI's {@code secrets.js}.
 */
public final class SecretMask {
    private static final String MASK = "******";

    private static final Pattern SECRET_WORDS = Pattern.compile(
            "passw(?:or)?d|passphrase|secret|credential|密码|密钥|口令"
                    + "|(?:token|pwd|\\bpass|\\bauthorization)\\d*\\b"
                    + "|(?:api|access|private|signing|encrypt(?:ion)?|master|license|account|client|auth|app|ssh|tls|jwt|hmac|aes) ?keys?\\b");
    /** The last word of a setting that describes a secret, as in {@code auth.token.ttl}. */
    private static final Pattern ATTRIBUTE = Pattern.compile(" (?:ttl|timeout|expiry|expiration|expires?(?: in| after)?"
            + "|validity|lifetime|duration|interval|period|time|time to live|max age|skew"
            + "|ms|millis|seconds|minutes|hours|days|length|size|count|limit|attempts|retries|strength|iterations"
            + "|enabled|disabled|required|type|algorithm|encoder|(?:header|cookie|parameter) name|allow credentials)$");

    private static final Pattern OAUTH_SETTING =
            Pattern.compile("\\b(?:token|authorization) (?:ur[il]|endpoint|issuer|audience)$");
    private static final Pattern KEY_SUFFIX = Pattern.compile("(?:(?i:\\.pem|\\.key)|_KEY)$");
    private static final Pattern CAMEL_CASE = Pattern.compile("([a-z\\d])([A-Z])");
    private static final Pattern SEPARATORS = Pattern.compile("[^\\p{L}\\d]+");

    /** A name inside a value, such as a URL parameter or a line of an embedded document. */
    private static final Pattern INNER_NAME =
            Pattern.compile("(?<![\\p{L}\\w.-])([\\p{L}\\w.-]++)[\"']?\\s*+[:=>\\uff1a]");

    /** What precedes the password in a URL, or in a connection string of Oracle. */
    private static final Pattern URL_USER = Pattern.compile("://[^\\s:/@]{0,200}+:|:oracle:\\w{1,9}+:\\w{1,200}+/");

    /** What follows the password in a connection string of Go's MySQL driver. */
    private static final String TCP_ADDRESS = "@tcp(";

    private static final Pattern WORD = Pattern.compile("\\S++");

    /** Every secret name contains one of these. Searching for them is much faster than the patterns. */
    private static final List<String> SECRET_PARTS =
            List.of("pass", "pwd", "secret", "credential", "token", "authorization", "key", "pem", "密", "口令");

    /** After this many names that might be secret, the rest of a text is masked without a check. */
    private static final int INNER_CHECKS_MAX = 100;

    private static final Pattern SECRET_TAIL = Pattern.compile("(?s)(\\{cipher}|PRIVATE KEY-----).+");
    /** Values that equal a secret only by coincidence. */
    private static final Pattern COMMON = Pattern.compile("true|false|.{0,3}");

    private static final String VALUE = "value";

    private final boolean secretKey;
    private final Set<String> secretNames = new HashSet<>();
    /** An alias or a misspelled name repeats a secret under a harmless name. */
    private final Set<String> secretValues = new HashSet<>();

    SecretMask(String key) {
        this.secretKey = isSecretName(key);
    }

    private static boolean mightBeSecret(String name) {
        return SECRET_PARTS.stream().anyMatch(name.toLowerCase(Locale.ROOT)::contains);
    }

    private static boolean isSecretName(String name) {
        if (!mightBeSecret(name)) {
            return false;
        }
        String words = " "
                + SEPARATORS
                        .matcher(CAMEL_CASE.matcher(name).replaceAll("$1 $2").toLowerCase(Locale.ROOT))
                        .replaceAll(" ");
        return KEY_SUFFIX.matcher(name).find()
                || (SECRET_WORDS
                                .matcher(OAUTH_SETTING.matcher(words).replaceFirst(""))
                                .find()
                        && !ATTRIBUTE.matcher(words).find());
    }

    /** Records the secrets of a document, including the value in a pair such as {@code {name: DB_PASSWORD, value: x}}. */
    void scan(Map<String, String> properties, CpuBudget budget) {
        properties.forEach((name, value) -> {
            budget.check();
            String parent = name.endsWith(VALUE) ? name.substring(0, name.length() - VALUE.length()) : null;
            if (isSecretName(name)
                    || (parent != null
                            && Stream.of("name", "key")
                                    .anyMatch(label -> isSecretName(properties.getOrDefault(parent + label, ""))))) {
                secretNames.add(name);
                secretValues.add(value);
            }
        });
    }

    /** Returns the value of a scanned property for display, cut to about the given length. */
    String apply(String name, String value, int lengthMax) {
        if (secretKey
                || secretNames.contains(name)
                || (secretValues.contains(value) && !COMMON.matcher(value).matches())) {
            return value.isEmpty() ? "" : MASK;
        }
        return applyInside(value, lengthMax);
    }

    /** Masks the secrets within a text. A missing space after a colon can make one a part of a name. */
    public static String applyInside(String value) {
        return applyInside(value, Integer.MAX_VALUE);
    }

    /** Cuts the text only after masking URLs, because a password is recognized by what follows it. */
    static String applyInside(String value, int lengthMax) {
        String whole = value.indexOf('@') < 0 ? value : maskUrlPasswords(value);
        String masked = SECRET_TAIL
                .matcher(whole.substring(0, Math.min(whole.length(), lengthMax)))
                .replaceFirst("$1" + MASK);
        Matcher inner = INNER_NAME.matcher(masked);
        for (int checks = 0; inner.find(); ) {
            String name = inner.group(1);
            if (mightBeSecret(name) && (++checks > INNER_CHECKS_MAX || isSecretName(name))) {
                return masked.substring(0, inner.end()) + MASK; // The end of an embedded secret is unknown.
            }
        }
        return masked;
    }

    private static String maskUrlPasswords(String text) {
        StringBuilder masked = new StringBuilder();
        int copied = 0;
        for (Matcher words = WORD.matcher(text); words.find(); ) {
            String word = words.group();
            int end = word.lastIndexOf('@'); // A password may contain the character too.
            int start = end < 0 ? -1 : passwordStart(word, end);
            if (start > 0 && start < end) {
                masked.append(text, copied, words.start() + start).append(MASK);
                copied = words.start() + end;
            }
        }
        return masked.append(text, copied, text.length()).toString();
    }

    private static int passwordStart(String word, int end) {
        int colon = word.indexOf(':');
        Matcher user = URL_USER.matcher(word).region(0, end);
        boolean tcp = colon < word.lastIndexOf(TCP_ADDRESS);
        return user.find() && (!tcp || user.start() == colon) ? user.end() : tcp ? colon + 1 : -1;
    }
}
