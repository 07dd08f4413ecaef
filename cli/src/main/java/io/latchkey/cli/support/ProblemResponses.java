package io.latchkey.cli.support;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.util.concurrent.TimeUnit;

/** Converts the error responses of the HTTP API to command failures. */
public final class ProblemResponses {
    private ProblemResponses() {}

    /** Converts an RFC 9457 problem to a command failure. */
    static CliException toFailure(URI node, int status, JsonNode problem) {
        if (!problem.path("type").asText().startsWith("urn:latchkey:problem:")) {
            return new ProxyResponseException(node, status);
        }
        String detail = problem.path("detail").asText(problem.path("title").asText("HTTP " + status));
        if (status == 401 && problem.path("type").asText().endsWith(":sign-in-required")) {
            return new AuthenticationRequiredException(
                    node, detail, problem.path("keyFile").asText());
        } else if (status == 401) {
            // Remove the advice that applies only to raw HTTP requests.
            String notified = detail.replace(": send it as Authorization: Bearer KEY, or ", ": ");
            return new AccessDeniedException(
                    notified, node, problem.path("keyFile").asText());
        }
        if (status == 403) {
            return new AccessDeniedException(detail);
        }
        if (problem.has("longestMs")) {
            return tokenOutlivesParent(problem.path("longestMs").asLong());
        }
        boolean otherScheme = problem.path("type").asText().endsWith(":other-scheme");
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
