package io.latchkey.client;

import org.jspecify.annotations.Nullable;

/**
 * The precondition, author and comment of a configuration write. Start with {@link #always}, {@link #ifVersion} or
 * {@link #ifAbsent}. Immutable.
 *
 * @param expectedVersion a {@link ConfigEntry#version}, -1 if the key must not exist, or -2 for no version check
 * @param guard the {@link LockLease#guard guard} of a lock that must still be held, or null for none
 * @param author the author, or null to use {@link ClientOptions#owner}
 * @param comment the comment, or the empty string for none
 */
public record PublishOptions(
        int expectedVersion,
        @Nullable LockGuard guard,
        @Nullable String author,
        String comment) {
    private static final int ABSENT = -1;
    private static final int ANY = -2;

    public PublishOptions {
        if (expectedVersion < ANY) {
            throw new IllegalArgumentException("the expected version must be at least -2, but is " + expectedVersion);
        }
    }

    /** Returns options for an unconditional write. */
    public static PublishOptions always() {
        return new PublishOptions(ANY, null, null, "");
    }

    /**
     * Returns options for a write that requires the given current version.
     *
     * @throws IllegalArgumentException if the version is negative
     */
    public static PublishOptions ifVersion(int version) {
        if (version < 0) {
            throw new IllegalArgumentException("the expected version must not be negative, but is " + version);
        }
        return new PublishOptions(version, null, null, "");
    }

    /** Returns options for a write that requires that the key does not exist. */
    public static PublishOptions ifAbsent() {
        return new PublishOptions(ABSENT, null, null, "");
    }

    /** Returns a copy that also requires that a lock is still held. The check and the write are atomic. */
    public PublishOptions withGuard(LockGuard held) {
        return new PublishOptions(expectedVersion, held, author, comment);
    }

    /** Returns a copy with the given author. */
    public PublishOptions withAuthor(String name) {
        return new PublishOptions(expectedVersion, guard, name, comment);
    }

    /** Returns a copy with the given comment. */
    public PublishOptions withComment(String reason) {
        return new PublishOptions(expectedVersion, guard, author, reason);
    }
}
