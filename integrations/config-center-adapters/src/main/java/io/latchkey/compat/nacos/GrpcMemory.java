package io.latchkey.compat.nacos;

import io.latchkey.server.common.BufferCharge;
import io.latchkey.server.common.MemoryBudget;
import io.latchkey.server.common.MemoryLedger;
import io.latchkey.server.common.Reservation;
import io.latchkey.server.http.support.ConnectionSlot;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.grpc.server.GrpcServerRequest;
import java.util.Map;
import java.util.function.Supplier;

/** Charges the calls on the gRPC port to the server's memory ledger. Confined to the event loop. */
final class GrpcMemory {
    /** A request exists as bytes, as parsed JSON and as a transaction. */
    private static final int REQUEST_COPIES = 4;

    /** A response exists as a message and in the socket's buffer. */
    private static final int RESPONSE_COPIES = 2;

    private static final int RETRY_MS = 20;

    /** The total wait stays below the request timeout of Nacos clients, 3 s. */
    private static final int RETRIES_MAX = 120;

    private final Vertx vertx;
    private final MemoryLedger ledger;

    GrpcMemory(Vertx vertx, MemoryLedger ledger) {
        this.vertx = vertx;
        this.ledger = ledger;
    }

    /** Charges a call until its stream is closed, or responds with status 503 and returns false. */
    boolean admit(HttpServerRequest request) {
        long headers = 0;
        for (Map.Entry<String, String> header : request.headers()) {
            headers += header.getKey().length() + 2L * header.getValue().length();
        }
        Reservation memory = ledger.httpClients.tryReserve(MemoryBudget.HTTP_REQUEST_BYTES + headers);
        if (memory == null) {
            request.response().setStatusCode(503).end();
            return false;
        }
        request.response().closeHandler(closed -> memory.close());
        return true;
    }

    /**
     * Computes and sends the response to a unary call.
     *
     * @param repeatable whether the call only reads, so that its response can be dropped and computed again later
     * @param overloaded creates the response for a call that does not fit in memory
     */
    void serve(
            GrpcServerRequest<Buffer, Buffer> call,
            int requestBytes,
            boolean repeatable,
            Supplier<Future<Buffer>> response,
            Supplier<Buffer> overloaded) {
        Reservation memory = requestBytes <= BufferCharge.SMALL_BYTES
                ? ledger.httpBodies.reserve(0)
                : ledger.httpBodies.tryReserveItem((long) REQUEST_COPIES * requestBytes);
        if (memory == null) {
            call.response().end(overloaded.get());
            return;
        }
        fitting(response, repeatable ? RETRIES_MAX : 0).onComplete(done -> {
            memory.close();
            send(call, done.succeeded() ? done.result() : overloaded.get());
        });
    }

    private Future<Buffer> fitting(Supplier<Future<Buffer>> response, int retries) {
        return response.get().compose(message -> {
            long bytes = charged(message);
            return bytes == 0 || ledger.responses.hasCapacityForItem(bytes)
                    ? Future.succeededFuture(message)
                    : retry(response, bytes, retries);
        });
    }

    private Future<Buffer> retry(Supplier<Future<Buffer>> response, long bytes, int retries) {
        if (retries == 0) {
            ledger.responses.rejected();
            return Future.failedFuture("the memory for unsent responses is exhausted");
        }
        return vertx.timer(RETRY_MS)
                .compose(elapsed -> ledger.responses.hasCapacityForItem(bytes)
                        ? fitting(response, retries - 1)
                        : retry(response, bytes, retries - 1));
    }

    private static long charged(Buffer message) {
        return message.length() <= BufferCharge.SMALL_BYTES ? 0 : (long) RESPONSE_COPIES * message.length();
    }

    private void send(GrpcServerRequest<Buffer, Buffer> call, Buffer message) {
        long bytes = charged(message);
        Future<Void> sent = call.response().end(message);
        if (bytes == 0) {
            return;
        }
        Reservation memory = ledger.responses.reserve(bytes);
        // Progress within a message is not visible, so allow more time than for a stalled connection elsewhere.
        long timer = vertx.setPeriodic(2L * MemoryLedger.STALL_MS, tick -> {
            ConnectionSlot slot = ConnectionSlot.of(call.connection());
            if (slot != null && !ledger.responses.hasCapacity(bytes + ledger.responses.limit() / 4)) {
                ledger.responses.rejected();
                slot.close();
            }
        });
        sent.onComplete(done -> {
            vertx.cancelTimer(timer);
            memory.close();
        });
    }
}
