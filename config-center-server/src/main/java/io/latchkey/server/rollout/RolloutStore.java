package io.latchkey.server.rollout;

import io.latchkey.server.api.MessageReader;
import io.latchkey.server.api.MessageType;
import io.latchkey.server.api.rollout.EnumNames;
import io.latchkey.server.api.rollout.RolloutEvent;
import io.latchkey.server.api.rollout.RolloutState;
import io.latchkey.server.config.ConfigFailureReason;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.ConfigWriteException;
import io.latchkey.server.config.write.Provenance;
import io.latchkey.server.delivery.GrayRelease;
import io.latchkey.server.delivery.GrayReleaseStore;
import io.latchkey.server.replica.ReservedPath;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.RestoreMarker;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads and encodes the rollouts of a namespace. A rollout is a znode with JSON. While it is scheduled, it has one child
 * for each of its values. Thread-safe.
 */
public record RolloutStore(DataTree tree, String namespace) {
    static final String ROOT = ReservedPath.ROLLOUTS;

    private static final int FORMAT = 1;

    String path() {
        return ROOT + "/" + namespace;
    }

    /** Returns whether the namespace has been deleted since the rollout was created, even if it exists again. */
    public boolean isOrphaned(int number) {
        ZNode current = new ConfigTree(tree).namespaceNode(namespace);
        return current == null
                || current.czxid()
                        > Objects.requireNonNull(tree.node(path(number))).czxid();
    }

    /** Returns whether the record comes from a backup, and has not been written since that was restored. */
    boolean isRestored(int number) {
        return RestoreMarker.isRestored(
                tree, Objects.requireNonNull(tree.node(path(number))).mzxid());
    }

    public String path(int number) {
        return path() + "/" + number;
    }

    /** Returns the path of the scheduled value for the key at this position of the spec. */
    String valuePath(int number, int position) {
        return path(number) + "/" + position;
    }

    /** Returns the number of the newest rollout, or 0. Numbers are never reused. */
    public int newest() {
        ZNode folder = tree.node(path());
        return folder == null ? 0 : Math.toIntExact(folder.createCount());
    }

    /** Returns null if the rollout does not exist or has a later format. */
    public @Nullable Rollout get(int number) {
        ZNode node = tree.node(path(number));
        byte[] data = node == null ? null : node.data();
        JsonObject json = data == null ? new JsonObject() : new JsonObject(Buffer.buffer(data));
        return json.getInteger("v", 0) == FORMAT ? decode(number, json) : null;
    }

    /** @throws ConfigWriteException if the rollout does not exist */
    public Rollout require(int number) {
        Rollout rollout = get(number);
        if (rollout == null) {
            throw notFound(number);
        }
        return rollout;
    }

    public ConfigWriteException notFound(int number) {
        return new ConfigWriteException(
                ConfigFailureReason.NO_KEY, "rollout " + number + " not found in namespace '" + namespace + "'");
    }

    /** Returns the retained rollouts, newest first. */
    public List<Rollout> all() {
        ZNode folder = tree.node(path());
        return folder == null
                ? List.of()
                : folder.childNames().stream()
                        .map(Integer::valueOf)
                        .sorted(Comparator.reverseOrder())
                        .map(this::get)
                        .filter(Objects::nonNull)
                        .toList();
    }

    /** Returns the rollout's gray release, or null if it has none. */
    public @Nullable GrayRelease gray(Rollout rollout) {
        return GrayReleaseStore.read(tree, namespace).stream()
                .filter(release -> release.number() == rollout.gray())
                .findFirst()
                .orElse(null);
    }

    /** Returns the requests that delete an ended rollout. An earlier release leaves the values of a paused schedule behind. */
    List<Request> removal(int number) {
        return Stream.concat(
                        Objects.requireNonNull(tree.node(path(number))).childNames().stream()
                                .map(child -> path(number) + "/" + child),
                        Stream.of(path(number)))
                .<Request>map(path -> new Request.Delete(path, Request.ANY_VERSION))
                .toList();
    }

    /** Returns the request that rewrites a record, unless it has changed since this tree. */
    Request update(Rollout next) {
        String path = path(next.number());
        return new Request.SetData(
                path, encode(next), Objects.requireNonNull(tree.node(path)).version());
    }

