package io.latchkey.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.latchkey.client.testing.RealisticTokens;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Runs against an in-memory H2 database. */
class JdbcFenceTest {
    private final JdbcFence fence = new JdbcFence();
    private final String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1;LOCK_TIMEOUT=300000";
    private Connection mainConnection;

    @BeforeEach
    void createTables() throws SQLException {
        mainConnection = DriverManager.getConnection(url);
        fence.createTable(mainConnection);
        fence.createTable(mainConnection); // idempotent
        try (Statement statement = mainConnection.createStatement()) {
            statement.execute("CREATE TABLE account (balance INT)");
            statement.execute("INSERT INTO account VALUES (0)");
        }
    }

    @AfterEach
    void drop() throws SQLException {
        try (Statement statement = mainConnection.createStatement()) {
            statement.execute("SHUTDOWN");
        }
    }

    private static FencingToken token(long zxid) {
        return new FencingToken("orders/42", zxid);
    }

    private Connection open() throws SQLException {
        Connection connection = DriverManager.getConnection(url);
        connection.setAutoCommit(false);
        return connection;
    }

    private void add(Connection connection, FencingToken token, int amount) throws SQLException {
        fence.admit(connection, token);
        try (Statement statement = connection.createStatement()) {
            statement.executeUpdate("UPDATE account SET balance = balance + " + amount);
        }
    }

    private int balance() throws SQLException {
        try (Statement statement = mainConnection.createStatement();
                ResultSet row = statement.executeQuery("SELECT balance FROM account")) {
            row.next();
            return row.getInt(1);
        }
    }

    @Test
    void stale_token_is_rejected_with_both_tokens_in_the_message() throws SQLException {
        try (Connection a = open();
                Connection b = open()) {
            add(a, token(5), 1);
            a.commit();
            add(b, token(9), 10);
            b.commit();
            assertThatExceptionOfType(StaleTokenException.class)
                    .isThrownBy(() -> add(a, token(5), 100))
                    .withMessageContaining("0x5;orders/42")
                    .withMessageContaining("0x9;orders/42");
            a.rollback();
            add(b, token(9), 10);
            b.commit();
        }
        assertThat(balance()).isEqualTo(21);
    }

    @Test
    void realistic_tokens_are_compared_as_integers() throws Exception {
        try (Connection db = open()) {
            RealisticTokens.assertFences("JdbcFence", zxid -> {
                try {
                    add(db, token(zxid), 1);
                    db.commit();
                    return true;
                } catch (StaleTokenException e) {
                    db.rollback();
                    return false;
                }
            });
        }
    }

    @Test
    void tokens_of_different_locks_are_independent() throws SQLException {
        try (Connection a = open()) {
            add(a, token(9), 1);
            add(a, new FencingToken("orders/43", 2), 1);
            a.commit();
        }
        assertThat(balance()).isEqualTo(2);
    }

    @Test
    void token_of_a_rolled_back_transaction_is_not_recorded() throws SQLException {
        try (Connection a = open()) {
            add(a, token(9), 1);
            a.rollback();
            add(a, token(5), 2);
            a.commit();
        }
        assertThat(balance()).isEqualTo(2);
    }

    @Test
    void stale_holder_waits_for_an_open_transaction_and_is_then_rejected() throws Exception {
        ExecutorService other = Executors.newSingleThreadExecutor();
        try (Connection later = open();
                Connection former = open()) {
            fence.admit(mainConnectionInTransaction(), token(1));
            mainConnection.commit();
            add(later, token(9), 1);
            CountDownLatch started = new CountDownLatch(1);
            Future<?> rejected = other.submit(() -> {
                started.countDown();
                add(former, token(5), 100);
                return null;
            });
            assertThat(started.await(5, TimeUnit.MINUTES)).isTrue();
            later.commit();
            assertThat(rejected)
                    .failsWithin(5, TimeUnit.MINUTES)
                    .withThrowableThat()
                    .withCauseInstanceOf(StaleTokenException.class);
            former.rollback();
        } finally {
            other.shutdownNow();
        }
        assertThat(balance()).isEqualTo(1);
    }

    private Connection mainConnectionInTransaction() throws SQLException {
        mainConnection.setAutoCommit(false);
        return mainConnection;
    }

    @Test
    void concurrent_first_holders_are_admitted_or_fenced_and_the_highest_succeeds() throws Exception {
        int holders = 8;
        ExecutorService pool = Executors.newFixedThreadPool(holders);
        try {
            CountDownLatch start = new CountDownLatch(1);
            List<Future<Boolean>> done = new ArrayList<>();
            for (int i = 1; i <= holders; i++) {
                long zxid = i;
                done.add(pool.submit(() -> {
                    try (Connection connection = open()) {
                        start.await();
                        add(connection, token(zxid), 1);
                        connection.commit();
                        return true;
                    } catch (StaleTokenException e) {
                        return false;
                    }
                }));
            }
            start.countDown();
            int admitted = 0;
            for (Future<Boolean> one : done) {
                admitted += one.get(5, TimeUnit.MINUTES) ? 1 : 0;
            }
            assertThat(balance()).isEqualTo(admitted).isPositive();
            assertThat(done.get(holders - 1).get()).as("the latest holder").isTrue();
        } finally {
            pool.shutdownNow();
        }
    }

    @Test
    void admit_outside_a_transaction_is_rejected() {
        assertThatExceptionOfType(IllegalStateException.class)
                .isThrownBy(() -> fence.admit(mainConnection, token(1)))
                .withMessageContaining("setAutoCommit(false)");
    }

    @Test
    void table_name_must_be_a_plain_identifier() {
        assertThatExceptionOfType(IllegalArgumentException.class)
                .isThrownBy(() -> new JdbcFence("fence; DROP TABLE account"))
                .withMessageContaining("letters");
        assertThat(new JdbcFence("app.fence")).isNotNull();
    }
}
