package io.latchkey.cli.locks;

import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.client.LatchkeyException;
import io.latchkey.client.RejectionReason;

/** Converts the failures of the Java client to command failures with advice. */
final class LockFailures {
    private LockFailures() {}

    /** Describes a failed or lost connection. The client's message has the cause, and the advice names the options. */
    static CliException unavailable(Throwable cause, boolean tls) {
        if (isDenied(cause)) {
            return notGranted(cause);
        } else if (isRejected(cause, RejectionReason.AUTHENTICATION_FAILED)) {
            return new CliException(cause.getMessage() + "; use --token-file FILE, --user NAME or 'latchkey login'");
        }
        String advice = tls
                ? "; check that --server is a TLS client port, that --ca FILE has its CA, and that --cert FILE is signed by the CA in its client.tlsCa"
                : "; check that --server is a client port (with --tls if it has TLS) and that the cluster has a leader (latchkey status), or start a local server with bin/latchkey dev";
        return new CliException(ExitCode.UNAVAILABLE, cause.getMessage() + advice);
    }

    /** Describes a lock request that a reachable server rejected. */
    static CliException notGranted(Throwable cause) {
        String advice = isDenied(cause)
                ? permissionAdvice()
                : isRejected(cause, RejectionReason.READ_ONLY)
                        ? ": the server is read-only because its disk is nearly full; free disk space, or choose another --server"
                        : "";
        return new CliException(ExitCode.NOT_GRANTED, cause.getMessage() + advice);
    }

    private static String permissionAdvice() {
        return ": your roles do not permit this, or you are not authenticated (--token-file, --user or latchkey login);"
                + " a lock requires the rule 'lock NAME', and an election the rule 'lock election:NAME'"
                + "; the role scope:SCOPE allows both with --scope SCOPE";
    }

    private static boolean isDenied(Throwable cause) {
        return isRejected(cause, RejectionReason.PERMISSION_DENIED)
                || isRejected(cause, RejectionReason.AUTHENTICATION_REQUIRED);
    }

    private static boolean isRejected(Throwable cause, RejectionReason reason) {
        return cause instanceof LatchkeyException known && known.rejection().orElse(null) == reason;
    }
}
