package io.latchkey.server.http.config;

import static io.vertx.core.http.HttpMethod.PUT;
import static java.util.Objects.requireNonNullElse;

import io.latchkey.server.api.config.NamespaceFormats;
import io.latchkey.server.api.config.NamespaceOptions;
import io.latchkey.server.api.config.Signature;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.NamespaceSettings;
import io.latchkey.server.config.ReviewSettings;
import io.latchkey.server.config.RolloutSettings;
import io.latchkey.server.config.format.CheckLevel;
import io.latchkey.server.config.format.JsonSchemaLinter;
import io.latchkey.server.config.format.ValueFormat;
import io.latchkey.server.config.namespace.NamespaceSettingsWrite;
import io.latchkey.server.config.validation.FormatSettings;
import io.latchkey.server.config.validation.FormatSettingsWrite;
import io.latchkey.server.config.write.ConfigWrite;
import io.latchkey.server.config.write.Provenance;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.http.support.RequestBodyType;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.zab.tree.DataTree;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Endpoints for namespace settings: description, review, rollouts, history retention, declared formats and the validation level.
 */
public record SettingsRoutes(HttpLoopContext loop, DraftPlans plans) {
    private static final String SETTINGS = ConfigRoutes.NAMESPACE + "/settings";
    private static final String FORMATS = ConfigRoutes.NAMESPACE + "/formats";
    private static final int ANY_VERSION = -1;
    private static final int DESCRIPTION_MAX = 2_000;

    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.read(SETTINGS, RequiredPermission.someKeys(), this::get),
                Endpoint.of(PUT, SETTINGS, RequiredPermission.namespace(Action.ADMINISTER), this::set)
                        .withBody(RequestBodyType.JSON),
                Endpoint.read(FORMATS, RequiredPermission.namespace(Action.READ), this::getFormats),
                Endpoint.of(PUT, FORMATS, RequiredPermission.namespace(Action.ADMINISTER), this::setFormats)
                        .withBody(RequestBodyType.JSON));
    }

    private void get(ApiRequest request) {
        String namespace = request.namespace();
        loop.read(request, tree -> {
            // The change that creates an overlay, or re-creates a deleted namespace, must already follow the plan.
            ConfigTree config = NamespaceSettings.rolloutPolicy(tree, namespace).required()
                    ? new ConfigTree(tree)
                    : ConfigRoutes.requireNamespace(tree, namespace);
            return ApiResponse.ok(describe(request, config));
        });
    }

    /** Includes the version for conditional updates, and the requirements that other namespaces impose. */
    private static NamespaceOptions describe(ApiRequest request, ConfigTree config) {
        NamespaceSettings settings = NamespaceSettings.of(config.tree(), request.namespace());
        RolloutSettings rollouts = settings.rollouts();
        return new NamespaceOptions(
                settings.description(),
                settings.color(),
                settings.review().needed(),
                settings.review().overlays(),
                new NamespaceOptions.Limits(
                        settings.releases(),
                        settings.releaseDays(),
                        settings.revisions(),
                        settings.revisionDays(),
                        settings.nodes(),
                        settings.bytes()),
                settings.auditReads(),
                rollouts.plan() == null ? null : Optional.ofNullable(DraftPlans.describe(rollouts.plan())),
                (rollouts.required() || !rollouts.overlays()) ? rollouts.overlays() : null,
                rollouts.required() ? true : null,
                config.writeCount(NamespaceSettings.path(request.namespace())),
                status(request, config.tree(), settings.review()),
                false,
                null);
    }

    private static NamespaceOptions.Status status(ApiRequest request, DataTree tree, ReviewSettings review) {
        String namespace = request.namespace();
        String base = otherNamespace(request, NamespaceSettings.rolloutNamespace(tree, namespace));
        return new NamespaceOptions.Status(
                review.endAskedBy(),
                review.endAsked(),
                otherNamespace(request, NamespaceSettings.reviewingNamespace(tree, namespace)),
                base,
                base == null
                        ? null
                        : DraftPlans.describe(
                                NamespaceSettings.rolloutPolicy(tree, namespace).plan()));
    }

    /** Returns the name as the caller may see it, or null unless it is that of another namespace. */
    private static @Nullable String otherNamespace(ApiRequest request, @Nullable String namespace) {
        if (namespace == null || namespace.equals(request.namespace())) {
            return null;
        }
        return request.caller().canReadAnyUnder(Resource.namespace(namespace)) ? namespace : "another namespace";
    }

    /** Omitted fields are reset to their defaults, except for the safety controls, which must not be disabled by accident. */
    private void set(ApiRequest request) {
        NamespaceOptions body = request.body(NamespaceOptions.class);
        String description = requireNonNullElse(body.description(), "");
        String color = requireNonNullElse(body.color(), "");
        if (description.length() > DESCRIPTION_MAX) {
            throw ProblemException.badRequest("the description must not exceed " + DESCRIPTION_MAX + " characters");
        } else if (!NamespaceSettings.COLORS.contains(color)) {
            throw ProblemException.badRequest("\"color\" must be empty or one of "
                    + String.join(", ", NamespaceSettings.COLORS.subList(1, NamespaceSettings.COLORS.size())));
        }
        if (Boolean.TRUE.equals(body.review()) && !request.caller().isAuthenticated()) {
            throw ProblemException.conflict(
                    "reviews require authentication to distinguish author and approver; create users and sign in first");
        }
        NamespaceOptions.Limits limits = body.limits();
        NamespaceSettings settings = new NamespaceSettings(
                description,
                color,
                NamespaceSettings.DEFAULT.review(),
                RolloutSettings.NONE,
                requireNonNullElse(limits.releases(), 0),
                requireNonNullElse(limits.releaseDays(), 0),
                requireNonNullElse(limits.revisions(), 0),
                requireNonNullElse(limits.revisionDays(), 0),
                requireNonNullElse(limits.nodes(), 0),
                requireNonNullElse(limits.bytes(), 0),
                requireNonNullElse(
                        body.auditReads(),
                        NamespaceSettings.of(loop.latest(), request.namespace()).auditReads()));
        boolean program = DraftRoutes.isProgram(request.caller());
        ConfigWrite write = new NamespaceSettingsWrite(
                request.namespace(),
                settings,
                body.review(),
                body.reviewOverlays(),
                rollouts(body),
                requireNonNullElse(body.version(), ANY_VERSION),
                program ? "" : DraftRoutes.person(request.caller()));
        new ConfigWriteService(loop)
                .applyAndRespond(
                        request,
                        new Signature(null, body.comment(), body.override()),
                        write,
                        done -> ApiResponse.ok(describe(request, done.after())));
    }

    private UnaryOperator<RolloutSettings> rollouts(NamespaceOptions body) {
        Optional<JsonObject> plan =
                body.rolloutPlan() == null ? null : body.rolloutPlan().map(plans::validateDefault);
        return now -> new RolloutSettings(
                plan == null ? now.plan() : plan.orElse(null),
                requireNonNullElse(body.rolloutRequired(), now.required()),
                requireNonNullElse(body.rolloutOverlays(), now.overlays()));
    }

    // Formats.

    private void getFormats(ApiRequest request) {
        String namespace = request.namespace();
        loop.read(request, tree -> ApiResponse.ok(formats(ConfigRoutes.requireNamespace(tree, namespace), namespace)));
    }

    private static NamespaceFormats formats(ConfigTree config, String namespace) {
        FormatSettings settings = FormatSettings.of(config.tree(), namespace);
        Map<String, NamespaceFormats.Declaration> keys = new LinkedHashMap<>();
        Stream.concat(settings.formats().keySet().stream(), settings.schemas().keySet().stream())
                .forEach(name -> {
                    ValueFormat format = settings.formats().get(name);
                    JsonObject schema = settings.schemas().get(name);
                    keys.put(
                            name,
                            new NamespaceFormats.Declaration(
                                    format == null ? null : format.externalName(),
                                    schema == null ? null : schema.getMap()));
                });
        return new NamespaceFormats(
                config.writeCount(FormatSettings.path(namespace)),
                settings.check().externalName(),
                keys);
    }

    private void setFormats(ApiRequest request) {
        NamespaceFormats body = request.body(NamespaceFormats.class);
        String namespace = request.namespace();
        Provenance by = ConfigWriteService.provenance(request, Signature.NONE);
        request.respond(request.context()
                .vertx()
                .executeBlocking(
                        () -> new FormatSettingsWrite(
                                namespace, formats(body), requireNonNullElse(body.version(), ANY_VERSION)),
                        false)
                .compose(write -> new ConfigWriteService(loop)
                        .apply(request, by, write, done -> ApiResponse.ok(formats(done.after(), namespace)))));
    }

    private static FormatSettings formats(NamespaceFormats body) {
        CheckLevel check = CheckLevel.fromName(requireNonNullElse(body.check(), CheckLevel.WARN.externalName()));
        if (check == null) {
            throw ProblemException.badRequest("\"check\" must be warn, refuse or everywhere");
        }

        Map<String, ValueFormat> formats = new HashMap<>();
        Map<String, JsonObject> schemas = new HashMap<>();
        Map<String, NamespaceFormats.Declaration> keys = requireNonNullElse(body.keys(), Map.of());
        keys.forEach((name, one) -> {
            if (one.format() == null && one.schema() == null) {
                throw ProblemException.badRequest("'" + name + "' must have a \"format\" or a \"schema\"");
            }
            if (one.format() != null) {
                formats.put(name, format(one.format()));
            }
            if (one.schema() != null) {
                schemas.put(name, schema(name, new JsonObject(one.schema())));
            }
        });
        return new FormatSettings(check, formats, schemas);
    }

    private static ValueFormat format(String word) {
        ValueFormat format = ValueFormat.fromName(word);
        if (format == null) {
            throw ProblemException.badRequest(
                    "unknown format '" + word + "': must be properties, yaml, json, toml, xml, text or any");
        }
        return format;
    }

    private static JsonObject schema(String name, JsonObject schema) {
        String problem = JsonSchemaLinter.validationError(schema);
        if (problem != null) {
            throw ProblemException.badRequest("invalid schema for '" + name + "': " + problem);
        }
        return schema;
    }
}
