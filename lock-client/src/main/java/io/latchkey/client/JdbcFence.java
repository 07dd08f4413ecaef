package io.latchkey.client;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.regex.Pattern;

/**
 * Protects a database from previous lock holders by storing the highest fencing token of each lock in a table. Call
 * {@link #admit} first in each transaction that writes:
 *
 * <pre>{@code
 * connection.setAutoCommit(false);
 * fence.admit(connection, lease.token());
 * update.executeUpdate();
 * connection.commit();
 * }</pre>
 *
 * <p>The token's row stays locked until the transaction ends, so writes under one lock are serialized. An admitted
 * transaction commits before those of any later holder, or not at all.
 *
 * <p>The database must compare lock names exactly. In a case-insensitive database, {@code lock_name} requires a binary
 * collation; otherwise {@code orders} and {@code Orders} reject each other's holders. {@link #admit} uses an upsert on
 * MySQL, MariaDB and PostgreSQL, and standard SQL elsewhere. Immutable and thread-safe.
 */
public final class JdbcFence {
    private static final String DEFAULT_TABLE = "latchkey_fence";
    private static final Pattern TABLE =
            Pattern.compile("[A-Za-z_][A-Za-z0-9_]{0,62}(\\.[A-Za-z_][A-Za-z0-9_]{0,62})?");

    private final String table;

    /**
     * Standard SQL first updates a row that may be missing. That locks a range of the index, so the first holders of
     * different locks deadlock in MySQL, and fail to serialize in PostgreSQL. An upsert locks only its row.
     */
    private enum Dialect {
        MYSQL,
        POSTGRESQL,
        STANDARD;

        static Dialect of(Connection connection) throws SQLException {
            DatabaseMetaData database = connection.getMetaData();
            return switch (database.getDatabaseProductName()) {
                case "MySQL", "MariaDB" -> MYSQL;
                // Several derived databases report version 8 or 9, and lack ON CONFLICT.
                case "PostgreSQL" -> database.getDatabaseMajorVersion() >= 10 ? POSTGRESQL : STANDARD;
                default -> STANDARD;
            };
        }
    }

    /** Creates a fence that uses the table {@code latchkey_fence}. */
    public JdbcFence() {
        this(DEFAULT_TABLE);
    }

    /**
     * Creates a fence that uses the given table.
     *
     * @param table a name of letters, digits and underscores, optionally qualified by a schema
     * @throws IllegalArgumentException if the name is invalid
     */
    public JdbcFence(String table) {
        if (!TABLE.matcher(table).matches()) {
            throw new IllegalArgumentException("invalid table name '" + table
                    + "': must consist of letters, digits and underscores, optionally qualified by a schema");
        }
        this.table = table;
    }

    /**
     * Creates the table if it does not exist: {@code lock_name VARCHAR(512) PRIMARY KEY, token BIGINT NOT NULL}.
     * On MySQL and MariaDB, the name has a binary collation. Intended for applications that do not use schema
     * migrations.
     */
    public void createTable(Connection connection) throws SQLException {
        String collation = Dialect.of(connection) == Dialect.MYSQL ? " CHARACTER SET utf8mb4 COLLATE utf8mb4_bin" : "";
        try (Statement create = connection.createStatement()) {
            create.execute("CREATE TABLE IF NOT EXISTS " + table + " (lock_name VARCHAR(512)" + collation
                    + " NOT NULL PRIMARY KEY, token BIGINT NOT NULL)");
        }
    }

    /**
     * Admits the transaction unless a higher token has been admitted. Blocks while another transaction that has
     * admitted a token of this lock is in progress.
     *
     * @param connection a connection in a transaction; all its writes after this call are fenced
     * @throws StaleTokenException if a higher token has been admitted; the caller must roll back
     * @throws IllegalStateException if the connection is in auto-commit mode
     */
    public void admit(Connection connection, FencingToken token) throws SQLException {
        if (connection.getAutoCommit()) {
            throw new IllegalStateException("fencing requires a transaction; call setAutoCommit(false) first");
        }
        long highest = switch (Dialect.of(connection)) {
            case MYSQL -> raiseInMySql(connection, token);
            case POSTGRESQL -> raiseInPostgreSql(connection, token);
            case STANDARD -> raiseInStandardSql(connection, token);
        };
        if (highest != token.zxid()) {
            throw stale(token, highest);
        }
    }

