package io.latchkey.server.http.config;

import static io.vertx.core.http.HttpMethod.POST;

import io.latchkey.server.api.document.JoinRequest;
import io.latchkey.server.api.document.JoinResult;
import io.latchkey.server.api.document.SplitRequest;
import io.latchkey.server.api.document.SplitResult;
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
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.http.support.RequestBodyType;
import io.latchkey.server.http.support.RequiredPermission;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/** Converts between one file and keys. The input is in the request, so no stored data is read or changed. */
public record SplitRoutes(HttpLoopContext loop, WorkerThrottle workers) {

    public List<Endpoint> endpoints() {
        return List.of(endpoint("/split", SplitRoutes::split), endpoint("/join", SplitRoutes::join));
    }

    private Endpoint endpoint(String path, Function<ApiRequest, Record> conversion) {
        return Endpoint.of(POST, ConfigRoutes.NAMESPACE + path, RequiredPermission.someKeys(), request -> {
                    loop.requireServing();
                    request.respond(
                            loop.expand(request, workers::run, () -> ApiResponse.ok(conversion.apply(request))));
                })
                .withBody(RequestBodyType.VALUES);
    }

    private static SplitResult split(ApiRequest request) {
        SplitRequest body = request.body(SplitRequest.class);
        String name = body.fileName();
        FileFormat format = body.format() == null ? FileFormat.ofFile(name) : format(body.format());
        ScalarMode scalars = ScalarMode.fromName(Objects.requireNonNullElse(body.yamlScalars(), "strict"));
        if (format == null) {
            throw ProblemException.badRequest("the name '" + name + "' implies no format; specify " + FileFormat.NAMES);
        } else if (scalars == null) {
            throw ProblemException.badRequest("\"yamlScalars\" must be " + ScalarMode.NAMES);
        }
        body.existingKeys().forEach(key -> ExpansionBudget.chargeEntry(key, key));
        try {
            SplitFile file = new FileSplitter(request.namespace(), body.existingKeys(), scalars)
                    .split(name, format, bytes("contentBase64", body.contentBase64()));
            List<SplitResult.Key> keys = ApiJson.list(
                    file.values().entrySet(),
                    each -> new SplitResult.Key(
                            each.getKey(), each.getValue(), file.descriptions().getOrDefault(each.getKey(), "")));
            return new SplitResult(keys, ApiJson.list(file.warnings(), warning -> warning));
        } catch (ConversionException e) {
            throw ProblemException.badRequest("cannot split " + name + ": " + e.getMessage());
        }
    }

    private static JoinResult join(ApiRequest request) {
        JoinRequest body = request.body(JoinRequest.class);
        Map<String, byte[]> values = new HashMap<>();
        Map<String, String> descriptions = new HashMap<>();
        for (JoinRequest.Key entry : body.keys()) {
            String key = ReleaseBody.key(request.namespace(), entry.key()).key();
            if (values.put(key, bytes("valueBase64", entry.valueBase64())) != null) {
                throw ProblemException.badRequest("\"keys\" must not list '" + key + "' twice");
            }
            descriptions.put(key, entry.description());
        }
        try {
            JoinedFile file = KeyJoiner.join(format(body.format()), values, descriptions);
            return new JoinResult(file.text(), file.warnings());
        } catch (ConversionException e) {
            throw ProblemException.badRequest("cannot export the keys as one file: " + e.getMessage());
        }
    }

    private static FileFormat format(String name) {
        FileFormat format = FileFormat.fromName(name);
        if (format == null) {
            throw ProblemException.badRequest("\"format\" must be " + FileFormat.NAMES + ", but is '" + name + "'");
        }
        return format;
    }

    private static byte[] bytes(String field, String base64) {
        try {
            return Base64.getDecoder().decode(base64);
        } catch (IllegalArgumentException e) {
            throw ProblemException.badRequest("\"" + field + "\" must be valid Base64");
        }
    }
}
