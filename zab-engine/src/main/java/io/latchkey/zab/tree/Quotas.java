package io.latchkey.zab.tree;

import org.jspecify.annotations.Nullable;

/** The paths where ZooKeeper clients set quotas and read their usage. */
public final class Quotas {
    static final String TOP = "/zookeeper/quota";

    private static final String LIMITS = "/zookeeper_limits";
    private static final String STATS = "/zookeeper_stats";

    private Quotas() {}

    /** Returns the node whose limits are stored at {@code path}, or null if it is not a limits path. */
    static @Nullable String limitedBy(String path) {
        return subject(path, LIMITS);
    }

    private static @Nullable String subject(String path, String end) {
        boolean fits = path.length() > TOP.length() + end.length() && path.startsWith(TOP) && path.endsWith(end);
        String subject = fits ? path.substring(TOP.length(), path.length() - end.length()) : "";
        return subject.length() > 1 && subject.charAt(0) == '/' ? subject : null;
    }

    public static String limitsOf(String path) {
        return TOP + path + LIMITS;
    }

    /** Returns the content of a quota statistics node in ZooKeeper's format, or null if {@code path} is not one. */
    public static @Nullable String statistics(DataTree tree, String path) {
        String subject = subject(path, STATS);
        QuotaUse use = subject == null ? null : tree.quotaUse(subject);
        return use == null ? null : "count=" + use.nodes() + ",bytes=" + use.bytes();
    }
}
