package io.latchkey.server.lock;

import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Session;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/**
 * The credentials of a lease: a session and its password. Any client that has them can use the lease on any server. The
 * array is never modified.
 */
public record LeaseCredentials(long sessionId, byte[] password) {
    private static final int PASSWORD_BYTES = 16;
    private static final int BYTES = Long.BYTES + PASSWORD_BYTES;

    /** Returns the 32-character, URL-safe form given to clients. */
    public String encode() {
        byte[] bytes =
                ByteBuffer.allocate(BYTES).putLong(sessionId).put(password).array();
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    /** Returns null if the text is invalid. */
    public static @Nullable LeaseCredentials decode(String text) {
        byte[] bytes;
        try {
            bytes = Base64.getUrlDecoder().decode(text);
        } catch (IllegalArgumentException e) {
            return null;
        }
        if (bytes.length != BYTES) {
            return null;
        }
        ByteBuffer in = ByteBuffer.wrap(bytes);
        long sessionId = in.getLong();
        byte[] password = new byte[PASSWORD_BYTES];
        in.get(password);
        return new LeaseCredentials(sessionId, password);
    }

    /** Returns the session, or null if it has ended or has a different password. */
    public @Nullable Session findSession(DataTree tree) {
        Session session = tree.session(sessionId);
        return session != null && MessageDigest.isEqual(session.password(), password) ? session : null;
    }
}