    /** Returns the values of a rollout, or an empty list if it has ended and does not retain them. */
    public List<GrayRelease.Item> items(Rollout rollout) {
        if (rollout.isRetryable()) {
            return RetainedValues.items(rollout);
        } else if (!rollout.isScheduled()) {
            GrayRelease gray = gray(rollout);
            return gray == null ? List.of() : gray.items();
        }
        List<GrayRelease.Item> items = new ArrayList<>();
        for (RolloutSpec.Key key : rollout.spec().keys()) {
            ZNode node = Objects.requireNonNull(tree.node(valuePath(rollout.number(), items.size())));
            items.add(new GrayRelease.Item(new ConfigKey(namespace, key.name()), node.data(), key.base()));
        }
        return items;
    }

    static byte[] encode(Rollout rollout) {
        RolloutSpec spec = rollout.spec();
        Canaries canaries = rollout.canaries();
        JsonArray keys =
                new JsonArray(spec.keys().stream().map(RolloutStore::json).toList());
        JsonObject json = new JsonObject()
                .put("v", FORMAT)
                .put("state", EnumNames.of(rollout.state())) // Selects the field of the retained values.
                .put("keys", keys)
                .put("plan", spec.plan().json())
                .put("gray", rollout.gray())
                .put("release", rollout.release())
                .put("exposed", new JsonArray(canaries.exposed()))
                .put("suspects", new JsonArray(canaries.suspects()))
                .put("waived", new JsonArray(canaries.waived()))
                .put("eventCount", rollout.eventCount())
                .put(
                        "events",
                        new JsonArray(rollout.events().stream()
                                .map(RolloutStore::json)
                                .toList()));
        if (!canaries.coverage().equals(Coverage.NONE)) {
            json.put("coverage", canaries.coverage().json());
        }
        if (!canaries.rosters().isEmpty()) {
            JsonObject rosters = new JsonObject();
            canaries.rosters().forEach((application, roster) -> rosters.put(application, roster.json()));
            json.put("rosters", rosters);
        }
        if (rollout.isRetryable()) {
            json.put(retainedField(json), new JsonArray(rollout.retained()));
        }
        return spec.provenance().addTo(json).toBuffer().getBytes();
    }

    private static String retainedField(JsonObject record) {
        return EnumNames.of(RolloutState.CANCELLED).equals(record.getString("state")) ? "cancelledValues" : "retained";
    }

    private static JsonObject json(RolloutEvent event) {
        Map<String, @Nullable Object> fields = MessageType.members(event);
        fields.replaceAll((name, value) -> value instanceof Enum<?> ? value.toString() : value);
        return new JsonObject(fields);
    }

    private static JsonObject json(RolloutSpec.Key key) {
        JsonObject json = new JsonObject()
                .put("key", key.name())
                .put("delete", key.delete())
                .put("base", key.base());
        return key.follows() == 0 ? json : json.put("follows", key.follows());
    }

    private Rollout decode(int number, JsonObject json) {
        RolloutSpec spec = new RolloutSpec(
                objects(json, "keys")
                        .map(key -> new RolloutSpec.Key(
                                key.getString("key"),
                                key.getBoolean("delete"),
                                key.getInteger("base"),
                                key.getInteger("follows", 0)))
                        .toList(),
                RolloutPlan.decode(json.getJsonObject("plan")),
                Provenance.decode(json));
        Map<String, Roster> rosters = new HashMap<>();
        JsonObject stored = json.getJsonObject("rosters", new JsonObject());
        stored.fieldNames().forEach(name -> rosters.put(name, Roster.decode(stored.getJsonObject(name))));
        // Earlier releases list the exposed instances that crashed separately.
        Canaries canaries = new Canaries(
                        strings(json, "exposed"),
                        strings(json, "suspects"),
                        strings(json, "waived"),
                        rosters,
                        Coverage.decode(json.getJsonObject("coverage", new JsonObject())))
                .withExposed(strings(json, "crashed"));
        return new Rollout(
                namespace,
                number,
                spec,
                json.getInteger("gray"),
                json.getInteger("release"),
                canaries,
                objects(json, "events")
                        .map(event -> MessageReader.response(event.getMap(), RolloutEvent.class))
                        .toList(),
                json.getInteger("eventCount"),
                strings(json, retainedField(json)));
    }

    static List<String> strings(JsonObject json, String field) {
        return json.getJsonArray(field, new JsonArray()).stream()
                .map(String::valueOf)
                .toList();
    }

    private static Stream<JsonObject> objects(JsonObject json, String field) {
        return json.getJsonArray(field).stream().map(JsonObject.class::cast);
    }
}
