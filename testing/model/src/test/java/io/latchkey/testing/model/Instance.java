package io.latchkey.testing.model;

import io.latchkey.protocol.DeliveryRemark;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/** An application instance that subscribes to a namespace over HTTP. */
final class Instance {
    static final String APPLICATION = "app";

    private final Run run;
    private final Actor actor;
    private final Namespace namespace;
    private final JsonObject request;
    private final Map<String, String> values = new TreeMap<>();
    private final Map<String, Integer> versions = new HashMap<>();
    private final Set<JsonObject> rejections = new LinkedHashSet<>();
    private int sequence;

    Instance(Run run, Actor actor, Namespace namespace, Map<String, String> labels) {
        this.run = run;
        this.actor = actor;
        this.namespace = namespace;
        String name = "instance-" + run.nextId();
        request = new JsonObject()
                .put("id", name)
                .put("instance", name)
                .put("application", APPLICATION)
                .put("labels", new JsonObject(new TreeMap<>(labels)));
    }

    /** Acknowledges the previous values and receives the next. Returns false if the actor may not subscribe. */
    boolean poll() {
        Attempt attempt = new Attempt(run, actor, namespace).readsOnly();
        attempt.rejectIf(!attempt.account.canReadAny(namespace), Rejection.FORBIDDEN);
        request.put("sequence", ++sequence).put("rejected", new JsonArray(List.copyOf(rejections)));
        if (!attempt.send("POST", namespace.path() + "/subscriptions", request)) {
            return false;
        } else if (!request.containsKey("closed")) {
            JsonObject response = attempt.response().json();
            request.put("cursor", response.getString("cursor"));
            if (response.getBoolean("reset")) {
                values.clear();
                versions.clear();
            }
            for (JsonObject change : Response.objects(response.getJsonArray("changes"))) {
                values.compute(change.getString("key"), (key, old) -> change.getString("value"));
                versions.put(change.getString("key"), change.getInteger("version"));
            }
        }
        return true;
    }

    Map<String, String> values() {
        return values;
    }

    boolean hasGrayValue(String key, int grayRelease) {
        return Objects.equals(versions.get(key), DeliveryRemark.grayVersion(grayRelease));
    }

    void reject(String key, int grayRelease) {
        rejections.add(rejection(key, grayRelease));
    }

    boolean hasRejected(String key, int grayRelease) {
        return rejections.contains(rejection(key, grayRelease));
    }

    private static JsonObject rejection(String key, int grayRelease) {
        return new JsonObject()
                .put("key", key)
                .put("version", DeliveryRemark.grayVersion(grayRelease))
                .put("reason", "out of range");
    }

    /** Exits cleanly. An instance that simply stopped polling would expire in real time, which no seed reproduces. */
    void close() {
        if (request.containsKey("cursor")) {
            rejections.clear(); // One that was sent unseen would count if the last round has selected the instance.
            request.put("closed", true);
            poll();
        }
    }
}
