import java.sql.Connection;
import java.sql.SQLException;

abstract class Context {
    LockClient client;
    ConfigClient config;
    LockLease lease;
    Connection connection;
    List<String> addresses;

    abstract void markShipped(Connection connection, long id) throws SQLException;

    abstract void send(String address);
}
