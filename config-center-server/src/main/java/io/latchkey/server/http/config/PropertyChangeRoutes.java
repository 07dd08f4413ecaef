package io.latchkey.server.http.config;

import static io.vertx.core.http.HttpMethod.POST;

import io.latchkey.server.api.document.Comparison;
import io.latchkey.server.api.document.ComparisonRequest;
import io.latchkey.server.common.ExpansionBudget;
import io.latchkey.server.common.WorkerThrottle;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.KeyIndex;
import io.latchkey.server.config.format.PropertyDiff;
import io.latchkey.server.config.format.ValueFormat;
import io.latchkey.server.config.split.PropertyOverrides;
import io.latchkey.server.config.validation.FormatSettings;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.http.support.RequestBodyType;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.zab.tree.DataTree;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares the properties of two values that the caller supplies, and finds the stored keys that override them. */
public record PropertyChangeRoutes(HttpLoopContext loop, WorkerThrottle workers) {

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

    private ApiResponse response(ApiRequest request, DataTree tree) {
        ComparisonRequest body = request.body(ComparisonRequest.class);
        ConfigKey key = ReleaseBody.key(request.namespace(), body.key());
        // A declared format would reveal that a hidden key exists.
        ValueFormat format = request.caller().canReadKey(key.namespace(), key.key())
                ? FormatSettings.formatOf(tree, key)
                : ValueFormat.ofKey(key.key());
        PropertyDiff changes = PropertyDiff.between(
                key.key(),
                format,
                value("before", body.before()),
                value("after", body.after()),
                overrides(request, tree, key, body));
        return ApiResponse.ok(new Comparison(changes));
    }

    /** Considers only the keys that the caller may read or has supplied. */
    private PropertyDiff.Overrides overrides(
            ApiRequest request, DataTree tree, ConfigKey file, ComparisonRequest body) {
        Set<String> written = keys(request, body.writtenKeys());
        Set<String> deleted = keys(request, body.deletedKeys());
        if (!PropertyOverrides.appliesTo(file.key())) {
            return PropertyDiff.Overrides.NONE;
        }
        List<String> untouched = KeyIndex.all(new ConfigTree(tree), file.namespace()).stream()
                .filter(key -> !written.contains(key) && !deleted.contains(key))
                .filter(key -> request.caller().canReadKey(file.namespace(), key))
                .toList();
        Map<String, byte[]> higher = new HashMap<>();
        for (String other : PropertyOverrides.higherFiles(file.key())) {
            byte[] value = untouched.contains(other)
                    ? loop.reader(tree, request.caller()).published(new ConfigKey(file.namespace(), other))
                    : null;
            if (value != null) {
                higher.put(other, value);
            }
        }
        return new PropertyOverrides(
                        Stream.concat(untouched.stream(), written.stream()).toList())
                .of(file.key(), higher);
    }

    private static Set<String> keys(ApiRequest request, List<String> names) {
        Set<String> keys = new HashSet<>();
        for (String name : names) {
            ExpansionBudget.chargeEntry(name, "");
            keys.add(ReleaseBody.key(request.namespace(), name).key());
        }
        return keys;
    }

    private static byte @Nullable [] value(String field, @Nullable String text) {
        if (text == null) {
            return null;
        }
        byte[] value = text.getBytes(StandardCharsets.UTF_8);
        if (value.length > ReleaseBody.VALUE_BYTES_MAX) {
            throw ProblemException.tooLarge(
                    "\"" + field + "\" exceeds the limit of " + ReleaseBody.VALUE_BYTES_MAX + " bytes");
        }
        return value;
    }
}
