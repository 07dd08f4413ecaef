package io.latchkey.server.security.authn;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.latchkey.server.audit.AuditEventRecorder;
import io.latchkey.server.security.account.AccessChangeException;
import io.latchkey.server.security.account.TokenUsageTracker;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.PasswordHash;
import io.latchkey.server.security.authz.User;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Verifies and hashes passwords for all ports of a server, on two dedicated threads. A correct password is cached under
 * a per-process key until the user changes; otherwise a mass reconnect would take minutes.
 *
 * <p>Only new guesses are throttled. An instance that retries an outdated password learns nothing from it, and must not
 * lock out the instances that share its address. Thread-safe.
 */
public final class PasswordChecker {
    private static final int THREADS = 2;
    private static final int WAITING_MAX = 200;
    private static final int CACHE_SIZE_MAX = 10_000;
    private static final int PASSWORD_MAX = 1_000;
    private static final String MAC = "HmacSHA256";

    private final WorkerExecutor workers;
    private final int rounds;
    private final PasswordHash.Hashing hashing;
    /** A hash that matches no password. It is checked for unknown users, so that they take as long as known ones. */
    private final String dummyHash;

    private final SecureRandom random = new SecureRandom();
    private final SecretKeySpec key;
    private final AtomicInteger waiting = new AtomicInteger();
    private final SignInThrottle throttle = new SignInThrottle();
    private final AuditEventRecorder audit = new AuditEventRecorder(System::nanoTime);
    private final TokenUsageTracker tokens = new TokenUsageTracker();
    private final TokenRejections tokenRejections = new TokenRejections();
    private final LongAdder permissionDenials = new LongAdder();
    private final Cache<String, String> verifiedCache = Caffeine.newBuilder()
            .executor(Runnable::run)
            .maximumSize(CACHE_SIZE_MAX)
            .build();

    /** The stored hash that a password did not match. Per address, so that timing does not reveal other clients' attempts. */
    private final Cache<String, String> rejectedCache = Caffeine.newBuilder()
            .executor(Runnable::run)
            .maximumSize(CACHE_SIZE_MAX)
            .build();

    /** The stored hash that a password matched, per address. */
    private final Cache<String, String> acceptedCache = Caffeine.newBuilder()
            .executor(Runnable::run)
            .maximumSize(CACHE_SIZE_MAX)
            .build();

    private final RecentSaslSecrets saslSecrets = new RecentSaslSecrets();

    /** @param rounds {@link PasswordHash#ROUNDS}, or fewer in tests */
    public PasswordChecker(Vertx vertx, int rounds) {
        this(vertx, rounds, PasswordHash::hash);
    }

    PasswordChecker(Vertx vertx, int rounds, PasswordHash.Hashing hashing) {
        this.rounds = rounds;
        this.hashing = hashing;
        dummyHash = "pbkdf2-sha256:" + rounds + ":AAAAAAAAAAAAAAAAAAAAAA:AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA";
        workers = vertx.createSharedWorkerExecutor("passwords", THREADS);
        byte[] secret = new byte[32];
        random.nextBytes(secret);
        key = new SecretKeySpec(secret, MAC);
    }

    /** The result of checking a password. */
    public enum Outcome {
        RIGHT,
        /** The user is unknown or disabled, or the password is wrong. The client cannot distinguish these. */
        WRONG,
        /** The address has too many failed attempts. The password was not checked. */
        TOO_MANY,
        /** Too many password checks are in progress. */
        BUSY
    }

    /**
     * A sign-in attempt.
     *
     * @param address the client's address
     * @param channel the channel, for the audit log
     */
    public record SignInAttempt(String name, String address, String channel, long nowMs) {}

    /** @param user the user at the time of the check, or null if there is no such user */
    public record Result(Outcome outcome, @Nullable User user) {}

    /** Verifies a user's password. */
    public interface Comparison {
        /** Returns null if too many password checks are in progress. */
        Future<@Nullable Boolean> matches(AccessPolicy policy);
    }

