package io.latchkey.server.config.write;

import io.latchkey.server.config.ConfigFailureReason;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.ConfigWriteException;
import io.latchkey.server.replica.ReservedPath;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Orders the jobs that make a namespace match a directory. Versions cannot do that, because a job that reverts an
 * unpublished change writes nothing. Each job claims its keys before it reads them, and the claim's number is a fencing
 * token for its writes. A claim never blocks a write that does not specify one.
 *
 * <p>The claims are the data of the namespace's rollout folder: the latest number for the
 * hash of each key, because readers of the folder may be denied the names. A collision only stops an older job.
 */
public record KeyClaims(String namespace) {
    /** Beyond this many keys, a claim covers the whole namespace. */
    public static final int KEYS_MAX = 500;

    private static final String ALL = "*";

    private String path() {
        return ReservedPath.ROLLOUTS + "/" + namespace;
    }

    /** Returns the number of the latest claim. */
    public int latest(ConfigTree config) {
        return config.writeCount(path());
    }

    private JsonObject read(ConfigTree config) {
        ZNode node = config.tree().node(path());
        byte[] data = node == null ? null : node.data();
        return data == null ? new JsonObject() : new JsonObject(Buffer.buffer(data));
    }

    private static String hash(String key) {
        return Integer.toHexString(key.hashCode());
    }

    private List<Request> claim(ConfigTree config, @Nullable Collection<String> keys) {
        int number = latest(config) + 1;
        JsonObject claims = read(config);
        if (keys != null) {
            keys.forEach(key -> claims.put(hash(key), number));
        }
        if (keys == null || claims.size() > KEYS_MAX) {
            claims.clear().put(ALL, number);
        }
        byte[] data = claims.toBuffer().getBytes();
        List<Request> ops = new ArrayList<>(config.createInternalFolders(ReservedPath.ROLLOUTS));
        ops.add(
                number == 1
                        ? ConfigTree.createInternalNode(path(), data)
                        : new Request.SetData(path(), data, latest(config) - 1));
        return ops;
    }

    /** Returns the request that fails if there has been another claim since this tree. */
    private Request check(ConfigTree config, int claim, @Nullable Collection<String> keys) {
        JsonObject claims = read(config);
        boolean superseded = keys == null
                ? latest(config) > claim
                : claims.getInteger(ALL, 0) > claim
                        || keys.stream().anyMatch(key -> claims.getInteger(hash(key), 0) > claim);
        if (superseded || claim > latest(config)) {
            throw new ConfigWriteException(
                    ConfigFailureReason.CHANGED_SINCE,
                    "claim " + claim + " on namespace '" + namespace + "' "
                            + (superseded ? "is superseded by a later claim" : "does not exist")
                            + "; nothing was changed");
        }
        return new Request.Check(path(), latest(config) - 1);
    }

    /**
     * Claims keys, or verifies a claim.
     *
     * @param claimed null for all keys, including future ones
     * @param verified the claim that must still be the latest for these keys, or 0 to create one
     */
    public record Claim(String namespace, @Nullable List<String> claimed, int verified) implements ConfigWrite {
        @Override
        public Collection<String> keys(ConfigTree config) {
            return List.of();
        }

        @Override
        public WritePlan plan(ConfigTree config, Provenance by) {
            config.requireNamespace(namespace);
            KeyClaims claims = new KeyClaims(namespace);
            return new WritePlan(
                    verified == 0 ? claims.claim(config, claimed) : List.of(claims.check(config, verified, claimed)));
        }
    }

    /** A release or the start of a rollout, which is rejected if a later claim covers one of its keys. */
    public record Fenced(ConfigWrite write, int claim) implements ConfigWrite {
        @Override
        public String namespace() {
            return write.namespace();
        }

        @Override
        public Collection<String> keys(ConfigTree config) {
            return write.keys(config);
        }

        @Override
        public Collection<String> suppliedKeys() {
            return write.suppliedKeys();
        }

        @Override
        public boolean isExpensive() {
            return true;
        }

        @Override
        public List<Request> prerequisites(ConfigTree config, Provenance by) {
            return write.prerequisites(config, by);
        }

        @Override
        public WritePlan plan(ConfigTree config, Provenance by) {
            Request check = new KeyClaims(namespace()).check(config, claim, keys(config));
            return write.plan(config, by).withRequests(List.of(check));
        }
    }
}
