package io.latchkey.client.internal.lock;

import io.latchkey.client.internal.session.NodeStat;
import io.latchkey.client.internal.session.RequestResult;
import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.ZkRequest;
import io.latchkey.client.internal.session.ZkSession;
import io.latchkey.protocol.EntryName;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Removes nested locks such as {@code user-lock-1234567890} from the listing of a queue. Their names look like entries,
 * but an entry never has children. A listing without such names needs no request. Confined to the event loop.
 */
final class NestedLockFilter {
    private static final int IN_FLIGHT_MAX = 64;

    private final ZkSession session;
    private final String path;
    private final RequestResult<QueueSnapshot> listing;
    private final Consumer<RequestResult<QueueSnapshot>> done;
    private final Deque<String> unread = new ArrayDeque<>();
    private final Set<String> excluded = new HashSet<>();
    private int inFlight;
    private ResultCode code = ResultCode.OK;

    private NestedLockFilter(
            ZkSession session,
            String path,
            RequestResult<QueueSnapshot> listing,
            Consumer<RequestResult<QueueSnapshot>> done) {
        this.session = session;
        this.path = path;
        this.listing = listing;
        this.done = done;
        listing.get().entries.stream().filter(entry -> !entry.isGenerated()).forEach(entry -> unread.add(entry.name()));
    }

    static void apply(
            ZkSession session,
            String path,
            RequestResult<QueueSnapshot> listing,
            Consumer<RequestResult<QueueSnapshot>> done) {
        if (!listing.ok() || listing.get().entries.stream().allMatch(EntryName::isGenerated)) {
            done.accept(listing);
        } else {
            new NestedLockFilter(session, path, listing, done).readBatch();
        }
    }

    private void readBatch() {
        int count = Math.min(IN_FLIGHT_MAX, unread.size());
        inFlight = count;
        for (int i = 0; i < count; i++) {
            String child = unread.remove();
            session.submit(
                    ZkRequest.nodeExists(path + "/" + child, null),
                    listing.serverSession(),
                    stat -> onRead(child, stat));
        }
    }

    private void onRead(String child, RequestResult<NodeStat> stat) {
        if (stat.code() == ResultCode.NO_NODE || (stat.ok() && stat.get().childVersion() != 0)) {
            excluded.add(child);
        } else if (!stat.ok() && stat.code() != ResultCode.NO_AUTH) { // An unreadable child counts as an entry.
            code = stat.code();
        }
        if (--inFlight > 0) {
            return;
        }
        if (code == ResultCode.OK && !unread.isEmpty()) {
            readBatch();
        } else {
            QueueSnapshot queue = code == ResultCode.OK ? listing.get().without(excluded) : null;
            done.accept(new RequestResult<>(code, queue, listing.zxid(), listing.serverSession()));
        }
    }
}
