package io.latchkey.cli.access;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.latchkey.client.testing.Waiting;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.PemTrustOptions;
import java.nio.file.Path;

/**
 * One request to the Nacos gRPC port over TLS, on a new connection.
 *
 * @param token an access token, or empty
 */
record NacosGrpcCall(Vertx vertx, int port, Path ca, String token) {
    private static final int FRAME_HEADER_BYTES = 5;
    private static final int NOT_SET_UP = 301;

    /** Returns the response's error code, which is 0 on success. */
    int send(String type, JsonObject body) throws Exception {
        HttpClientAgent client = vertx.createHttpClient(new HttpClientOptions()
                .setProtocolVersion(HttpVersion.HTTP_2)
                .setUseAlpn(true)
                .setSsl(true)
                .setTrustOptions(new PemTrustOptions().addCertPath(ca.toString())));
        try {
            open(client, "/BiRequestStream/requestBiStream")
                    .setChunked(true)
                    .write(frame("ConnectionSetupRequest", new JsonObject()));
            int code;
            do { // The stream is a separate request, and may arrive later.
                Buffer reply = Waiting.get(open(client, "/Request/request")
                        .send(frame(type, body))
                        .compose(HttpClientResponse::body)
                        .toCompletionStage());
                ByteString payload = ByteString.copyFrom(reply.getBytes(FRAME_HEADER_BYTES, reply.length()));
                code = new JsonObject(read(read(payload, 3), 2).toStringUtf8()).getInteger("errorCode", 0);
            } while (code == NOT_SET_UP);
            return code;
        } finally {
            client.close();
        }
    }

    private HttpClientRequest open(HttpClientAgent client, String method) throws Exception {
        return Waiting.get(client.request(HttpMethod.POST, port, "localhost", method)
                        .toCompletionStage())
                .putHeader("Content-Type", "application/grpc");
    }

    /** Encodes Nacos's message {@code Payload}: metadata with a type and headers, and a JSON body. */
    private Buffer frame(String type, JsonObject body) {
        ByteString header = field(1, "accessToken").concat(field(2, token));
        ByteString payload =
                field(2, field(3, type).concat(field(7, header))).concat(field(3, field(2, body.encode())));
        return Buffer.buffer().appendByte((byte) 0).appendInt(payload.size()).appendBytes(payload.toByteArray());
    }

    private static ByteString field(int number, String value) {
        return field(number, ByteString.copyFromUtf8(value));
    }

    private static ByteString field(int number, ByteString value) {
        return UnknownFieldSet.newBuilder()
                .mergeLengthDelimitedField(number, value)
                .build()
                .toByteString();
    }

    private static ByteString read(ByteString message, int field) throws Exception {
        return UnknownFieldSet.parseFrom(message)
                .getField(field)
                .getLengthDelimitedList()
                .getFirst();
    }
}
