package io.latchkey.server.security.authn;

import io.latchkey.protocol.StrictText;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The server side of SASL DIGEST-MD5 (RFC 2831) as ZooKeeper clients use it: one challenge and one response. The
 * mechanism cannot use a password hash. It requires a password-equivalent secret, so the server stores one only for
 * users who need it.
 */
public final class SaslDigest {
    private static final String REALM = "zk-sasl-md5";
    private static final String SERVICE = "zookeeper/" + REALM;
    private static final Pattern DIRECTIVE =
            Pattern.compile("(?<![a-z-])([a-z-]++)=(?:\"((?:[^\"\\\\]++|\\\\.)*+)\"|([^,\"]*))");

    /** RFC 2831, section 2.1.2. The response of an unauthenticated client is parsed on the event loop. */
    private static final int RESPONSE_LENGTH_MAX = 4_096;

    private final String nonce;

    /** @param nonce an unpredictable string, used for one authentication */
    public SaslDigest(String nonce) {
        this.nonce = nonce;
    }

    /**
     * The result of a valid response.
     *
     * @param proof proves that this server also knows the secret
     */
    public record VerifiedResponse(String user, byte[] proof) {}

    /**
     * Returns the secret to store for a password. Clients disagree about non-ASCII characters: Java follows RFC 2831
     * and uses ISO 8859-1 where possible, while others always use UTF-8. In that case the secret is two space-separated
     * hashes, UTF-8 first.
     */
    public static String secret(String user, String password) {
        String all = hash(user.getBytes(StandardCharsets.UTF_8), password.getBytes(StandardCharsets.UTF_8));
        String narrow = hash(latin1IfPossible(user), latin1IfPossible(password));
        return all.equals(narrow) ? all : all + " " + narrow;
    }

    private static String hash(byte[] user, byte[] password) {
        return Base64.getEncoder().encodeToString(md5(join(join(user, ":" + REALM + ":"), password)));
    }

    /** Encodes the text as ISO 8859-1 if it is representable. */
    private static byte[] latin1IfPossible(String text) {
        boolean fits = StandardCharsets.ISO_8859_1.newEncoder().canEncode(text);
        return text.getBytes(fits ? StandardCharsets.ISO_8859_1 : StandardCharsets.UTF_8);
    }

    public byte[] challenge() {
        return ("realm=\"" + REALM + "\",nonce=\"" + nonce + "\",qop=\"auth\",charset=utf-8,algorithm=md5-sess")
                .getBytes(StandardCharsets.UTF_8);
    }

    /** Returns the user that a response claims to be from, or an empty string. */
    public static String user(byte[] response) {
        return directives(decode(response)).getOrDefault("username", "");
    }

    /**
     * Verifies the response to {@link #challenge}.
     *
     * @param secrets returns a user's {@link #secret}, or null if there is none
     * @return null if the response is invalid
     */
    public @Nullable VerifiedResponse check(byte[] response, Function<String, @Nullable String> secrets) {
        Map<String, String> fields = directives(decode(response));
        String user = fields.getOrDefault("username", "");
        String secret = secrets.apply(user);
        boolean sound = fields.getOrDefault("nonce", "").equals(nonce)
                && fields.getOrDefault("realm", "").equals(REALM)
                && fields.getOrDefault("digest-uri", "").equals(SERVICE)
                && fields.getOrDefault("nc", "").equals("00000001")
                && fields.getOrDefault("qop", "auth").equals("auth");
        if (secret == null || !sound) {
            return null;
        }
        for (String hash : secret.split(" ", -1)) {
            String key = hex(md5(join(
                    Base64.getDecoder().decode(hash),
                    ":" + nonce + ":" + fields.getOrDefault("cnonce", "")
                            + (fields.containsKey("authzid") ? ":" + fields.get("authzid") : ""))));
            boolean right = MessageDigest.isEqual(
                    digest(key, fields, "AUTHENTICATE:" + SERVICE).getBytes(StandardCharsets.US_ASCII),
                    fields.getOrDefault("response", "").getBytes(StandardCharsets.US_ASCII));
            if (right) {
                String proof = "rspauth=" + digest(key, fields, ":" + SERVICE);
                return new VerifiedResponse(user, proof.getBytes(StandardCharsets.UTF_8));
            }
        }
        return null;
    }

    /** Some clients send UTF-8 without declaring it. */
    private static String decode(byte[] response) {
        String text = StrictText.utf8(response);
        return text == null ? new String(response, StandardCharsets.ISO_8859_1) : text;
    }

    private String digest(String key, Map<String, String> fields, String what) {
        String all = String.join(
                ":",
                key,
                nonce,
                fields.getOrDefault("nc", ""),
                fields.getOrDefault("cnonce", ""),
                "auth",
                hex(md5(what.getBytes(StandardCharsets.UTF_8))));
        return hex(md5(all.getBytes(StandardCharsets.UTF_8)));
    }

    private static Map<String, String> directives(String text) {
        Map<String, String> directives = new HashMap<>();
        if (text.length() > RESPONSE_LENGTH_MAX) {
            return directives;
        }
        Matcher matcher = DIRECTIVE.matcher(text);
        while (matcher.find()) {
            String quoted = matcher.group(2);
            directives.putIfAbsent(
                    matcher.group(1), quoted == null ? matcher.group(3).strip() : quoted.replaceAll("\\\\(.)", "$1"));
        }
        return directives;
    }

    private static byte[] join(byte[] head, String tail) {
        return join(head, tail.getBytes(StandardCharsets.UTF_8));
    }

    private static byte[] join(byte[] head, byte[] tail) {
        byte[] all = new byte[head.length + tail.length];
        System.arraycopy(head, 0, all, 0, head.length);
        System.arraycopy(tail, 0, all, head.length, tail.length);
        return all;
    }

    private static String hex(byte[] bytes) {
        return HexFormat.of().formatHex(bytes);
    }

    private static byte[] md5(byte[] bytes) {
        try {
            return MessageDigest.getInstance("MD5").digest(bytes);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has MD5", e);
        }
    }
}
