package io.latchkey.testing.e2e;

import io.latchkey.client.ConfigClient;
import io.latchkey.client.JdbcFence;
import io.latchkey.client.LeaseLostException;
import io.latchkey.client.LockLease;
import io.latchkey.client.ServiceUnavailableException;
import io.latchkey.client.StaleTokenException;
import java.io.IOException;
import java.io.Serial;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooKeeper;

/** A text that several clients share, and that the lock holder reads and replaces as a whole. Not thread-safe. */
interface SharedText {
    /** The write was not applied and never will be. */
    final class RejectedException extends Exception {
        @Serial
        private static final long serialVersionUID = 1L;

        RejectedException(Exception cause) {
            super(cause);
        }
    }

    /** Returns the text, including all writes of former holders. */
    String read(LockLease lease) throws Exception;

    /**
     * Replaces the text.
     *
     * @throws RejectedException if the text was not written; after any other exception the outcome is unknown
     */
    void write(LockLease lease, String text) throws Exception;

    /** A znode, accessed with a separate ZooKeeper client whose session outlives that of the lock. */
    final class Znode implements SharedText {
        private final String servers;
        private final String path;
        private final boolean guarded;
        private ZooKeeper client;

        Znode(String servers, String path, boolean guarded) throws Exception {
            this.servers = servers;
            this.path = path;
            this.guarded = guarded;
            client = StockClients.connect(servers);
        }

        @Override
        public String read(LockLease lease) throws Exception {
            try {
                StockClients.sync(client);
                return new String(client.getData(path, false, null), StandardCharsets.UTF_8);
            } catch (KeeperException.SessionExpiredException e) {
                reconnect();
                throw e;
            }
        }

        private void reconnect() throws Exception {
            client.close();
            client = StockClients.connect(servers);
        }

        @Override
        public void write(LockLease lease, String text) throws Exception {
            byte[] data = text.getBytes(StandardCharsets.UTF_8);
            if (guarded) {
                writeGuarded(lease, data);
            } else {
                writeWithRetries(data);
            }
        }

        private void writeGuarded(LockLease lease, byte[] data) throws Exception {
            try {
                client.multi(
                        List.of(Op.check(lease.guard().path(), lease.guard().version()), Op.setData(path, data, -1)));
            } catch (KeeperException.NoNodeException e) {
                throw new RejectedException(e); // from the check, because the text's znode always exists
            } catch (KeeperException.SessionExpiredException e) {
                reconnect();
                throw e;
            }
        }

        /** Retries until the write is acknowledged, as a client that trusts its lock does. */
        private void writeWithRetries(byte[] data) throws Exception {
            for (boolean written = false; !written; ) {
                try {
                    client.setData(path, data, -1);
                    written = true;
                } catch (KeeperException.SessionExpiredException e) {
                    reconnect();
                } catch (KeeperException.ConnectionLossException e) {
                    continue; // the client waits for the next connection
                }
            }
        }
    }

    /** A key of the configuration center. */
    final class ConfigKey implements SharedText {
        private final Znode znode;
        private final String key;
        private final ConfigClient client;

        ConfigKey(String servers, String key) throws Exception {
            this.znode = new Znode(servers, "/config/" + key, false);
            this.key = key;
            this.client = TolerantClients.configClient(servers);
        }

        @Override
        public String read(LockLease lease) throws Exception {
            return znode.read(lease);
        }

        @Override
        public void write(LockLease lease, String text) throws Exception {
            try {
                client.publish(key, text, lease.guard()).toCompletableFuture().get();
            } catch (ExecutionException e) {
                if (e.getCause() instanceof LeaseLostException lost) {
                    throw new RejectedException(lost);
                } else if (e.getCause() instanceof ServiceUnavailableException unsent) {
                    throw new RejectedException(unsent);
                }
                throw e;
            }
        }
    }

    /** A row of a database, read in one transaction and written in the next. Each is fenced. */
    final class Row implements SharedText {
        private final String database;
        private final String name;
        private final JdbcFence fence = new JdbcFence();

        Row(String database, String name) {
            this.database = database;
            this.name = name;
        }

        @Override
        public String read(LockLease lease) throws SQLException {
            try (Connection connection = DriverManager.getConnection(database)) {
                connection.setAutoCommit(false);
                fence.admit(connection, lease.token());
                String text = select(connection);
                connection.commit();
                return text;
            }
        }

        private String select(Connection connection) throws SQLException {
            try (PreparedStatement select = connection.prepareStatement("SELECT text FROM texts WHERE name = ?")) {
                select.setString(1, name);
                try (ResultSet row = select.executeQuery()) {
                    row.next();
                    return row.getString(1);
                }
            }
        }

        @Override
        public void write(LockLease lease, String text) throws SQLException, RejectedException {
            try (Connection connection = DriverManager.getConnection(database)) {
                connection.setAutoCommit(false);
                try {
                    fence.admit(connection, lease.token());
                    update(connection, text);
                } catch (StaleTokenException | SQLException e) {
                    throw new RejectedException(e); // the transaction is rolled back without a commit
                }
                connection.commit();
            }
        }

        private void update(Connection connection, String text) throws SQLException {
            try (PreparedStatement update = connection.prepareStatement("UPDATE texts SET text = ? WHERE name = ?")) {
                update.setString(1, text);
                update.setString(2, name);
                update.executeUpdate();
            }
        }
    }

    /** A text that the {@link FencedService} stores. */
    final class Remote implements SharedText {
        private final HttpClient client = HttpClient.newHttpClient();
        private final URI uri;
        private final boolean fencedReads;

        /** @param fencedReads whether reads also carry the fencing token */
        Remote(String service, String lock, boolean fencedReads) {
            this.uri = URI.create(service + "/" + lock);
            this.fencedReads = fencedReads;
        }

        private String send(HttpRequest.Builder request) throws IOException, InterruptedException, RejectedException {
            HttpResponse<String> response = client.send(request.build(), BodyHandlers.ofString());
            if (response.statusCode() == FencedService.CONFLICT) {
                throw new RejectedException(new IOException(response.body()));
            } else if (response.statusCode() != FencedService.OK) {
                throw new IOException(response.statusCode() + " " + response.body());
            }
            return response.body();
        }

        @Override
        public String read(LockLease lease) throws Exception {
            HttpRequest.Builder request = HttpRequest.newBuilder(uri).GET();
            if (fencedReads) {
                request.header(FencedService.TOKEN, lease.token().toHeader());
            }
            return send(request);
        }

        @Override
        public void write(LockLease lease, String text) throws Exception {
            send(HttpRequest.newBuilder(uri)
                    .PUT(BodyPublishers.ofString(text))
                    .header(FencedService.TOKEN, lease.token().toHeader()));
        }
    }
}
