package io.latchkey.server.http.config;

import static io.vertx.core.http.HttpMethod.POST;

import io.latchkey.server.api.config.PreflightRequest;
import io.latchkey.server.api.config.PreflightResult;
import io.latchkey.server.api.config.Signature;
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
import io.latchkey.server.http.support.ConfigReader;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.http.support.RequestBodyType;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.server.security.authz.Action;
import io.latchkey.zab.tree.DataTree;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks limits and retention for an operation of one or more releases, without changing anything. */
public record PreflightRoutes(HttpLoopContext loop) {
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
        PreflightRequest body = request.body(PreflightRequest.class);
        if (Stream.of(body.releases(), body.undo(), body.at())
                        .filter(Objects::nonNull)
                        .count()
                != 1) {
            throw ProblemException.badRequest("the body must contain exactly one of \"releases\", \"undo\" and \"at\"");
        }
        Provenance by = ConfigWriteService.provenance(request, new Signature(body.author(), body.comment(), false));
        long reservedBytes = Math.min(body.reservedBytes(), Long.MAX_VALUE / 2);
        List<String> supplied = steps("releases", body.releases()).stream()
                .flatMap(lengths -> lengths.keySet().stream())
                .toList();
        ConfigReader.Diagnostics diagnostics =
                loop.reader(tree, request.caller()).diagnostics(request.namespace(), supplied);
        try (Simulation simulation =
                loop.dependencies().simulator().start(tree, by, loop.wallClockMs(), reservedBytes)) {
            Preflight preflight = new Preflight(
                    simulation, request.namespace(), request.caller().authority());
            run(request, body, preflight);
            Preflight.Report report = preflight.report();
            return ApiResponse.ok(new PreflightResult(
                    report.releases(),
                    report.changed(),
                    report.memoryBytes(),
                    ApiJson.list(report.irreversible(), diagnostics::render)));
        } catch (ConfigWriteException e) {
            throw diagnostics.render(e);
        }
    }

    private void run(ApiRequest request, PreflightRequest body, Preflight preflight) {
        String namespace = request.namespace();

        for (Map<String, Object> release : steps("releases", body.releases())) {
            preflight.publish(new ReleaseWrite.Publish(namespace, edits(namespace, release)));
        }
        for (int number : steps("undo", body.undo())) {
            preflight.rollBack(splitter -> new ReleaseWrite.Undo(namespace, number, body.force(), Map.of(), splitter));
        }
        if (body.at() != null) {
            PointInTime moment = PointInTimeRoutes.pointInTime(loop, body.at());
            preflight.rollBack(
                    splitter -> new ReleaseWrite.RestoreToPoint(namespace, moment, Map.of(), false, splitter));
        }
    }

    private static <T> List<T> steps(String field, @Nullable List<T> steps) {
        if (steps != null && steps.size() > STEPS_MAX) {
            throw ProblemException.badRequest(
                    "\"" + field + "\" must be an array of at most " + STEPS_MAX + " elements");
        }
        return steps == null ? List.of() : steps;
    }

    /** Limits depend only on the length of a value, so the request carries lengths. */
    private static List<KeyWrite> edits(String namespace, Map<String, Object> lengths) {
        List<KeyWrite> edits = new ArrayList<>();
        long bytes = 0;
        for (String name : lengths.keySet()) {
            ConfigKey key = ReleaseBody.key(namespace, name);

            ExpansionBudget.chargeEntry(name, "");
            Object given = lengths.get(name);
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
