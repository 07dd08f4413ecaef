package io.latchkey.server.http.config;

import static io.vertx.core.http.HttpMethod.POST;

import io.latchkey.server.common.ExpansionBudget;
import io.latchkey.server.common.WorkerThrottle;
import io.latchkey.server.config.split.ConversionException;
import io.latchkey.server.config.split.FileFormat;
import io.latchkey.server.config.split.FileSplitter;
import io.latchkey.server.config.split.JoinedFile;
import io.latchkey.server.config.split.KeyJoiner;
import io.latchkey.server.config.split.ScalarMode;
import io.latchkey.server.config.split.SplitFile;
import io.latchkey.server.http.support.ApiJson;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.BodyFields;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.http.support.RequestBodyType;
import io.latchkey.server.http.support.RequiredPermission;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Converts between one file and keys. The input is in the request, so no stored data is read or changed. */
public record SplitRoutes(HttpLoopContext loop, WorkerThrottle workers) {
    private static final String FORMAT = "format";
    private static final String KEYS = "keys";
    private static final String KEY = "key";
    private static final String VALUE_BASE64 = "valueBase64";
    private static final String DESCRIPTION = "description";

    public List<Endpoint> endpoints() {
        return List.of(endpoint("/split", SplitRoutes::split), endpoint("/join", SplitRoutes::join));
    }

    private Endpoint endpoint(String path, Function<ApiRequest, JsonObject> conversion) {
        return Endpoint.of(POST, ConfigRoutes.NAMESPACE + path, RequiredPermission.someKeys(), request -> {
                    loop.requireServing();
                    request.respond(
                            loop.expand(request, workers::run, () -> ApiResponse.ok(conversion.apply(request))));
                })
                .withBody(RequestBodyType.VALUES);
    }

    private static JsonObject split(ApiRequest request) {
        JsonObject body = request.json(Set.of("fileName", "contentBase64", FORMAT, "yamlScalars", "existingKeys"));
        String name = BodyFields.text(body, "fileName");
        FileFormat format = body.containsKey(FORMAT) ? format(body) : FileFormat.ofFile(name);
        ScalarMode scalars = ScalarMode.fromName(BodyFields.text(body, "yamlScalars", "strict"));
        if (format == null) {
            throw ProblemException.badRequest("the name '" + name + "' implies no format; specify " + FileFormat.NAMES);
        } else if (scalars == null) {
            throw ProblemException.badRequest("\"yamlScalars\" must be " + ScalarMode.NAMES);
        }
        List<String> existing = body.containsKey("existingKeys") ? BodyFields.texts(body, "existingKeys") : List.of();
        existing.forEach(key -> ExpansionBudget.chargeEntry(key, key));
        try {
            SplitFile file = new FileSplitter(request.namespace(), existing, scalars)
                    .split(name, format, bytes(body, "contentBase64"));
            JsonArray keys = ApiJson.array(
                    file.values().entrySet(),
                    each -> new JsonObject()
                            .put(KEY, each.getKey())
                            .put("value", each.getValue())
                            .put(DESCRIPTION, file.descriptions().getOrDefault(each.getKey(), "")));
            return new JsonObject().put(KEYS, keys).put("warnings", ApiJson.array(file.warnings(), warning -> warning));
        } catch (ConversionException e) {
            throw ProblemException.badRequest("cannot split " + name + ": " + e.getMessage());
        }
    }

    private static JsonObject join(ApiRequest request) {
        JsonObject body = request.json(Set.of(FORMAT, KEYS));
        if (!(body.getValue(KEYS) instanceof JsonArray keys)) {
            throw ProblemException.badRequest("\"keys\" must be an array");
        }
        Map<String, byte[]> values = new HashMap<>();
        Map<String, String> descriptions = new HashMap<>();
        for (Object each : keys) {
            if (!(each instanceof JsonObject entry)) {
                throw ProblemException.badRequest(
                        "each of \"keys\" must be an object with \"key\" and \"valueBase64\"");
            }
            BodyFields.checkFields(entry, Set.of(KEY, VALUE_BASE64, DESCRIPTION));
            String key = ReleaseBody.key(request.namespace(), BodyFields.text(entry, KEY))
                    .key();
            if (values.put(key, bytes(entry, VALUE_BASE64)) != null) {
                throw ProblemException.badRequest("\"keys\" must not list '" + key + "' twice");
            }
            descriptions.put(key, BodyFields.text(entry, DESCRIPTION, ""));
        }
        try {
            JoinedFile file = KeyJoiner.join(format(body), values, descriptions);
            return new JsonObject().put("content", file.text()).put("warnings", new JsonArray(file.warnings()));
        } catch (ConversionException e) {
            throw ProblemException.badRequest("cannot export the keys as one file: " + e.getMessage());
        }
    }

    private static FileFormat format(JsonObject body) {
        String name = BodyFields.text(body, FORMAT);
        FileFormat format = FileFormat.fromName(name);
        if (format == null) {
            throw ProblemException.badRequest("\"format\" must be " + FileFormat.NAMES + ", but is '" + name + "'");
        }
        return format;
    }

    private static byte[] bytes(JsonObject body, String field) {
        try {
            return Base64.getDecoder().decode(BodyFields.text(body, field, ""));
        } catch (IllegalArgumentException e) {
            throw ProblemException.badRequest("\"" + field + "\" must be valid Base64");
        }
    }
}
