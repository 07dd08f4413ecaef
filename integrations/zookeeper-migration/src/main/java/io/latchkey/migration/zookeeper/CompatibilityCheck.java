package io.latchkey.migration.zookeeper;

import io.latchkey.server.replica.ZnodeLimit;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Finds imported znodes that exceed a Latchkey limit or need a non-default setting. Not thread-safe. */
public final class CompatibilityCheck {
    private static final Set<String> SCHEMES = Set.of("world", "digest", "ip", "x509", "sasl");
    private static final int REQUEST_BYTES_MAX = 16 << 20;

    /** The hash algorithms by the length of their Base64 output. SHA-1 is the default. */
    private static final Map<Integer, String> ALGORITHMS = Map.of(
            40, "SHA-224 or SHA3-224", 44, "SHA-256 or SHA3-256", 64, "SHA-384 or SHA3-384", 88, "SHA-512 or SHA3-512");

    /** Bounds the report, because scheme names come from the data. */
    private static final int NOTICES_MAX = 20;

    private final Map<ZnodeLimit, String> violations = new EnumMap<>(ZnodeLimit.class);

    /** The first affected path, by advice. */
    private final Map<String, String> advice = new TreeMap<>();

    /** Checks a znode's path and data size. */
    public void checkZnode(String path, int dataBytes) {
        ZnodeLimit limit = ZnodeLimit.exceededBy(path, dataBytes);
        long requestBytes = (long) path.length() + dataBytes;
        if (limit != null) {
            violations.putIfAbsent(limit, path);
        } else if (requestBytes > REQUEST_BYTES_MAX) {
            advise(
                    "exceeds the request size limit of 16 MiB; clients can read it, but can write only smaller values",
                    path);
        } else if (requestBytes >= ZnodeLimit.DEFAULT_DATA_BYTES_MAX) {
            advise(
                    "exceeds the default request size limit of 1 MiB; set client.frameBytesMax on all servers to the value of jute.maxbuffer",
                    path);
        }
    }

    /** Checks one entry of a znode's ACL. */
    public void checkAcl(String path, String scheme, String id) {
        String algorithms = scheme.equals("digest") ? ALGORITHMS.get(id.length() - id.indexOf(':') - 1) : null;
        if (algorithms != null) {
            advise(
                    "has a digest ACL that uses " + algorithms
                            + "; set client.digestAlgorithm on all servers to the value of digestAlg",
                    path);
        } else if (!SCHEMES.contains(scheme)) {
            advise(
                    "has an ACL with the unsupported scheme '" + ZnodeLimit.abbreviate(scheme)
                            + "', which matches no client",
                    path);
        }
    }

    private void advise(String text, String path) {
        if (advice.size() < NOTICES_MAX) {
            advice.putIfAbsent(text, path);
        }
    }

    /** Returns one sentence per exceeded limit, with the first znode that exceeds it. */
    public List<String> violations() {
        List<String> lines = new ArrayList<>();
        violations.forEach((limit, path) -> lines.add(ZnodeLimit.abbreviate(path) + " exceeds " + limit.description()));
        return lines;
    }

    /** Returns one sentence per setting to change, with the first znode that needs it. */
    public List<String> notices() {
        List<String> lines = new ArrayList<>();
        advice.forEach((text, path) -> lines.add(ZnodeLimit.abbreviate(path) + " " + text));
        return lines;
    }
}