    /** Like {@link #check(SignInAttempt, String, AccessPolicy, Supplier)}, for a policy known to be current. */
    public Future<Outcome> check(
            String name, AccessPolicy policy, String password, String address, String channel, long nowMs) {
        return check(
                        new SignInAttempt(name, address, channel, nowMs),
                        password,
                        policy,
                        () -> Future.succeededFuture(policy))
                .map(Result::outcome);
    }

    /**
     * Checks a password. For every user, this takes as long as the most expensive stored hash.
     *
     * @param policy the policy that contains the user, if it exists
     * @param newest see {@link #verifyThrottled}
     */
    public Future<Result> check(
            SignInAttempt by, String password, AccessPolicy policy, Supplier<Future<AccessPolicy>> newest) {
        String memory = memory(by.name(), password);
        User known = policy.user(by.name());
        String attempt = by.address() + " " + memory;
        // A throttled address must not test its guesses against passwords that other addresses have cached.
        String verified = isThrottled(by) ? acceptedCache.getIfPresent(attempt) : verifiedCache.getIfPresent(memory);
        if (known != null && stored(known).equals(verified)) {
            acceptedCache.put(attempt, stored(known));
            return Future.succeededFuture(new Result(Outcome.RIGHT, known));
        }
        if (password.length() > PASSWORD_MAX) {
            return Future.succeededFuture(new Result(Outcome.WRONG, null));
        }
        Comparison comparison = then -> {
            String stored = stored(then.user(by.name()));
            if (stored.equals(rejectedCache.getIfPresent(attempt))) {
                return Future.succeededFuture(false);
            }
            int roundsInAll = Math.max(rounds, then.passwordRounds);
            return work(() -> PasswordHash.matches(password, stored, roundsInAll, hashing) && !stored.equals(dummyHash))
                    .onSuccess(right -> {
                        if (right != null && right) {
                            verifiedCache.put(memory, stored);
                            acceptedCache.put(attempt, stored);
                        }
                    });
        };
        return verifyThrottled(by, policy, newest, comparison, rejectedBy -> {
            String stored = stored(rejectedBy.user(by.name()));
            return !stored.equals(rejectedCache.asMap().put(attempt, stored));
        });
    }

    private boolean isThrottled(SignInAttempt by) {
        return throttle.waitMs(by.name(), by.address(), by.nowMs()) > 0;
    }

    private String stored(@Nullable User user) {
        return user == null || user.disabled() || user.password() == null ? dummyHash : user.password();
    }

    /**
     * Runs a comparison with throttling and auditing of failed attempts, for any authentication mechanism.
     *
     * @param newest supplies the latest committed policy, because this server may not yet have applied a new user or
     *     password; called only if the local check fails
     * @param isNewGuess called once with the policy that rejected the attempt; returns whether the attempt counts toward
     *     the throttle
     */
    public Future<Result> verifyThrottled(
            SignInAttempt by,
            AccessPolicy policy,
            Supplier<Future<AccessPolicy>> newest,
            Comparison comparison,
            Predicate<AccessPolicy> isNewGuess) {
        if (isThrottled(by)) {
            return Future.succeededFuture(new Result(Outcome.TOO_MANY, null));
        }
        User user = policy.user(by.name());
        return comparison
                .matches(policy)
                .compose(right -> right == null || right
                        ? Future.succeededFuture(recordOutcome(by, policy, right, isNewGuess))
                        : newest.get().otherwise(policy).compose(then -> {
                            User now = then.user(by.name());
                            return Objects.equals(now, user)
                                    ? Future.succeededFuture(recordOutcome(by, then, false, isNewGuess))
                                    : comparison
                                            .matches(then)
                                            .map(rightNow -> recordOutcome(by, then, rightNow, isNewGuess));
                        }));
    }

    private Result recordOutcome(
            SignInAttempt by, AccessPolicy policy, @Nullable Boolean right, Predicate<AccessPolicy> isNewGuess) {
        User user = policy.user(by.name());
        if (right == null) {
            return new Result(Outcome.BUSY, null);
        } else if (right) {
            throttle.succeeded(by.name(), by.address());
            return new Result(Outcome.RIGHT, user);
        }
        if (isNewGuess.test(policy)) {
            throttle.failed(by.name(), by.address(), by.nowMs());
        }
        audit.recordFailedSignIn(by.name(), user != null, by.address(), by.channel());
        return new Result(Outcome.WRONG, null);
    }

