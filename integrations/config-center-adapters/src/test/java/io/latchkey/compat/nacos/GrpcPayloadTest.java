package io.latchkey.compat.nacos;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.CodedOutputStream;
import io.latchkey.zab.testing.Allocation;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Any client that can connect can send a message of 4 MB. */
class GrpcPayloadTest {
    private static final int BYTES = 4_000_000;

    static byte[] withBody(byte[] json) throws IOException {
        return field(3, field(2, json));
    }

    private static byte[] field(int number, byte[] value) throws IOException {
        byte[] field = new byte[CodedOutputStream.computeByteArraySize(number, value)];
        CodedOutputStream.newInstance(field).writeByteArray(number, value);
        return field;
    }

    @Test
    void unknown_fields_are_skipped_without_allocation() throws Exception {
        byte[] message = new byte[BYTES];
        CodedOutputStream out = CodedOutputStream.newInstance(message);
        for (int number = 1 << 18; out.spaceLeft() > 0; number++) {
            out.writeBool(number, true);
        }
        Buffer bytes = Buffer.buffer(message);

        assertThat(Allocation.of(() -> GrpcPayload.read(bytes))).isLessThan(3L * BYTES);
    }

    @Test
    void deeply_nested_groups_are_rejected() {
        byte[] message = new byte[BYTES];
        Arrays.fill(message, (byte) 0x0b); // Starts a group in field 1.

        assertThatThrownBy(() -> GrpcPayload.read(Buffer.buffer(message)))
                .isInstanceOf(GrpcPayload.MalformedPayloadException.class);
    }

    @Test
    void body_with_a_million_values_is_rejected() throws IOException {
        byte[] message = withBody(("{\"a\":[" + "{},".repeat(1_000_000) + "{}]}").getBytes(UTF_8));

        assertThatThrownBy(() -> GrpcPayload.read(Buffer.buffer(message)))
                .isInstanceOf(GrpcPayload.MalformedPayloadException.class)
                .hasMessageContaining("150000 JSON tokens");
    }

    @Test
    void message_with_too_many_headers_is_rejected() {
        Map<String, String> headers = IntStream.range(0, 101).boxed().collect(Collectors.toMap(i -> "h" + i, i -> ""));

        assertThatThrownBy(() -> GrpcPayload.read(new GrpcPayload("", headers, new JsonObject()).write()))
                .isInstanceOf(GrpcPayload.MalformedPayloadException.class)
                .hasMessageContaining("100 times");
    }

    @Test
    void largest_listen_request_round_trips() throws Exception {
        JsonArray contexts = new JsonArray();
        for (int i = 0; i < 10_000; i++) {
            contexts.add(GrpcConnection.key("shop", "key" + i).put("md5", ""));
        }
        GrpcPayload request = new GrpcPayload(
                "ConfigBatchListenRequest",
                Map.of("accessToken", "x"),
                new JsonObject().put("configListenContexts", contexts));

        assertThat(GrpcPayload.read(request.write())).isEqualTo(request);
    }
}
