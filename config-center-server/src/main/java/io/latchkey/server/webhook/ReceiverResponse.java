package io.latchkey.server.webhook;

import io.netty.handler.codec.DateFormatter;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.util.Date;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Interprets a receiver's response. Some services report errors in the body of a 2xx response. */
final class ReceiverResponse {
    /** Limits how long a receiver can suspend its queue. */
    private static final long PAUSE_MS_MAX = TimeUnit.HOURS.toMillis(1);

    private static final int BODY_BYTES_MAX = 16 << 10;
    private static final Pattern SECONDS = Pattern.compile("\\d+(\\.\\d+)?");
    private static final Pattern TEAMS_ERROR = Pattern.compile("returned HTTP error (\\d{3})");

    /** DingTalk's codes for prohibited or oversized content. */
    private static final Set<Integer> CONTENT_ERRORS = Set.of(430101, 430102, 430103, 430104, 460101);

    private final int status;
    private final MultiMap headers;
    private final Buffer body = Buffer.buffer();

    ReceiverResponse(int status, MultiMap headers) {
        this.status = status;
        this.headers = headers;
    }

    /** Retains only the start of a large body. */
    void append(Buffer chunk) {
        body.appendBuffer(chunk, 0, Math.min(chunk.length(), BODY_BYTES_MAX - body.length()));
    }

    AttemptResult result(WebhookFormat format, long nowMs) {
        AttemptResult result = switch (format) {
            case STANDARD, GITHUB -> AttemptResult.ofStatus(status);
            case SLACK ->
                json().getValue("ok") instanceof Boolean ok && !ok
                        ? failure("an error in the body")
                        : AttemptResult.ofStatus(status);
            case TEAMS -> {
                Matcher error = TEAMS_ERROR.matcher(body.toString());
                yield error.find() ? failure("error code " + error.group(1)) : AttemptResult.ofStatus(status);
            }
            case DINGTALK -> ofCode(json().getValue("errcode"));
            case FEISHU -> ofCode(json().getValue("code", json().getValue("StatusCode")));
        };
        return result.succeeded()
                ? result
                : result.withRetryAfter(Math.clamp(requestedPauseMs(nowMs), 0, PAUSE_MS_MAX));
    }

    /** Only the code 0 confirms a delivery. The service's message is omitted, because it can quote the request. */
    private AttemptResult ofCode(@Nullable Object value) {
        AttemptResult plain = AttemptResult.ofStatus(status);
        if (!String.valueOf(value).matches("-?\\d{1,9}")) {
            return plain.succeeded() ? failure("no result code; check the URL and the format") : plain;
        }
        int code = Integer.parseInt(String.valueOf(value));
        // The status does not identify a rejected event, because Feishu also uses 400 for rate limits.
        return code == 0
                ? plain
                : new AttemptResult(status, failure("error code " + code).error(), CONTENT_ERRORS.contains(code), 0);
    }

    private AttemptResult failure(String detail) {
        return new AttemptResult(status, "HTTP " + status + " with " + detail);
    }

    /** Returns an empty object if the body is not a JSON object. */
    private JsonObject json() {
        try {
            return body.toString().strip().startsWith("{") ? new JsonObject(body) : new JsonObject();
        } catch (DecodeException e) {
            return new JsonObject();
        }
    }

    /** A point in time is compared with the receiver's clock, which can differ from this server's. */
    private long requestedPauseMs(long nowMs) {
        long receiverMs = dateMs(header("date"), nowMs);
        String retryAfter = header("retry-after");
        if (retryAfter.isEmpty() && header("x-ratelimit-remaining").equals("0")) { // GitHub's primary rate limit.
            return secondsAsMs(header("x-ratelimit-reset")) - receiverMs;
        }
        return SECONDS.matcher(retryAfter).matches()
                ? secondsAsMs(retryAfter)
                : dateMs(retryAfter, receiverMs) - receiverMs;
    }

    private String header(String name) {
        return Objects.requireNonNullElse(headers.get(name), "").strip();
    }

    /** Saturates instead of overflowing. Returns 0 for invalid text. */
    private static long secondsAsMs(String text) {
        return SECONDS.matcher(text).matches() ? (long) Math.ceil(Double.parseDouble(text) * 1_000) : 0;
    }

    private static long dateMs(String text, long otherwiseMs) {
        Date date = text.length() > 64 ? null : DateFormatter.parseHttpDate(text); // Netty throws for longer text.
        return date == null ? otherwiseMs : date.toInstant().toEpochMilli();
    }
}