    /**
     * Returns the hash to store. Fails with {@link AccessChangeException} if too many password operations are in
     * progress.
     */
    public Future<String> hashPassword(String password) {
        return work(() -> PasswordHash.create(password, rounds, random)).map(hash -> {
            if (hash == null) {
                throw AccessChangeException.conflict("too many password checks are in progress; retry shortly");
            }
            return hash;
        });
    }

    private interface Work<T> {
        T get();
    }

    /** Returns null if the work queue is full. */
    private <T> Future<@Nullable T> work(Work<T> work) {
        if (waiting.incrementAndGet() > WAITING_MAX) {
            waiting.decrementAndGet();
            return Future.succeededFuture();
        }
        return workers.<@Nullable T>executeBlocking(work::get, false).andThen(done -> waiting.decrementAndGet());
    }

    private String memory(String name, String password) {
        try {
            Mac mac = Mac.getInstance(MAC);
            mac.init(key);
            byte[] text = (name + "\0" + password).getBytes(StandardCharsets.UTF_8);
            return Base64.getEncoder().encodeToString(mac.doFinal(text));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform has HMAC with SHA-256", e);
        }
    }

    public RecentSaslSecrets saslSecrets() {
        return saslSecrets;
    }

    /** Returns the recorder of failed sign-ins. */
    public AuditEventRecorder audit() {
        return audit;
    }

    /** Returns the tracker of token usage. */
    public TokenUsageTracker tokens() {
        return tokens;
    }

    public TokenRejections tokenRejections() {
        return tokenRejections;
    }

    /** Returns the counter of the requests on all ports that lacked a permission. */
    public LongAdder permissionDenials() {
        return permissionDenials;
    }

    /** Returns the source of token and session secrets. */
    public SecureRandom random() {
        return random;
    }

    /**
     * Throttles password guessing without letting an attacker lock users out. After a few wrong passwords for an
     * account, the source address must wait before retrying it; other addresses are unaffected. After many, the address
     * must wait for all accounts. A successful sign-in clears the delay. The state is in memory and per server.
     * Thread-safe.
     */
    public static final class SignInThrottle {
        private static final int ENTRIES_MAX = 100_000;
        private static final int FREE_FOR_ACCOUNT = 5;
        private static final int FREE_FOR_ADDRESS = 50;
        private static final long WAIT_MAX_MS = TimeUnit.MINUTES.toMillis(1);
        private static final long FORGOTTEN_AFTER_MS = TimeUnit.MINUTES.toMillis(15);

        private record Failures(int count, long lastMs) {}

        private final Cache<String, Failures> failures = Caffeine.newBuilder()
                .executor(Runnable::run)
                .maximumSize(ENTRIES_MAX)
                .build();

        /** Returns how long the address must wait before retrying the account, or 0. */
        public long waitMs(String user, String address, long nowMs) {
            long forAccount = waitMs(failures.getIfPresent(account(user, address)), FREE_FOR_ACCOUNT, nowMs);
            return Math.max(forAccount, waitMs(failures.getIfPresent(address), FREE_FOR_ADDRESS, nowMs));
        }

        private static long waitMs(@Nullable Failures past, int free, long nowMs) {
            if (past == null || past.count() < free || nowMs - past.lastMs() > FORGOTTEN_AFTER_MS) {
                return 0;
            }
            long pauseMs = Math.min(WAIT_MAX_MS, 1_000L << Math.min(10, past.count() - free));
            return Math.max(0, past.lastMs() + pauseMs - nowMs);
        }

        public void failed(String user, String address, long nowMs) {
            count(account(user, address), nowMs);
            count(address, nowMs);
        }

        private void count(String key, long nowMs) {
            failures.asMap()
                    .compute(
                            key,
                            (k, past) -> past == null || nowMs - past.lastMs() > FORGOTTEN_AFTER_MS
                                    ? new Failures(1, nowMs)
                                    : new Failures(past.count() + 1, nowMs));
        }

        void succeeded(String user, String address) {
            failures.invalidate(account(user, address));
            failures.invalidate(address);
        }

        private static String account(String user, String address) {
            return address + " " + user;
        }
    }
}
