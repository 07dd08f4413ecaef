package io.latchkey.testing.faults.workload;

import io.latchkey.testing.faults.history.Outcome;
import java.io.IOException;
import java.util.function.Function;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.jspecify.annotations.Nullable;

/** An unmodified Apache ZooKeeper client that is replaced when its session expires. Confined to one thread. */
final class StockSession {
    private static final int TIMEOUT_MS = 6_000;

    private final String client;
    private final String connectString;
    private final Function<String, Watcher> watchers;
    private @Nullable ZooKeeper zooKeeper;
    private int generation;

    StockSession(String client, String connectString) {
        this(client, connectString, session -> event -> {});
    }

    /** @param watchers creates the default watcher of each session from the session's name */
    StockSession(String client, String connectString, Function<String, Watcher> watchers) {
        this.client = client;
        this.connectString = connectString;
        this.watchers = watchers;
    }

    /** Returns a client whose session is not known to have expired. It may still be connecting. */
    ZooKeeper get() throws IOException, InterruptedException {
        if (zooKeeper == null || !zooKeeper.getState().isAlive()) {
            close();
            generation++;
            ZKClientConfig config = new ZKClientConfig();
            config.setProperty(ZKClientConfig.ENABLE_CLIENT_SASL_KEY, "false");
            zooKeeper = new ZooKeeper(connectString, TIMEOUT_MS, watchers.apply(name()), config);
        }
        return zooKeeper;
    }

    /** Returns the name of the session that {@link #get} last returned. */
    String name() {
        return client + "#" + generation;
    }

    static Outcome outcomeOf(KeeperException.Code error) {
        return switch (error) {
            case OK -> Outcome.OK;
            case BADVERSION -> Outcome.CONFLICT;
            case CONNECTIONLOSS, SESSIONEXPIRED, SESSIONMOVED, OPERATIONTIMEOUT, REQUESTTIMEOUT, THROTTLEDOP ->
                Outcome.UNKNOWN;
            default -> Outcome.UNEXPECTED;
        };
    }

    void close() throws InterruptedException {
        if (zooKeeper != null) {
            zooKeeper.close();
        }
    }
}
