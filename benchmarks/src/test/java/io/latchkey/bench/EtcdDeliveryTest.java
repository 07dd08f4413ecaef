package io.latchkey.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.bench.MeasurementSeries.Slice;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Runs against a fake etcd gRPC server. */
class EtcdDeliveryTest {
    private static final int WATCHERS = 5;
    private static final String KEY = "/latchkey-bench-delivery-";

    private final Vertx vertx = Vertx.vertx();
    private final List<HttpServerResponse> watches = new CopyOnWriteArrayList<>();
    private final ConcurrentLinkedQueue<Buffer> puts = new ConcurrentLinkedQueue<>();
    private volatile String putStatus = "0";
    private final HttpServer server = vertx.createHttpServer()
            .requestHandler(this::respond)
            .listen(0, "127.0.0.1")
            .await();

    @AfterEach
    void stop() {
        vertx.close().await();
    }

    private void respond(HttpServerRequest request) {
        HttpServerResponse response = request.response().setChunked(true);
        response.putHeader("content-type", "application/grpc");
        if (request.path().equals("/etcdserverpb.Watch/Watch")) {
            request.handler(created -> {
                watches.add(response);
                response.write(message(20));
            });
        } else if (request.path().equals("/etcdserverpb.KV/Put")) {
            request.body().onSuccess(put -> {
                puts.add(put);
                Buffer event = message(1_100);
                watches.forEach(watch -> {
                    watch.write(event.slice(0, 3)); // a message may be fragmented
                    watch.write(event.slice(3, event.length()));
                });
                response.write(message(10));
                response.putTrailer("grpc-status", putStatus).end();
            });
        }
    }

    private static Buffer message(int bytes) {
        return Buffer.buffer().appendByte((byte) 0).appendInt(bytes).appendBytes(new byte[bytes]);
    }

    private LoadGenerator open(FanOut.CompletionMode mode) throws IOException {
        return new EtcdServers("etcd")
                .open(
                        List.of(new InetSocketAddress("127.0.0.1", server.actualPort())),
                        new DeliveryWorkload(WATCHERS, mode));
    }

    @Test
    void every_put_reaches_every_watcher() throws IOException {
        try (LoadGenerator load = open(FanOut.CompletionMode.LAST_HAS_IT)) {
            Slice slice = load.run(0, 0.1, () -> 0);
            assertThat(slice.operations()).isPositive().isLessThanOrEqualTo(puts.size());
        }
        assertThat(watches).hasSize(WATCHERS);
        // PutRequest in Protocol Buffers: field 1 is the key, field 2 a value of 1,024 bytes
        Buffer put = puts.element();
        int keyBytes = put.getByte(6);
        assertThat(put.getByte(5)).isEqualTo((byte) 0x0a);
        assertThat(put.getString(7, 7 + keyBytes)).startsWith(KEY);
        assertThat(put.getBytes(7 + keyBytes, 10 + keyBytes)).containsExactly(0x12, 0x80, 0x08);
        assertThat(put.length()).isEqualTo(10 + keyBytes + DeliveryWorkload.VALUE_BYTES);
    }

    @Test
    void rejected_put_fails_the_run() throws IOException {
        putStatus = "14";
        try (LoadGenerator load = open(FanOut.CompletionMode.EACH_HAS_IT)) {
            assertThatThrownBy(() -> load.run(0, 0.1, () -> 0))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("status 14");
        }
    }
}
