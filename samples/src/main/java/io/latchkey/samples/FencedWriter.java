package io.latchkey.samples;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.JdbcFence;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import io.latchkey.client.StaleTokenException;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;

/** A worker process of {@link FenceSample}. It acquires the lock, checks it, waits for a line of input, and writes. */
final class FencedWriter {
    private FencedWriter() {}

    /** @param arguments the worker name, database, servers, session timeout in seconds, and lock name */
    public static void main(String[] arguments) throws IOException, InterruptedException, SQLException {
        String name = arguments[0];
        ClientOptions options = ClientOptions.builder(arguments[2])
                .sessionTimeout(Duration.ofSeconds(Long.parseLong(arguments[3])))
                .build();
        try (Connection connection = DriverManager.getConnection(arguments[1]);
                LockClient client = LockClient.connect(options);
                LockLease lease = client.lock(arguments[4]).acquire()) {
            lease.ensureValid();
            System.out.println(name + " has checked that it holds the lock, fencing token " + lease.token());
            int unused = System.in.read();
            try {
                write(connection, name, lease);
                System.out.println(name + " has written");
            } catch (StaleTokenException e) {
                System.out.println(name + " was rejected: " + e.getMessage());
            }
        }
    }

    private static void write(Connection connection, String name, LockLease lease) throws SQLException {
        connection.setAutoCommit(false);
        try (PreparedStatement update =
                connection.prepareStatement("UPDATE account SET balance = balance - 30, written_by = ?")) {
            new JdbcFence().admit(connection, lease.token()); // Must be the first statement in the transaction.
            update.setString(1, name);
            update.executeUpdate();
            connection.commit();
        } catch (StaleTokenException | SQLException e) {
            connection.rollback();
            throw e;
        }
    }
}
