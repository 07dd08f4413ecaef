package io.latchkey.cli.support;

import io.latchkey.client.ClientOptions;
import io.latchkey.protocol.AccessToken;
import io.latchkey.server.api.access.CallerIdentity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The access token in a file. New content replaces the token only after a server has accepted it. Thread-safe. */
final class TokenFile {
    static final Duration CHECK_INTERVAL = Duration.ofMillis(500);
    /** How often a token that no server has accepted is tried again. */
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);

    private final Path file;
    /** False for a pipe, which can be read only once. */
    private final boolean reloadable;

    private final Consumer<String> notes;
    private final ReentrantLock refreshing = new ReentrantLock();
    private volatile String current;
    /** The last usable content of the file. */
    private String offered;
    /** The secret that the current one replaced. It is the newer one if the file was reverted during an overlap. */
    private @Nullable String replaced;

    private long nextReadNanos = System.nanoTime() + CHECK_INTERVAL.toNanos();
    private long nextTryNanos = System.nanoTime();
    private String lastProblem = "";

    interface Verifier {
        /** Returns the response to {@code GET /access/me} with this token. */
        CallerIdentity caller(String token) throws InterruptedException;
    }

    /** @throws CliException if the file does not contain a token */
    TokenFile(Path file, Consumer<String> notes) {
        this.file = file;
        this.notes = notes;
        this.current = SecretFile.token(file);
        this.offered = current;
        this.reloadable = Files.isRegularFile(file);
    }

    ClientCredentials credentials() {
        return ClientCredentials.token(current);
    }

    boolean isReloadable() {
        return reloadable;
    }

    /** Configures a client of the client port, which reloads the file itself. */
    void addTo(ClientOptions.Builder options) {
        if (reloadable && AccessToken.parse(current) != null) {
            options.tokenFile(file);
        } else {
            options.token(current);
        }
    }

    /**
     * Switches to the token in the file if it is new and valid.
     *
     * @param rejected whether a server has just rejected the current token
     * @throws CliException if no server responds
     */
    void refresh(boolean rejected, Verifier verifier) throws InterruptedException {
        refreshing.lockInterruptibly();
        try {
            refreshLocked(rejected, verifier);
        } finally {
            refreshing.unlock();
        }
    }

    private void refreshLocked(boolean rejected, Verifier verifier) throws InterruptedException {
        if (!reloadable || (!rejected && System.nanoTime() - nextReadNanos < 0)) {
            return;
        }
        nextReadNanos = System.nanoTime() + CHECK_INTERVAL.toNanos();
        read(rejected);
        if (!offered.equals(current) && (rejected || System.nanoTime() - nextTryNanos >= 0)) {
            CallerIdentity caller = verifier.caller(offered);
            boolean secured = caller.signInRequired();
            // A server without users cannot verify a token, so the current one stays in use for as long as it works.
            if (caller.signedIn() || (rejected && !secured)) {
                switchTo(offered);
                return;
            } else if (secured) {
                warn("the access token in " + file + " is unknown, revoked or expired");
            }
            nextTryNanos = System.nanoTime() + RETRY_INTERVAL.toNanos();
        }
        String fallback = replaced;
        if (rejected && fallback != null && verifier.caller(fallback).signedIn()) {
            switchTo(fallback);
        }
    }

    /** Waits for the file to replace the rejected current token, and returns whether it has. */
    boolean awaitReplacement(String reason, Duration atMost, Verifier verifier) throws InterruptedException {
        if (!reloadable) {
            return false;
        }
        notes.accept(reason + "; waiting for a new access token in " + file);
        String rejected = current;
        long start = System.nanoTime();
        while (current.equals(rejected)
                && Duration.ofNanos(System.nanoTime() - start).compareTo(atMost) < 0) {
            TimeUnit.MILLISECONDS.sleep(CHECK_INTERVAL.toMillis());
            refresh(false, verifier);
        }
        return !current.equals(rejected);
    }

    private void read(boolean rejected) {
        try {
            String token = SecretFile.token(file);
            // Other text may be an unrelated secret. It may also be the admin key, so it is the last resort.
            if (!rejected && AccessToken.parse(current) != null && AccessToken.parse(token) == null) {
                warn(file + " does not contain a complete access token");
            } else if (!token.equals(offered) || token.equals(current)) {
                offered = token;
                nextTryNanos = System.nanoTime();
                lastProblem = "";
            }
        } catch (CliException e) {
            warn(String.valueOf(e.getMessage()));
        }
    }

    private void switchTo(String token) {
        replaced = credentials().hasSameTokenId(ClientCredentials.token(token)) ? current : null;
        current = token;
    }

    private void warn(String problem) {
        if (!problem.equals(lastProblem)) {
            notes.accept(problem + "; the command keeps its current access token");
        }
        lastProblem = problem;
    }
}
