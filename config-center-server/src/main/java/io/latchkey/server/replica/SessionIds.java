package io.latchkey.server.replica;

import java.security.SecureRandom;
import java.util.random.RandomGenerator;

/** Generates the IDs and passwords of new sessions. Thread-safe. */
public final class SessionIds {
    public static final int PASSWORD_BYTES = 16;

    private static final long RANDOM_ID_MASK = 0x00ff_ffff_ffff_ffffL;

    private final RandomGenerator random;
    private final int serverId;

    /** @param serverId 1 to 254; the top byte of each ID, so that two servers never generate the same one */
    public SessionIds(int serverId) {
        this(serverId, new SecureRandom());
    }

    /** @param random must be thread-safe and, because it generates the passwords, unpredictable to clients */
    public SessionIds(int serverId, RandomGenerator random) {
        this.serverId = serverId;
        this.random = random;
    }

    public long newId() {
        long id = random.nextLong() & RANDOM_ID_MASK;
        return (long) serverId << 56 | (id == 0 ? 1 : id);
    }

    public byte[] newPassword() {
        byte[] password = new byte[PASSWORD_BYTES];
        random.nextBytes(password);
        return password;
    }
}
