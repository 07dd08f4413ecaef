package io.latchkey.testing.architecture;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.yaml.snakeyaml.Yaml;

/** Kubernetes objects that include one StatefulSet with one container. */
record Manifests(List<JsonObject> objects) {
    private static final Pattern REFERENCE = Pattern.compile("\\$\\((\\w+)\\)");

    static Manifests parse(String yaml) {
        List<JsonObject> objects = new ArrayList<>();
        for (Object each : new Yaml().loadAll(yaml)) {
            @SuppressWarnings("unchecked") // Kubernetes objects have string keys
            Map<String, Object> object = (Map<String, Object>) each;
            objects.add(new JsonObject(object));
        }
        return new Manifests(objects);
    }

    static List<JsonObject> objects(JsonArray array) {
        return array.stream().map(JsonObject.class::cast).toList();
    }

    static Set<String> names(JsonArray array) {
        return objects(array).stream().map(each -> each.getString("name")).collect(Collectors.toSet());
    }

    List<JsonObject> all(String kind) {
        return objects.stream()
                .filter(each -> each.getString("kind").equals(kind))
                .toList();
    }

    JsonObject one(String kind) {
        return all(kind).get(0);
    }

    private JsonObject template() {
        return one("StatefulSet").getJsonObject("spec").getJsonObject("template");
    }

    JsonObject podLabels() {
        return template().getJsonObject("metadata").getJsonObject("labels");
    }

    JsonObject pod() {
        return template().getJsonObject("spec");
    }

    JsonObject container() {
        return pod().getJsonArray("containers").getJsonObject(0);
    }

    int port(String name) {
        return objects(container().getJsonArray("ports")).stream()
                .filter(port -> port.getString("name").equals(name))
                .findFirst()
                .orElseThrow()
                .getInteger("containerPort");
    }

    /** Returns the environment of one pod's container. A value may refer to variables that are defined before it. */
    Map<String, String> environment(int ordinal) {
        Map<String, String> environment = new LinkedHashMap<>();
        for (JsonObject variable : objects(container().getJsonArray("env"))) {
            String value = variable.getString("value", String.valueOf(ordinal));
            Matcher reference = REFERENCE.matcher(value);
            environment.put(
                    variable.getString("name"),
                    reference.replaceAll(match ->
                            Matcher.quoteReplacement(environment.getOrDefault(match.group(1), match.group()))));
        }
        return environment;
    }
}
