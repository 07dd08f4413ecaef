package io.latchkey.server.webhook;

/**
 * The result of one request to a receiver.
 *
 * @param status the HTTP status, or 0 if there was no response
 * @param error why the attempt failed, or empty. It contains neither the URL nor text from the receiver, because
 *     users who are not administrators can read it in alerts
 */
public record AttemptResult(int status, String error) {
    static AttemptResult ofStatus(int status) {
        return switch (status / 100) {
            case 2 -> new AttemptResult(status, "");
            case 3 -> new AttemptResult(status, "HTTP " + status + " (redirects are not followed)");
            default -> new AttemptResult(status, "HTTP " + status);
        };
    }

    public boolean succeeded() {
        return error.isEmpty();
    }

    /** Returns whether the receiver rejected this particular event, as opposed to being unavailable. */
    boolean rejectsPayload() {
        return status == 400 || status == 413 || status == 422;
    }
}
