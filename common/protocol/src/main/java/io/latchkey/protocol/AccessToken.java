package io.latchkey.protocol;

import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A well-formed access token, {@code lk_ID_SECRETCHECK}. The last six characters are a checksum that detects typos and
 * half-written files.
 *
 * @param id the identity, which a rotation preserves
 * @param text the whole token, including the secret
 */
public record AccessToken(String id, String text) {
    private static final Pattern FORM = Pattern.compile("lk_([a-z2-7]{8})_([A-Za-z0-9_-]{43})[A-Za-z0-9_-]{6}");
    private static final int CHECK_LENGTH = 6;

    /** Returns the token with this ID and secret. */
    public static AccessToken of(String id, String secret) {
        String body = id + "_" + secret;
        String hash = Base64.getUrlEncoder().encodeToString(Sha256.of(body));
        return new AccessToken(id, "lk_" + body + hash.substring(0, CHECK_LENGTH));
    }

    /** Returns null if the text is not a well-formed token. */
    public static @Nullable AccessToken parse(String text) {
        Matcher form = FORM.matcher(text);
        if (!form.matches()) {
            return null;
        }
        AccessToken token = of(form.group(1), form.group(2));
        return token.text.equals(text) ? token : null;
    }

    /** Omits the secret, which must not be logged. */
    @Override
    public String toString() {
        return "access token " + id;
    }
}
