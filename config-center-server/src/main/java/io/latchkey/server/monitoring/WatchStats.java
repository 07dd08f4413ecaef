package io.latchkey.server.monitoring;

/**
 * @param all the number of connection and path pairs
 * @param ofNodes the same, excluding child watches
 * @param paths the watched paths, counted separately per event loop
 * @param watchers the connections with watches
 * @param fanOut the number of connections notified per event
 */
public record WatchStats(long all, long ofNodes, long paths, long watchers, ServerReport.WatchFanOut fanOut) {
    public static final WatchStats NONE = new WatchStats(0, 0, 0, 0, ServerReport.WatchFanOut.NONE);

    public WatchStats with(WatchStats other) {
        return new WatchStats(
                all + other.all,
                ofNodes + other.ofNodes,
                paths + other.paths,
                watchers + other.watchers,
                fanOut.with(other.fanOut));
    }
}
