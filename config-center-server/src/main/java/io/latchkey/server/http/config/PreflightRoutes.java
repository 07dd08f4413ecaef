package io.latchkey.server.http.config;

import static io.vertx.core.http.HttpMethod.POST;

import io.latchkey.server.change.Preflight;
import io.latchkey.server.change.WriteSimulator.Simulation;
import io.latchkey.server.common.ExpansionBudget;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigWriteException;
import io.latchkey.server.config.release.PointInTime;
import io.latchkey.server.config.write.KeyWrite;
import io.latchkey.server.config.write.Provenance;
import io.latchkey.server.config.write.ReleaseWrite;
import io.latchkey.server.config.write.WriteCondition;
import io.latchkey.server.http.support.ApiJson;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.BodyFields;
import io.latchkey.server.http.support.ConfigReader;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.http.support.RequestBodyType;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.server.security.authz.Action;
import io.latchkey.zab.tree.DataTree;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Checks limits and retention for an operation of one or more releases, without changing anything. */
public record PreflightRoutes(HttpLoopContext loop) {
    private static final String RELEASES = "releases";
    private static final String UNDO = "undo";
    private static final String FORCE = "force";
    private static final String RESERVED_BYTES = "reservedBytes";
    private static final Set<String> FIELDS = Set.of(
            ReleaseBody.AUTHOR, ReleaseBody.COMMENT, RELEASES, UNDO, FORCE, PointInTimeRoutes.AT, RESERVED_BYTES);
    private static final int STEPS_MAX = 10_000;
    /** Not valid UTF-8, so a placeholder is unlikely to equal the current value, which would make the write a no-op. */
    private static final byte PLACEHOLDER = (byte) 0xfe;

    public List<Endpoint> endpoints() {
        return List.of(Endpoint.of(
                        POST,
                        ConfigRoutes.NAMESPACE + "/preflight",
                        RequiredPermission.someKeys(Action.WRITE),
                        this::check)
                .withBody(RequestBodyType.VALUES));
    }

    private void check(ApiRequest request) {
        loop.requireServing();
        DataTree tree = loop.latest();
        request.respond(loop.expand(request, () -> simulate(request, tree)));
    }

    private ApiResponse simulate(ApiRequest request, DataTree tree) {
        JsonObject body = request.json();
        BodyFields.checkFields(body, FIELDS);
        if (Stream.of(RELEASES, UNDO, PointInTimeRoutes.AT)
                        .filter(body::containsKey)
                        .count()
                != 1) {
            throw ProblemException.badRequest("the body must contain exactly one of \"releases\", \"undo\" and \"at\"");
        }
        if (!(body.getValue(RESERVED_BYTES, 0) instanceof Number reserved) || reserved.longValue() < 0) {
            throw ProblemException.badRequest("\"reservedBytes\" must be a non-negative number");
        }
        Provenance by = ConfigWriteService.provenance(request, body);
        long reservedBytes = Math.min(reserved.longValue(), Long.MAX_VALUE / 2);
        List<String> supplied = steps(body, RELEASES).stream()
                .flatMap(release ->
                        release instanceof JsonObject lengths ? lengths.fieldNames().stream() : Stream.empty())
                .toList();
        ConfigReader.Diagnostics diagnostics =
                loop.reader(tree, request.caller()).diagnostics(request.namespace(), supplied);
        try (Simulation simulation =
                loop.dependencies().simulator().start(tree, by, loop.wallClockMs(), reservedBytes)) {
            Preflight preflight = new Preflight(
                    simulation, request.namespace(), request.caller().authority());
            run(request, body, preflight);
            Preflight.Report report = preflight.report();
            return ApiResponse.ok(new JsonObject()
                    .put(RELEASES, report.releases())
                    .put("changed", report.changed())
                    .put("memoryBytes", report.memoryBytes())
                    .put("irreversible", ApiJson.array(report.irreversible(), diagnostics::render)));
        } catch (ConfigWriteException e) {
            throw diagnostics.render(e);
        }
    }

    private void run(ApiRequest request, JsonObject body, Preflight preflight) {
        String namespace = request.namespace();

        for (Object release : steps(body, RELEASES)) {
            preflight.publish(new ReleaseWrite.Publish(namespace, edits(namespace, release)));
        }
        boolean force = BodyFields.isTrue(body, FORCE);
        for (Object release : steps(body, UNDO)) {
            if (!(release instanceof Integer number)) {
                throw ProblemException.badRequest("\"undo\" must contain release numbers, but contains " + release);
            }
            preflight.rollBack(splitter -> new ReleaseWrite.Undo(namespace, number, force, Map.of(), splitter));
        }
        if (body.containsKey(PointInTimeRoutes.AT)) {
            PointInTime moment = PointInTimeRoutes.pointInTime(loop, BodyFields.text(body, PointInTimeRoutes.AT));
            preflight.rollBack(
                    splitter -> new ReleaseWrite.RestoreToPoint(namespace, moment, Map.of(), false, splitter));
        }
    }

    private static JsonArray steps(JsonObject body, String field) {
        if (!(body.getValue(field, new JsonArray()) instanceof JsonArray steps) || steps.size() > STEPS_MAX) {
            throw ProblemException.badRequest(
                    "\"" + field + "\" must be an array of at most " + STEPS_MAX + " elements");
        }
        return steps;
    }

    /** Limits depend only on the length of a value, so the request carries lengths. */
    private static List<KeyWrite> edits(String namespace, Object release) {
        if (!(release instanceof JsonObject lengths)) {
            throw ProblemException.badRequest(
                    "each of \"releases\" must be an object such as {\"pool.max\": 2, \"old\": null}");
        }
        List<KeyWrite> edits = new ArrayList<>();
        long bytes = 0;
        for (String name : lengths.fieldNames()) {
            ConfigKey key = ReleaseBody.key(namespace, name);

            ExpansionBudget.chargeEntry(name, "");
            Object given = lengths.getValue(name);
            byte[] value = null;
            if (given instanceof Integer length && length >= 0) {
                bytes += length;
                if (length > ReleaseBody.VALUE_BYTES_MAX) {
                    throw ProblemException.tooLarge("the value of key '" + name + "' has " + length
                            + " bytes; the limit is " + ReleaseBody.VALUE_BYTES_MAX);
                } else if (bytes > ReleaseWrite.BYTES_MAX) {
                    throw ProblemException.tooLarge(
                            "a release exceeds the limit of " + ReleaseWrite.BYTES_MAX + " bytes; split it");
                }
                ExpansionBudget.chargeCopy(2L * length);
                value = new byte[length];
                Arrays.fill(value, PLACEHOLDER);
            } else if (given != null) {
                throw ProblemException.badRequest(
                        "key '" + name + "' must have a length in bytes, or null for a deletion");
            }
            edits.add(new KeyWrite(key, value, WriteCondition.NONE));
        }
        return edits;
    }
}
