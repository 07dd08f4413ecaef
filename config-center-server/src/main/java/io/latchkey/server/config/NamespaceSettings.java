package io.latchkey.server.config;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.latchkey.server.replica.ReservedPath;
import io.latchkey.server.security.authz.Identity;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a namespace.
 *
 * @param description a free-text description
 * @param color the display color, one of {@link #COLORS}
 * @param review the review policy for value changes
 * @param rollouts the rollout policy for value changes
 * @param releases the number of releases to retain, or 0 for the server default
 * @param releaseDays the maximum age of a release in days, or 0 for no limit
 * @param revisions the number of revisions to retain per key, or 0 for the server default
 * @param revisionDays the days for which a superseded revision is retained, or 0 for no limit
 * @param nodes the maximum number of keys and folders, or 0 for no limit
 * @param bytes the maximum length of all stored values, see {@link io.latchkey.server.config.namespace.NamespaceQuota}; 0 for the default limit
 * @param auditReads whether reads of values are audited
 */
public record NamespaceSettings(
        String description,
        String color,
        ReviewSettings review,
        RolloutSettings rollouts,
        int releases,
        int releaseDays,
        int revisions,
        int revisionDays,
        int nodes,
        int bytes,
        boolean auditReads) {
    /** The parent of each namespace's settings. Only the server writes it. */
    public static final String ROOT = ReservedPath.NAMESPACE_SETTINGS;

    public static final NamespaceSettings DEFAULT =
            new NamespaceSettings("", "", ReviewSettings.NONE, RolloutSettings.NONE, 0, 0, 0, 0, 0, 0, false);

    /** The characters that separate a namespace from a profile, a cluster or an Apollo namespace. */
    private static final String SEPARATORS = "-+,";

    private static final String OF_ALL = "application";

    /** The empty string means no color. */
    public static final List<String> COLORS = List.of("", "red", "orange", "yellow", "green", "blue", "purple");

    private static final int FORMAT = 1;

    private static final int CACHED_BYTES_MAX = 256 << 10;

    /**
     * Several rules read the settings for each write. The key is the identity of a znode's immutable data, so an entry
     * cannot be stale.
     */
    private static final Cache<byte[], NamespaceSettings> DECODED = Caffeine.newBuilder()
            .weakKeys()
            .maximumWeight(CACHED_BYTES_MAX)
            .weigher((byte[] data, NamespaceSettings settings) -> data.length)
            .executor(Runnable::run)
            .build();

    public static String path(String namespace) {
        return ROOT + "/" + namespace;
    }

    public static NamespaceSettings of(DataTree tree, String namespace) {
        return of(tree.node(path(namespace)));
    }

    public static NamespaceSettings of(@Nullable ZNode node) {
        byte[] data = node == null ? null : node.data();
        return data == null ? DEFAULT : DECODED.get(data, NamespaceSettings::decode);
    }

    /**
     * Returns the namespace whose settings require review for this one, or null. This may be a different namespace,
     * because a Spring or Apollo application {@code shop} also reads {@code shop-prod}, {@code shop,prod}, {@code
     * shop+db} and {@code application}.
     *
     * @param namespace empty for the parent of all namespaces
     */
    public static @Nullable String reviewingNamespace(DataTree tree, String namespace) {
        if (of(tree, namespace).review().needed()) {
            return namespace;
        }
        return namespace.isEmpty()
                ? first(tree, settings -> settings.review.needed())
                : baseOf(tree, namespace, settings -> settings.review.needed() && settings.review.overlays());
    }

    /** Returns the namespace whose settings require rollouts for this one, or null. Overlays are as for reviews. */
    public static @Nullable String rolloutNamespace(DataTree tree, String namespace) {
        return of(tree, namespace).rollouts.required()
                ? namespace
                : baseOf(tree, namespace, settings -> settings.rollouts.required() && settings.rollouts.overlays());
    }

    /** Returns the rollout policy that applies to a namespace, which an overlay may inherit. */
    public static RolloutSettings rolloutPolicy(DataTree tree, String namespace) {
        return of(tree, Objects.requireNonNullElse(rolloutNamespace(tree, namespace), namespace)).rollouts;
    }

    /** Returns the closest namespace with matching settings of which this one is an overlay, or null. */
    private static @Nullable String baseOf(DataTree tree, String namespace, Predicate<NamespaceSettings> matches) {
        for (int end = namespace.length() - 1; end > 0; end--) {
            if (SEPARATORS.indexOf(namespace.charAt(end)) >= 0 && matches.test(of(tree, namespace.substring(0, end)))) {
                return namespace.substring(0, end);
            }
        }
        boolean ofAll =
                namespace.equals(OF_ALL) || namespace.startsWith(OF_ALL + "-") || namespace.startsWith(OF_ALL + ",");
        return ofAll ? first(tree, matches) : apolloBaseOf(tree, namespace, matches);
    }

    /** Apollo clients read {@code shop-east+db} instead of {@code shop+db}, and either over the shared {@code db}. */
    private static @Nullable String apolloBaseOf(
            DataTree tree, String namespace, Predicate<NamespaceSettings> matches) {
        int plus = namespace.indexOf('+');
        if (plus < 0 || plus == namespace.length() - 1) {
            return null;
        }
        String name = namespace.substring(plus + 1);
        for (int end = plus; end > 0; end = namespace.lastIndexOf('-', end - 1)) {
            String base = inAnyCase(tree, namespace.substring(0, end) + "+", name, matches);
            if (base != null) {
                return base;
            }
        }
        return inAnyCase(tree, "", name, matches);
    }

    /** Apollo ignores the case of a namespace's name, but not that of the application or cluster before it. */
    private static @Nullable String inAnyCase(
            DataTree tree, String prefix, String name, Predicate<NamespaceSettings> matches) {
        String wanted = prefix + name;
        return first(tree, other -> other.equalsIgnoreCase(wanted) && other.startsWith(prefix), matches);
    }

    private static @Nullable String first(DataTree tree, Predicate<NamespaceSettings> matches) {
        return first(tree, name -> true, matches);
    }

    private static @Nullable String first(
            DataTree tree, Predicate<String> names, Predicate<NamespaceSettings> matches) {
        ZNode all = tree.node(ROOT);
        return all == null
                ? null
                : all.childNames().stream()
                        .filter(names)
                        .sorted()
                        .filter(name -> matches.test(of(tree, name)))
                        .findFirst()
                        .orElse(null);
    }

    public NamespaceSettings with(ReviewSettings otherReview, RolloutSettings otherRollouts) {
        return new NamespaceSettings(
                description,
                color,
                otherReview,
                otherRollouts,
                releases,
                releaseDays,
                revisions,
                revisionDays,
                nodes,
                bytes,
                auditReads);
    }

    /** Returns whether the settings must outlive their namespace, because re-creating it would bypass a requirement. */
    public boolean outliveNamespace() {
        return review.needed() || rollouts.required();
    }

    public boolean hasLimits() {
        return nodes > 0 || bytes > 0;
    }

    /** Returns the stored form, without the format version. */
    public JsonObject json() {
        JsonObject json = new JsonObject()
                .put("description", description)
                .put("color", color)
                .put("review", review.needed())
                .put("reviewOverlays", review.overlays())
                .put("reviewEndAskedBy", review.endAskedBy())
                .put("reviewEndAsked", review.endAsked())
                .put("releases", releases)
                .put("releaseDays", releaseDays)
                .put("revisions", revisions)
                .put("revisionDays", revisionDays)
                .put("nodes", nodes)
                .put("bytes", bytes)
                .put("auditReads", auditReads);
        return rollouts.addTo(json);
    }

    public byte[] encode() {
        return new JsonObject().put("v", FORMAT).mergeIn(json()).toBuffer().getBytes();
    }

    /** Decodes the settings. Known fields of a later format are still read. */
    private static NamespaceSettings decode(byte[] data) {
        try {
            JsonObject json = new JsonObject(Buffer.buffer(data));
            return new NamespaceSettings(
                    json.getString("description", ""),
                    json.getString("color", ""),
                    new ReviewSettings(
                            json.getBoolean("review", false),
                            // Reviews enabled before this field existed did not cover overlays.
                            json.getBoolean("reviewOverlays", !json.getBoolean("review", false)),
                            Identity.canonicalId(json.getString("reviewEndAskedBy", "")),
                            json.getBoolean("reviewEndAsked", false)),
                    RolloutSettings.decode(json),
                    json.getInteger("releases", 0),
                    json.getInteger("releaseDays", 0),
                    json.getInteger("revisions", 0),
                    json.getInteger("revisionDays", 0),
                    json.getInteger("nodes", 0),
                    json.getInteger("bytes", 0),
                    json.getBoolean("auditReads", false));
        } catch (DecodeException | ClassCastException e) {
            return DEFAULT;
        }
    }
}
