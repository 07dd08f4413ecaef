package io.latchkey.cli.support;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.latchkey.server.api.problem.Problem;
import java.net.URI;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Converts the error responses of the HTTP API to command failures. */
public final class ProblemResponses {
    private ProblemResponses() {}

    /** Returns the problem in an error response, or null if it has none of Latchkey's. */
    static @Nullable Problem parse(String body) {
        try {
            Problem problem = Json.bind(Json.parse(body), Problem.class);
            return problem.type().startsWith(Problem.TYPE_PREFIX) ? problem : null;
        } catch (JsonProcessingException | CliException e) {
            return null;
        }
    }

    /** Converts an error response to a command failure. */
    static CliException toFailure(URI node, int status, @Nullable Problem problem) {
        if (problem == null) {
            return new ProxyResponseException(node, status);
        }
        String detail = problem.detail();
        if (status == 401) {
            String keyFile = problem.extension() instanceof Problem.AdminKeyFile(String path) ? path : "";
            // The server's advice for a request without credentials addresses all kinds of clients.
            String cause = Problem.NO_CREDENTIALS.equals(problem.reason()) ? "authentication required" : detail;
            return problem.is("sign-in-required")
                    ? new AuthenticationRequiredException(node, cause, keyFile)
                    : new AccessDeniedException(detail, node, keyFile);
        } else if (status == 403) {
            return new AccessDeniedException(detail);
        } else if (problem.extension() instanceof Problem.LongestLifetime(long longestMs)) {
            return tokenOutlivesParent(longestMs);
        }
        boolean otherScheme = problem.is("other-scheme");
        int exitCode = switch (otherScheme ? 503 : status) {
            case 404, 410 -> ExitCode.NOT_FOUND;
            case 409, 412, 428 -> ExitCode.CONFLICT;
            case 502, 503, 504 -> ExitCode.UNAVAILABLE;
            default -> ExitCode.FAILED;
        };
        return new ProblemResponseException(exitCode, status, otherScheme ? node + ": " + detail : detail);
    }

    /** For a request that has no content except the command's arguments, which a bad request then proves invalid. */
    public static CliException asUsageError(CliException failure) {
        return failure instanceof ProblemResponseException problem && problem.isBadRequest()
                ? new CliException(ExitCode.USAGE, String.valueOf(failure.getMessage()))
                : failure;
    }

    /** Reports that a new token would outlive the token used to create it. */
    private static CliException tokenOutlivesParent(long longestMs) {
        long hours = TimeUnit.MILLISECONDS.toHours(longestMs);
        String longest = hours > 0 ? hours + "h" : TimeUnit.MILLISECONDS.toSeconds(longestMs) + "s";
        return new CliException(
                ExitCode.CONFLICT,
                "a token cannot outlive the token that creates it; use --expires " + longest + " or less");
    }
}
