package io.latchkey.bench;

import io.vertx.core.json.JsonObject;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Renews an HTTP lease like the Python and Node.js clients: after a third of its TTL, with a third of the remaining time
 * for each attempt, until five sixths have passed. The first attempt continues during the others.
 */
final class EmulatedLeaseClient extends EmulatedClient {
    private static final Pattern HEAD =
            Pattern.compile("(?is)HTTP/1.1 (\\d+) .*?\r\ncontent-length: (\\d+)(?=\r\n).*?\r\n\r\n");
    private static final long ATTEMPT_MS_MIN = 500;
    private static final long ATTEMPT_MS_MAX = 10_000;
    private static final int PAUSE_MS_MAX = 500;

    private final StringBuilder input = new StringBuilder();
    private @Nullable String lease;
    private boolean idle;
    private long sentNanos;
    private long firstSentNanos;
    private int failuresBefore;

    EmulatedLeaseClient(Settings settings) {
        super(settings);
    }

    @Override
    void begin() {
        long leftMs = settings.timeoutMs() * 5L / 6 - millisSinceRenewal();
        if (lease != null && leftMs <= 0) {
            startOver();
        }
        if (lease == null) {
            send("POST /api/v1/leases", "{\"ttlMs\":" + settings.timeoutMs() + "}", ATTEMPT_MS_MAX);
        } else {
            long shareMs = Math.max(leftMs / 3, Math.min(leftMs, ATTEMPT_MS_MIN));
            long timeoutMs = Math.min(shareMs, ATTEMPT_MS_MAX);
            boolean first = failures() == failuresBefore;
            send("PUT /api/v1/leases/" + lease + "/keep-alive", "", timeoutMs);
            if (first) {
                firstSentNanos = sentNanos;
                setTimer(timeoutMs, this::hedge);
            }
        }
    }

    @Override
    void onReturned() {
        input.setLength(0);
        sentNanos = firstSentNanos;
    }

    private void startOver() {
        onSessionLost();
        lease = null;
    }

    private void send(String target, String body, long timeoutMs) {
        idle = false;
        sentNanos = System.nanoTime();
        String request = target + " HTTP/1.1\r\nHost: 127.0.0.1\r\nAuthorization: Bearer " + settings.token()
                + "\r\nContent-Type: application/json\r\nContent-Length: " + body.length() + "\r\n\r\n" + body;
        withConnection(timeoutMs, connection -> connection.write(request.getBytes(StandardCharsets.US_ASCII)));
    }

    @Override
    void onBytes(byte[] bytes) {
        Matcher head = HEAD.matcher(input.append(new String(bytes, StandardCharsets.ISO_8859_1)));
        if (head.lookingAt() && input.length() - head.end() >= Integer.parseInt(head.group(2))) {
            int status = Integer.parseInt(head.group(1));
            String body = input.substring(head.end());
            input.setLength(0);
            onResponse(status, body);
        }
    }

    private void onResponse(int status, String body) {
        if (status == HttpURLConnection.HTTP_GONE) {
            startOver();
            begin();
        } else if (status >= HttpURLConnection.HTTP_MULT_CHOICE) {
            moveOn();
        } else {
            if (lease == null) {
                lease = new JsonObject(body).getString("lease");
            }
            onRenewed(sentNanos);
            idle = true;
            failuresBefore = failures();
            setTimer(settings.timeoutMs() / 3 - millisSinceRenewal(), this::begin);
        }
    }

    /** An idle client notices the failure only at its next renewal. */
    @Override
    void onDisconnected() {
        input.setLength(0);
        if (!idle) {
            boolean triedAll =
                    (failures() - failuresBefore) % settings.servers().size() == 0;
            setTimer(triedAll ? settings.network().random().nextInt(PAUSE_MS_MAX) : 0, this::begin);
        }
    }
}
