package io.latchkey.testing.e2e;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A shell lets what it starts in the background ignore Ctrl-C, {@code nohup} lets it ignore the end of the terminal,
 * and every process hands that on to those that it starts. Programs under test are to hear all signals, however the
 * tests were started.
 */
final class Signals {
    private static final Path STATUS = Path.of("/proc/self/status");
    private static final String IGNORED = "SigIgn:";
    /** Bits of SIGHUP, SIGINT and SIGQUIT. Java does not let a program take back that they are ignored. */
    private static final long OF_TERMINALS = 0b111;

    private Signals() {}

    /** What to put before a command, so that it hears them; nothing where they are not ignored. */
    static List<String> heard() {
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
            return false; // not Linux: nobody tells
        }
        try {
            return Files.readAllLines(STATUS).stream()
                    .filter(line -> line.startsWith(IGNORED))
                    .anyMatch(line -> (Long.parseUnsignedLong(
                                            line.substring(IGNORED.length()).strip(), 16)
                                    & OF_TERMINALS)
                            != 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
