package io.latchkey.cli.support;

/** The exit codes of the commands. {@code lock} also returns those of the command that it runs. */
public final class ExitCode {
    public static final int OK = 0;
    /** The server rejected the request, or a local error occurred. */
    public static final int FAILED = 1;
    /** The command line is invalid. */
    public static final int USAGE = 2;
    /** No such namespace, key or version. */
    public static final int NOT_FOUND = 3;
    /** The key does not have the expected version. */
    public static final int CONFLICT = 4;
    /** No server is reachable, or the server has no leader. */
    public static final int UNAVAILABLE = 5;
    /** Another client holds the lock. */
    public static final int NOT_GRANTED = 6;
    /** The lock was lost while the command ran. */
    public static final int LOST = 7;
    /** {@code access explain} found that access is denied. */
    public static final int NOT_ALLOWED = 8;

    /** The rollout was rolled back, aborted, superseded or cancelled. */
    public static final int ROLLOUT_ENDED = 9;

    /** The rollout is paused and needs a decision. */
    public static final int ROLLOUT_PAUSED = 10;
    /** The shell's exit code for Ctrl-C. */
    public static final int INTERRUPTED = 130;

    /** The list of exit codes that ends every command's help. */
    public static final String HELP =
            "Exit codes: 0 success, 1 failure, 2 usage error, 3 not found, 4 conflict, 5 no server reachable.";

    private ExitCode() {}
}
