package io.latchkey.testing.e2e;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A shell makes background processes ignore SIGINT, {@code nohup} makes them ignore SIGHUP, and child processes inherit
 * that. The processes under test must receive all signals, however the tests were started.
 */
final class Signals {
    private static final Path STATUS = Path.of("/proc/self/status");
    private static final String IGNORED = "SigIgn:";
    /** The bits of SIGHUP, SIGINT and SIGQUIT. A JVM cannot restore a signal that was ignored at startup. */
    private static final long TERMINAL_SIGNALS = 0b111;

    private Signals() {}

    /** Returns a command prefix that restores these signals; empty if they are not ignored. */
    static List<String> restoringPrefix() {
        return ignored()
                ? List.of(
                        "perl",
                        "-e",
                        "@SIG{qw(HUP INT QUIT)} = ('DEFAULT') x 3; exec { $ARGV[0] } @ARGV or die $!",
                        "--")
                : List.of();
    }

    private static boolean ignored() {
        if (!Files.exists(STATUS)) {
            return false; // not Linux, so the mask is unknown
        }
        try {
            return Files.readAllLines(STATUS).stream()
                    .filter(line -> line.startsWith(IGNORED))
                    .anyMatch(line -> (Long.parseUnsignedLong(
                                            line.substring(IGNORED.length()).strip(), 16)
                                    & TERMINAL_SIGNALS)
                            != 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
