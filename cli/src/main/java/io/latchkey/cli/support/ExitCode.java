package io.latchkey.cli.support;

/** The exit codes of the commands. {@code lock} also returns those of the command that it runs. */
public final class ExitCode {
    public static final int OK = 0;
    /** The server refused the request, or there was a local problem. */
    public static final int FAILED = 1;
    /** The command line is wrong. */
    public static final int USAGE = 2;
    /** No such namespace, key or version. */
    public static final int NOT_FOUND = 3;
    /** The key has another version than the one that was expected. */
    public static final int CONFLICT = 4;
    /** No node answers, or the node has no leader. */
    public static final int UNAVAILABLE = 5;
    /** Somebody else holds the lock. */
    public static final int NOT_GRANTED = 6;
    /** The lock was lost while the command ran. */
    public static final int LOST = 7;
    /** The answer of {@code access explain} is no. */
    public static final int NOT_ALLOWED = 8;
    /** Ctrl-C, as shells count it. */
    public static final int INTERRUPTED = 130;

    /** The exit codes, for the end of every command's help. */
    public static final String HELP =
            "Exit codes: 0 success, 1 failure, 2 usage error, 3 not found, 4 conflict, 5 no server reachable.";

    private ExitCode() {}
}
