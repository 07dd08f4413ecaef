package io.latchkey.server.http.config;

import static io.vertx.core.http.HttpMethod.PUT;

import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.NamespaceSettings;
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
import io.latchkey.server.http.support.BodyFields;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.http.support.RequestBodyType;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.Resource;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Endpoints for namespace settings: description, review, rollouts, history retention, declared formats and the validation level.
 */
public record SettingsRoutes(HttpLoopContext loop, DraftPlans plans) {
    private static final String SETTINGS = ConfigRoutes.NAMESPACE + "/settings";
    private static final String FORMATS = ConfigRoutes.NAMESPACE + "/formats";
    private static final String CHECK = "check";
    private static final String KEYS = "keys";
    private static final String FORMAT = "format";
    private static final String SCHEMA = "schema";
    private static final String VERSION = BodyFields.VERSION;
    private static final String BECAUSE_OF = "reviewedBecauseOf";
    private static final String ROLLOUT_BECAUSE_OF = "rolloutRequiredBecauseOf";
    private static final String INHERITED_PLAN = "inheritedRolloutPlan";
    private static final Set<String> FIELDS = NamespaceSettings.DEFAULT
            .json()
            .putNull(VERSION)
            .putNull(BECAUSE_OF)
            .putNull(ROLLOUT_BECAUSE_OF)
            .putNull(INHERITED_PLAN)
            .putNull(RolloutSettings.OVERLAYS)
            .putNull(RolloutSettings.PLAN)
            .putNull(RolloutSettings.REQUIRED)
            .putNull(ReleaseBody.OVERRIDE)
            .putNull(ReleaseBody.COMMENT)
            .fieldNames();
    private static final int DESCRIPTION_MAX = 2_000;
    private static final int KEPT_MAX = 10_000;
    private static final int DAYS_MAX = 36_500;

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
            return ApiResponse.ok(json(request, config));
        });
    }

    /** Includes the version for conditional updates, and the requirements that other namespaces impose. */
    private JsonObject json(ApiRequest request, ConfigTree config) {
        String namespace = request.namespace();
        JsonObject json = NamespaceSettings.of(config.tree(), namespace)
                .json()
                .put(VERSION, config.writeCount(NamespaceSettings.path(namespace)));
        String because = NamespaceSettings.reviewingNamespace(config.tree(), namespace);
        if (because != null && !because.equals(namespace)) {
            json.put(BECAUSE_OF, visibleName(request, because));
        }
        String base = NamespaceSettings.rolloutNamespace(config.tree(), namespace);
        if (base != null && !base.equals(namespace)) {
            JsonObject plan =
                    NamespaceSettings.of(config.tree(), base).rollouts().plan();
            json.put(ROLLOUT_BECAUSE_OF, visibleName(request, base));
            return plan == null ? json : json.put(INHERITED_PLAN, plan.copy());
        }
        return json;
    }

    private static String visibleName(ApiRequest request, String namespace) {
        return request.caller().canReadAnyUnder(Resource.namespace(namespace)) ? namespace : "another namespace";
    }

    /** Omitted fields are reset to their defaults, except for the safety controls, which must not be disabled by accident. */
    private void set(ApiRequest request) {
        JsonObject body = request.json(FIELDS);
        String description = BodyFields.text(body, "description", "");
        if (description.length() > DESCRIPTION_MAX) {
            throw ProblemException.badRequest("the description must not exceed " + DESCRIPTION_MAX + " characters");
        } else if (!NamespaceSettings.COLORS.contains(BodyFields.text(body, "color", ""))) {
            throw ProblemException.badRequest("\"color\" must be empty or one of "
                    + String.join(", ", NamespaceSettings.COLORS.subList(1, NamespaceSettings.COLORS.size())));
        }
        Boolean review = optionalBoolean(body, "review");
        if (Boolean.TRUE.equals(review) && !request.caller().isAuthenticated()) {
            throw ProblemException.conflict(
                    "reviews require authentication to distinguish author and approver; create users and sign in first");
        }
        Boolean auditReads = optionalBoolean(body, "auditReads");
        NamespaceSettings settings = new NamespaceSettings(
                description,
                BodyFields.text(body, "color", ""),
                NamespaceSettings.DEFAULT.review(),
                RolloutSettings.NONE,
                BodyFields.number(body, "releases", 0, KEPT_MAX, 0),
                BodyFields.number(body, "releaseDays", 0, DAYS_MAX, 0),
                BodyFields.number(body, "revisions", 0, KEPT_MAX, 0),
                BodyFields.number(body, "revisionDays", 0, DAYS_MAX, 0),
                BodyFields.number(body, "nodes", 0, Integer.MAX_VALUE, 0),
                BodyFields.number(body, "bytes", 0, Integer.MAX_VALUE, 0),
                auditReads == null
                        ? NamespaceSettings.of(loop.latest(), request.namespace())
                                .auditReads()
                        : auditReads);
        boolean program = DraftRoutes.isProgram(request.caller());
        ConfigWrite write = new NamespaceSettingsWrite(
                request.namespace(),
                settings,
                review,
                optionalBoolean(body, "reviewOverlays"),
                rollouts(body),
                BodyFields.expectedVersion(body),
                program ? "" : DraftRoutes.person(request.caller()));
        new ConfigWriteService(loop)
                .applyAndRespond(request, body, write, done -> ApiResponse.ok(json(request, done.after())));
    }

    private UnaryOperator<RolloutSettings> rollouts(JsonObject body) {
        Object given = body.getValue(RolloutSettings.PLAN);
        if (given != null && !(given instanceof JsonObject)) {
            throw ProblemException.badRequest(
                    "\"rolloutPlan\" must be null or an object such as {\"steps\": [\"1\", \"25%\", \"all\"]}");
        }
        JsonObject plan = given == null ? null : plans.validateDefault((JsonObject) given);
        boolean replacesPlan = body.containsKey(RolloutSettings.PLAN);
        Boolean required = optionalBoolean(body, RolloutSettings.REQUIRED);
        Boolean overlays = optionalBoolean(body, RolloutSettings.OVERLAYS);
        return now -> new RolloutSettings(
                replacesPlan ? plan : now.plan(),
                required == null ? now.required() : required,
                overlays == null ? now.overlays() : overlays);
    }

    private static @Nullable Boolean optionalBoolean(JsonObject body, String field) {
        return body.getValue(field) == null ? null : BodyFields.isTrue(body, field);
    }

    // Formats.

    private void getFormats(ApiRequest request) {
        String namespace = request.namespace();
        loop.read(request, tree -> ApiResponse.ok(formats(ConfigRoutes.requireNamespace(tree, namespace), namespace)));
    }

    private static JsonObject formats(ConfigTree config, String namespace) {
        FormatSettings settings = FormatSettings.of(config.tree(), namespace);
        JsonObject keys = new JsonObject();
        settings.formats()
                .forEach((name, format) -> keys.put(name, new JsonObject().put(FORMAT, format.externalName())));
        settings.schemas().forEach((name, schema) -> {
            JsonObject one = keys.getJsonObject(name, new JsonObject());
            keys.put(name, one.put(SCHEMA, schema));
        });
        return new JsonObject()
                .put(VERSION, config.writeCount(FormatSettings.path(namespace)))
                .put(CHECK, settings.check().externalName())
                .put(KEYS, keys);
    }

    private void setFormats(ApiRequest request) {
        JsonObject body = request.json(Set.of(VERSION, CHECK, KEYS));
        String namespace = request.namespace();
        Provenance by = ConfigWriteService.provenance(request, new JsonObject());
        request.respond(request.context()
                .vertx()
                .executeBlocking(
                        () -> new FormatSettingsWrite(namespace, formats(body), BodyFields.expectedVersion(body)),
                        false)
                .compose(write -> new ConfigWriteService(loop)
                        .apply(request, by, write, done -> ApiResponse.ok(formats(done.after(), namespace)))));
    }

    private static FormatSettings formats(JsonObject body) {
        CheckLevel check = CheckLevel.fromName(BodyFields.text(body, CHECK, CheckLevel.WARN.externalName()));
        if (check == null) {
            throw ProblemException.badRequest("\"check\" must be warn, refuse or everywhere");
        }
        if (!(body.getValue(KEYS, new JsonObject()) instanceof JsonObject keys)) {
            throw ProblemException.badRequest(
                    "\"keys\" must be an object, for example {\"teams/*\": {\"format\": \"yaml\"}}");
        }
        Map<String, ValueFormat> formats = new HashMap<>();
        Map<String, JsonObject> schemas = new HashMap<>();
        for (String name : keys.fieldNames()) {
            if (!(keys.getValue(name) instanceof JsonObject one) || one.isEmpty()) {
                throw ProblemException.badRequest("'" + name + "' must have a \"format\" or a \"schema\"");
            }
            BodyFields.checkFields(one, Set.of(FORMAT, SCHEMA));
            if (one.containsKey(FORMAT)) {
                formats.put(name, format(BodyFields.text(one, FORMAT)));
            }
            if (one.containsKey(SCHEMA)) {
                schemas.put(name, schema(name, one.getValue(SCHEMA)));
            }
        }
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

    private static JsonObject schema(String name, Object given) {
        String problem =
                given instanceof JsonObject schema ? JsonSchemaLinter.validationError(schema) : "must be a JSON object";
        if (problem != null) {
            throw ProblemException.badRequest("invalid schema for '" + name + "': " + problem);
        }
        return (JsonObject) given;
    }
}
