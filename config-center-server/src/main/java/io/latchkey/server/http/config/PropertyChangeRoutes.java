package io.latchkey.server.http.config;

import static io.vertx.core.http.HttpMethod.POST;

import io.latchkey.server.common.WorkerThrottle;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.format.PropertyDiff;
import io.latchkey.server.config.format.ValueFormat;
import io.latchkey.server.config.validation.FormatSettings;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.BodyFields;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.http.support.RequestBodyType;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.zab.tree.DataTree;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Compares the properties of two values that the caller supplies. Reads no stored value. */
public record PropertyChangeRoutes(HttpLoopContext loop, WorkerThrottle workers) {
    private static final String BEFORE = "before";
    private static final String AFTER = "after";

    public List<Endpoint> endpoints() {
        return List.of(Endpoint.of(
                        POST,
                        ConfigRoutes.NAMESPACE + "/property-changes",
                        RequiredPermission.someKeys(),
                        this::compare)
                .withBody(RequestBodyType.VALUES));
    }

    private void compare(ApiRequest request) {
        loop.requireServing();
        DataTree tree = loop.latest();
        request.respond(loop.expand(request, workers::run, () -> response(request, tree)));
    }

    private static ApiResponse response(ApiRequest request, DataTree tree) {
        JsonObject body = request.json(Set.of("key", BEFORE, AFTER));
        ConfigKey key = ReleaseBody.key(request.namespace(), BodyFields.text(body, "key"));
        // A declared format would reveal that a hidden key exists.
        ValueFormat format = request.caller().canReadKey(key.namespace(), key.key())
                ? FormatSettings.formatOf(tree, key)
                : ValueFormat.ofKey(key.key());
        PropertyDiff changes = PropertyDiff.between(key.key(), format, value(body, BEFORE), value(body, AFTER));
        return ApiResponse.ok(
                changes == null
                        ? new JsonObject()
                        : new JsonObject().put("properties", new JsonObject(changes.toMap())));
    }

    private static byte @Nullable [] value(JsonObject body, String field) {
        if (body.getValue(field) == null) {
            return null;
        }
        byte[] value = BodyFields.text(body, field, "").getBytes(StandardCharsets.UTF_8);
        if (value.length > ReleaseBody.VALUE_BYTES_MAX) {
            throw ProblemException.tooLarge(
                    "\"" + field + "\" exceeds the limit of " + ReleaseBody.VALUE_BYTES_MAX + " bytes");
        }
        return value;
    }
}
