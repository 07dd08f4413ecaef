package io.latchkey.compat.nacos;

import io.latchkey.server.http.support.ProblemException;
import io.latchkey.zab.testing.FuzzTarget;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;

/** Fuzz target for the messages and parameters of Nacos clients. */
public final class NacosFuzzTarget {
    private NacosFuzzTarget() {}

    public static FuzzTarget create() {
        JsonObject body = GrpcConnection.key("shop", "a.yaml").put("list", new JsonArray("[1.5, null, {}]"));
        Buffer message = new GrpcPayload("ConfigQueryRequest", Map.of("accessToken", "x"), body).write();
        return FuzzTarget.anyOf(
                new FuzzTarget(List.of(message.getBytes()), NacosFuzzTarget::readMessage),
                new FuzzTarget(
                        List.of(body.toBuffer().getBytes()), json -> readMessage(GrpcPayloadTest.withBody(json))),
                FuzzTarget.ofText(NacosFuzzTarget::readListeningConfigs, "a\2PAY\2md5\2shop\1b\2\2\1"));
    }

    private static boolean readMessage(byte[] bytes) {
        try {
            GrpcPayload message = GrpcPayload.read(Buffer.buffer(bytes));
            message.write(); // A response echoes fields of the request.
            NacosKey.of(message.body()).toPublishableKey();
            return true;
        } catch (GrpcPayload.MalformedPayloadException | ProblemException e) {
            return false;
        }
    }

    private static boolean readListeningConfigs(String text) {
        try {
            NacosKey.parseListeningConfigs(text).forEach(each -> each.key().toConfigKey());
            return true;
        } catch (ProblemException e) {
            return false;
        }
    }
}
