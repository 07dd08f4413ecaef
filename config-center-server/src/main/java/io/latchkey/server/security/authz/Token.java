package io.latchkey.server.security.authz;

import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An access token, which an application sends instead of a name and password. The server stores only a hash of its
 * secret.
 *
 * @param id identifies the token in lists and audit records
 * @param name the display name of the application
 * @param user the user that the token authenticates, with that user's current roles; empty if the token has its own
 *     roles
 * @param hash the result of {@link TokenFormat#hash}
 * @param madeBy the creator's {@link Identity#id}
 * @param source the ID of the parent token, with which this one ends; empty if there is none
 * @param expiresMs the expiry time in epoch milliseconds, or 0 for none
 * @param ended whether the leader has declared the token expired
 * @param rotatedMs the time of the last rotation, or 0. Each rotation increases it, so it is also the version of the
 *     current secret
 * @param previous the replaced secrets that are still valid, oldest first
 */
public record Token(
        String id,
        String name,
        String user,
        String hash,
        List<String> roles,
        String madeBy,
        String source,
        long madeMs,
        long expiresMs,
        boolean ended,
        long rotatedMs,
        List<PreviousSecret> previous) {
    /** Exceeds typical clock jumps of a few hours or a day. */
    private static final long JUMP_MS = TimeUnit.HOURS.toMillis(25);

    private static final long RETENTION_MS = TimeUnit.DAYS.toMillis(30);

    public Token {
        roles = List.copyOf(roles);
        madeBy = Identity.canonicalId(madeBy);
        previous = List.copyOf(previous);
    }

    /** Creates a token that has never been rotated. */
    public Token(
            String id,
            String name,
            String user,
            String hash,
            List<String> roles,
            String madeBy,
            String source,
            long madeMs,
            long expiresMs,
            boolean ended) {
        this(id, name, user, hash, roles, madeBy, source, madeMs, expiresMs, ended, 0, List.of());
    }

    /** Returns when the current secret was issued. */
    public long issuedMs() {
        return rotatedMs == 0 ? madeMs : rotatedMs;
    }

    /** Returns the version of the current or previous secret with this text, even if the token has expired. */
    public OptionalLong secretVersion(TokenFormat text) {
        return text.hasHash(hash)
                ? OptionalLong.of(rotatedMs)
                : previous.stream()
                        .filter(secret -> text.hasHash(secret.hash()))
                        .mapToLong(PreviousSecret::version)
                        .findFirst();
    }

    /** Returns the versions of the current and previous secrets. */
    public LongStream secretVersions() {
        return LongStream.concat(LongStream.of(rotatedMs), previous.stream().mapToLong(PreviousSecret::version));
    }

    /** Returns null if that version is current or no longer valid. */
    public @Nullable PreviousSecret previousSecret(long version) {
        return previous.stream()
                .filter(secret -> secret.version() == version)
                .findFirst()
                .orElse(null);
    }

    /** Returns when the last previous secret expires, or 0 if there is none. */
    public long overlapUntilMs() {
        return previous.stream().mapToLong(PreviousSecret::untilMs).max().orElse(0);
    }

    /**
     * Returns the token with a new secret and expiry. All valid secrets get the overlap, so that repeating a rotation
     * whose response was lost does not invalidate the secret in use. The overlap never extends a secret's life.
     */
    public Token rotate(String newHash, long newExpiresMs, long overlapMs, long nowMs) {
        long limitMs = Math.min(nowMs + overlapMs, Math.min(deadline(expiresMs), deadline(newExpiresMs)));
        List<PreviousSecret> kept = Stream.concat(
                        previous.stream(), Stream.of(new PreviousSecret(rotatedMs, hash, limitMs)))
                .map(secret -> new PreviousSecret(secret.version(), secret.hash(), Math.min(secret.untilMs(), limitMs)))
                .filter(secret -> !ended && secret.untilMs() > nowMs)
                .toList();
        long version = Math.max(nowMs, rotatedMs + 1);
        return new Token(id, name, user, newHash, roles, madeBy, source, madeMs, newExpiresMs, false, version, kept);
    }

    /** Returns the earliest expiry of this token and its ancestors, whose lives a rotation may have shortened. */
    public long inheritedExpiryMs(AccessPolicy policy) {
        long earliest = deadline(expiresMs);
        Set<String> seen = new HashSet<>();
        for (Token above = policy.token(source);
                above != null && seen.add(above.id);
                above = policy.token(above.source)) {
            earliest = Math.min(earliest, deadline(above.expiresMs));
        }
        return earliest == Long.MAX_VALUE ? 0 : earliest;
    }

    /** Converts an expiry time, which is 0 for none, to a time that can be compared. */
    public static long deadline(long expiresMs) {
        return expiresMs == 0 ? Long.MAX_VALUE : expiresMs;
    }

    /** Returns whether the leader must remove a previous secret now. */
    public boolean isOverlapDue(long nowMs) {
        return previous.stream().anyMatch(secret -> secret.untilMs() <= nowMs);
    }

    /** Returns the token without the previous secrets that expire by that time. */
    public Token withoutSecretsDueBy(long timeMs) {
        List<PreviousSecret> kept =
                previous.stream().filter(secret -> secret.untilMs() > timeMs).toList();
        return new Token(id, name, user, hash, roles, madeBy, source, madeMs, expiresMs, ended, rotatedMs, kept);
    }

    /**
     * Returns whether the token can no longer authenticate. The leader decides this, because other servers' clocks may
     * be wrong. Without a leader, the token expires a day later.
     */
    public boolean isExpired(long nowMs) {
        return ended || (expiresMs != 0 && nowMs - JUMP_MS >= expiresMs);
    }

    /** Returns whether the leader must end the token now. */
    boolean isDue(long nowMs) {
        return !ended && expiresMs != 0 && nowMs >= expiresMs;
    }

    /** Returns whether the token expired so long ago that it need no longer be listed. */
    public boolean isPastRetention(long nowMs) {
        return ended && nowMs - RETENTION_MS >= expiresMs;
    }

    public Token end(long nowMs) {
        long endedMs = expiresMs == 0 ? nowMs : Math.min(nowMs, expiresMs);
        return new Token(id, name, user, hash, roles, madeBy, source, madeMs, endedMs, true, rotatedMs, List.of());
    }
}
