package io.latchkey.server.config;

import io.latchkey.server.replica.ReservedPath;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the people of a namespace have decided about it.
 *
 * @param description for people
 * @param color by which they know it, one of {@link #COLORS}
 * @param review who has to agree to a change of values
 * @param releases how many releases are kept, 0 for the server's default
 * @param releaseDays after how many days a release goes, 0 for never
 * @param revisions how many revisions of each key are kept, 0 for the server's default
 * @param revisionDays for how many days a revision is kept after the next one came, 0 for ever
 * @param nodes how many keys and folders there may be, 0 for any number
 * @param bytes the maximum length of all stored values, see {@link NamespaceQuota}; 0 for the default limit
 * @param auditReads whether the audit trail tells who reads values
 */
public record NamespaceSettings(
        String description,
        String color,
        Review review,
        int releases,
        int releaseDays,
        int revisions,
        int revisionDays,
        int nodes,
        int bytes,
        boolean auditReads) {
    /** Below it, the settings of each namespace; written by the server alone. */
    public static final String ROOT = ReservedPath.NAMESPACE_SETTINGS;

    public static final NamespaceSettings DEFAULT = new NamespaceSettings("", "", Review.NONE, 0, 0, 0, 0, 0, 0, false);

    /** What divides a namespace from a profile or cluster, and from a namespace of Apollo. */
    private static final String DIVIDERS = "-+";

    private static final String OF_ALL = "application";

    /**
     * Whether two people have to agree.
     *
     * @param needed whether values change by approved drafts only
     * @param overlays whether that is so too for what clients of Spring and Apollo read over the namespace, or below it
     * @param endAskedBy who wants to have less reviewed; somebody else has to want it too. Empty for nobody
     * @param endAsked whether he wants to do without any reviews, and not only without those of overlays
     */
    public record Review(boolean needed, boolean overlays, String endAskedBy, boolean endAsked) {
        static final Review NONE = new Review(false, true, "", false);
    }

    /** Empty for none. */
    public static final List<String> COLORS = List.of("", "red", "orange", "yellow", "green", "blue", "purple");

    private static final int FORMAT = 1;

    public static String path(String namespace) {
        return ROOT + "/" + namespace;
    }

    public static NamespaceSettings of(DataTree tree, String namespace) {
        ZNode node = tree.node(path(namespace));
        byte[] data = node == null ? null : node.data();
        return data == null ? DEFAULT : decode(data);
    }

    /**
     * The namespace whose settings say that values of this one change by approved drafts only; null if none does. It
     * may be another one: an application {@code shop} gets {@code shop-prod}, {@code shop+db} and {@code application}
     * too, if it asks as those of Spring or Apollo do.
     *
     * @param namespace empty for what is above all of them
     */
    public static @Nullable String reviewedFor(DataTree tree, String namespace) {
        if (of(tree, namespace).review().needed()) {
            return namespace;
        }
        for (int end = namespace.length() - 1; end > 0; end--) {
            if (DIVIDERS.indexOf(namespace.charAt(end)) >= 0 && reviewsOverlays(tree, namespace.substring(0, end))) {
                return namespace.substring(0, end);
            }
        }
        boolean ofAll = namespace.equals(OF_ALL) || namespace.startsWith(OF_ALL + "-");
        ZNode all = ofAll || namespace.isEmpty() ? tree.node(ROOT) : null;
        return all == null
                ? null
                : all.childNames().stream()
                        .filter(name -> ofAll
                                ? reviewsOverlays(tree, name)
                                : of(tree, name).review().needed())
                        .findFirst()
                        .orElse(null);
    }

    private static boolean reviewsOverlays(DataTree tree, String namespace) {
        Review review = of(tree, namespace).review();
        return review.needed() && review.overlays();
    }

    public NamespaceSettings withReview(Review other) {
        return new NamespaceSettings(
                description, color, other, releases, releaseDays, revisions, revisionDays, nodes, bytes, auditReads);
    }

    public boolean hasLimits() {
        return nodes > 0 || bytes > 0;
    }

    /** How people are shown them, and how they are stored, with the version of the format. */
    public JsonObject json() {
        return new JsonObject()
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
    }

    public byte[] encode() {
        return new JsonObject().put("v", FORMAT).mergeIn(json()).toBuffer().getBytes();
    }

    /** Settings of a later format are still read, as far as they are known here. */
    private static NamespaceSettings decode(byte[] data) {
        try {
            JsonObject json = new JsonObject(Buffer.buffer(data));
            return new NamespaceSettings(
                    json.getString("description", ""),
                    json.getString("color", ""),
                    new Review(
                            json.getBoolean("review", false),
                            // reviews that began before there was this did not mean it
                            json.getBoolean("reviewOverlays", !json.getBoolean("review", false)),
                            json.getString("reviewEndAskedBy", ""),
                            json.getBoolean("reviewEndAsked", false)),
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