    private static StaleTokenException stale(FencingToken token, long highest) {
        return new StaleTokenException(
                token, "this resource has already seen fencing token " + new FencingToken(token.lock(), highest));
    }

    private long raiseInMySql(Connection connection, FencingToken token) throws SQLException {
        try (PreparedStatement upsert = connection.prepareStatement("INSERT INTO " + table
                + " (lock_name, token) VALUES (?, ?) ON DUPLICATE KEY UPDATE token = GREATEST(token, ?)")) {
            upsert.setString(1, token.lock());
            upsert.setLong(2, token.zxid());
            upsert.setLong(3, token.zxid());
            upsert.executeUpdate();
        }
        // The update count depends on driver settings, and a plain read could return an earlier snapshot.
        return highestToken(connection, token, " FOR UPDATE");
    }

    private long raiseInPostgreSql(Connection connection, FencingToken token) throws SQLException {
        try (PreparedStatement upsert = connection.prepareStatement("INSERT INTO " + table
                + " AS fence (lock_name, token) VALUES (?, ?) ON CONFLICT (lock_name)"
                + " DO UPDATE SET token = GREATEST(fence.token, EXCLUDED.token) RETURNING token")) {
            upsert.setString(1, token.lock());
            upsert.setLong(2, token.zxid());
            return storedToken(upsert, token);
        }
    }

    private long raiseInStandardSql(Connection connection, FencingToken token) throws SQLException {
        if (advance(connection, token) || insertFirst(connection, token) || advance(connection, token)) {
            return token.zxid();
        }
        // This read may come from an earlier snapshot, so it must not decide the outcome.
        throw stale(token, highestToken(connection, token, ""));
    }

    private boolean advance(Connection connection, FencingToken token) throws SQLException {
        try (PreparedStatement update =
                connection.prepareStatement("UPDATE " + table + " SET token = ? WHERE lock_name = ? AND token <= ?")) {
            update.setLong(1, token.zxid());
            update.setString(2, token.lock());
            update.setLong(3, token.zxid());
            return update.executeUpdate() == 1;
        }
    }

    /** Inserts the row for the first holder of a lock. Returns false if it exists, possibly inserted concurrently. */
    private boolean insertFirst(Connection connection, FencingToken token) throws SQLException {
        Savepoint before = connection.setSavepoint(); // Some databases abort the transaction after a failed insert.
        try (PreparedStatement insert =
                connection.prepareStatement("INSERT INTO " + table + " (lock_name, token) VALUES (?, ?)")) {
            insert.setString(1, token.lock());
            insert.setLong(2, token.zxid());
            insert.executeUpdate();
            return true;
        } catch (SQLException e) {
            if (!isDuplicate(e)) {
                throw e;
            }
            connection.rollback(before);
            return false;
        }
    }

    /**
     * Returns whether the row already exists. Checks the standard SQL state, because not every driver throws the
     * dedicated exception class.
     */
    private static boolean isDuplicate(SQLException e) {
        String state = e.getSQLState();
        return e instanceof SQLIntegrityConstraintViolationException || (state != null && state.startsWith("23"));
    }

    private long highestToken(Connection connection, FencingToken token, String lockClause) throws SQLException {
        try (PreparedStatement select =
                connection.prepareStatement("SELECT token FROM " + table + " WHERE lock_name = ?" + lockClause)) {
            select.setString(1, token.lock());
            return storedToken(select, token);
        }
    }

    private long storedToken(PreparedStatement query, FencingToken token) throws SQLException {
        try (ResultSet row = query.executeQuery()) {
            if (!row.next()) {
                throw new StaleTokenException(
                        token,
                        "this transaction cannot read the lock's row in " + table
                                + "; another holder inserted it concurrently, or lock_name cannot store the name");
            }
            return row.getLong(1);
        }
    }
}
