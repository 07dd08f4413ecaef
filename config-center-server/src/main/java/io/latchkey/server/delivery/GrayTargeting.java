package io.latchkey.server.delivery;

import io.latchkey.server.common.IpNetwork;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Selects the clients of a gray release. A client must match every criterion.
 *
 * @param labels the labels and values that the client must have
 * @param addresses addresses or networks such as {@code 10.1.0.0/16}, one of which must match; empty for any
 * @param instances the names of the selected instances; empty for any
 * @param percent the percentage of instances, from 1 to 100; raising it keeps those already selected
 * @param identities the identity that an instance must have in addition to its name. Only rollouts set them
 * @param applications by {@link ConfigSubscriber#group}, instances that are selected in addition. Only rollouts set them
 */
public record GrayTargeting(
        Map<String, String> labels,
        List<IpNetwork> addresses,
        Set<String> instances,
        int percent,
        Map<String, String> identities,
        Map<String, Share> applications) {
    public static final int ALL = 100;

    /** An empty name list alone would match every instance. */
    public static final GrayTargeting NO_INSTANCES = new GrayTargeting(Map.of(), List.of(), 0);

    public static final String INSTANCES = "instances";

    /** Keeps the record, which every server caches and the history repeats, small. */
    public static final int INSTANCES_MAX = 1_000;

    public static final int INSTANCE_CHARACTERS_MAX = 64_000;
    private static final String IDENTITIES = "identities";
    private static final String APPLICATIONS = "applications";

    /** A percentage of an application's instances, apart from those with the given names. */
    public record Share(int percent, Set<String> except) {
        public Share {
            except = Set.copyOf(except);
        }

        private static Share of(JsonObject json) {
            Set<String> except = new HashSet<>();
            json.getJsonArray("except").forEach(name -> except.add("" + name));
            return new Share(json.getInteger("percent"), except);
        }

        private JsonObject json() {
            return new JsonObject()
                    .put("percent", percent)
                    .put("except", new JsonArray(except.stream().sorted().toList()));
        }
    }

    public GrayTargeting {
        labels = Map.copyOf(labels);
        addresses = List.copyOf(addresses);
        instances = Set.copyOf(instances);
        identities = Map.copyOf(identities);
        applications = Map.copyOf(applications);
    }

    /** Creates rules that select by name whatever an instance's identity is. */
    public GrayTargeting(Map<String, String> labels, List<IpNetwork> addresses, Set<String> instances, int percent) {
        this(labels, addresses, instances, percent, Map.of(), Map.of());
    }

    /** Creates rules that do not select by instance name. */
    public GrayTargeting(Map<String, String> labels, List<IpNetwork> addresses, int percent) {
        this(labels, addresses, Set.of(), percent);
    }

    /**
     * Parses the stored form. An absent criterion matches every client.
     *
     * @throws IllegalArgumentException if an address is invalid
     */
    public static GrayTargeting of(JsonObject json) {
        Map<String, String> labels = new HashMap<>();
        json.getJsonObject("labels", new JsonObject())
                .forEach(label -> labels.put(label.getKey(), "" + label.getValue()));
        List<IpNetwork> addresses = new ArrayList<>();
        json.getJsonArray("addresses", new JsonArray()).forEach(address -> addresses.add(new IpNetwork("" + address)));
        Set<String> instances = new HashSet<>();
        json.getJsonArray(INSTANCES, new JsonArray()).forEach(instance -> instances.add("" + instance));
        Map<String, String> identities = new HashMap<>();
        json.getJsonObject(IDENTITIES, new JsonObject())
                .forEach(each -> identities.put(each.getKey(), "" + each.getValue()));
        Map<String, Share> applications = new HashMap<>();
        JsonObject shares = json.getJsonObject(APPLICATIONS, new JsonObject());
        shares.fieldNames().forEach(name -> applications.put(name, Share.of(shares.getJsonObject(name))));
        return new GrayTargeting(
                labels, addresses, instances, json.getInteger("percent", ALL), identities, applications);
    }

    /** Returns the form used both for storage and for display. */
    public JsonObject json() {
        JsonObject named = new JsonObject();
        labels.forEach(named::put);
        return new JsonObject()
                .put("labels", named)
                .put(
                        "addresses",
                        new JsonArray(
                                addresses.stream().map(IpNetwork::toString).toList()))
                .put(INSTANCES, new JsonArray(instances.stream().sorted().toList()))
                .put("percent", percent);
    }

    /** Like {@link #json}, but rules without instance names are stored exactly as earlier releases store them. */
    public JsonObject storedJson() {
        JsonObject json = json();
        if (instances.isEmpty()) {
            json.remove(INSTANCES);
        }
        if (!applications.isEmpty()) {
            JsonObject shares = new JsonObject();
            new TreeMap<>(applications).forEach((name, share) -> shares.put(name, share.json()));
            json.put(APPLICATIONS, shares);
        }
        return identities.isEmpty() ? json : json.put(IDENTITIES, new JsonObject(new TreeMap<>(identities)));
    }

    /** Returns why the criteria are invalid, or null if they are valid. */
    public @Nullable String validationError() {
        if (percent < 1 || percent > ALL) {
            return "percent must be between 1 and 100, but is " + percent;
        }
        if (instances.stream().anyMatch(String::isBlank)) {
            return "instance names must not be empty";
        }
        int characters = instances.stream().mapToInt(String::length).sum();
        if (instances.size() > INSTANCES_MAX || characters > INSTANCE_CHARACTERS_MAX) {
            return "a gray release must not list more than " + INSTANCES_MAX + " instances or "
                    + INSTANCE_CHARACTERS_MAX
                    + " characters of names, but lists " + instances.size() + " with " + characters
                    + " characters; use labels or a percentage instead";
        }
        return labels.isEmpty() && addresses.isEmpty() && instances.isEmpty() && percent == ALL
                ? "a gray release must target a subset of instances; set a percentage below 100, labels, addresses or instances."
                        + " To reach all instances, publish the value instead"
                : null;
    }

    /** Returns true if these rules certainly select no instance that the others do not. */
    boolean isWithin(GrayTargeting others) {
        if (!others.applications.entrySet().containsAll(applications.entrySet())) {
            return false;
        }
        return percent == 0
                || (percent <= others.percent
                        && labels.entrySet().containsAll(others.labels.entrySet())
                        && isSubset(addresses, others.addresses)
                        && isSubset(instances, others.instances)
                        && instances.stream()
                                .allMatch(name -> !others.identities.containsKey(name)
                                        || others.identities.get(name).equals(identities.get(name))));
    }

    /** An empty criterion matches everything. */
    private static <T> boolean isSubset(Collection<T> some, Collection<T> others) {
        return others.isEmpty() || (!some.isEmpty() && Set.copyOf(others).containsAll(some));
    }

    /** @param release the release number, which makes each release select different instances */
    public boolean matches(ConfigSubscriber subscriber, int release) {
        Share share = applications.get(subscriber.group());
        if (share != null
                && !share.except().contains(subscriber.instance())
                && bucket(subscriber, release) < share.percent()) {
            return true;
        }
        return labels.entrySet().stream()
                        .allMatch(label ->
                                label.getValue().equals(subscriber.labels().get(label.getKey())))
                && (addresses.isEmpty() || IpNetwork.anyContains(addresses, subscriber.address()))
                && (instances.isEmpty() || (instances.contains(subscriber.instance()) && hasIdentity(subscriber)))
                && (percent == ALL || bucket(subscriber, release) < percent);
    }

    /** Returns false if the subscriber's name is selected for another identity. */
    private boolean hasIdentity(ConfigSubscriber subscriber) {
        String required = identities.get(subscriber.instance());
        return required == null
                || subscriber.identity().principal() == null
                || required.equals(subscriber.identity().name());
    }

    /**
     * Returns a bucket from 0 to 99 that is the same for all of an instance's connections and keys, on every server.
     */
    private static int bucket(ConfigSubscriber subscriber, int release) {
        int hash = (release + " " + subscriber.instance()).hashCode();
        hash ^= hash >>> 16;
        hash *= 0x45d9f3b;
        hash ^= hash >>> 16;
        return Math.floorMod(hash, ALL);
    }
}
