package io.latchkey.testing.e2e;

import static java.sql.Connection.TRANSACTION_READ_COMMITTED;
import static java.sql.Connection.TRANSACTION_REPEATABLE_READ;
import static java.sql.Connection.TRANSACTION_SERIALIZABLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.FencingToken;
import io.latchkey.client.JdbcFence;
import io.latchkey.client.StaleTokenException;
import io.latchkey.client.testing.RealisticTokens;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The behavior of {@link JdbcFence} and of the guide's SQL on a real database server. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class JdbcFenceContract {
    private final JdbcFence fence = new JdbcFence();
    private DatabaseServer server;

    record Mode(int isolation, String driverSettings) {}

    abstract DatabaseServer start(Path dir) throws Exception;

    abstract Stream<String> driverSettings();

    /** Returns the comment that starts this database's SQL in the guide. */
    abstract String guideComment();

    /** Returns a query that counts the transactions that wait for a row. */
    abstract String countWaiting();

    Stream<Mode> modes() {
        return driverSettings()
                .flatMap(settings -> Stream.of(
                                TRANSACTION_READ_COMMITTED, TRANSACTION_REPEATABLE_READ, TRANSACTION_SERIALIZABLE)
                        .map(isolation -> new Mode(isolation, settings)));
    }

    @BeforeAll
    void startServer(@TempDir Path dir) throws Exception {
        server = start(dir);
    }

    @AfterAll
    void stopServer() throws Exception {
        if (server != null) {
            server.close();
        }
    }

    @BeforeEach
    void createTable() throws SQLException {
        try (Connection db = server.connect("")) {
            execute(db, "DROP TABLE IF EXISTS latchkey_fence");
            fence.createTable(db);
            fence.createTable(db);
        }
    }

    private Connection open(Mode mode) throws SQLException {
        Connection db = server.connect(mode.driverSettings());
        db.setTransactionIsolation(mode.isolation());
        db.setAutoCommit(false);
        return db;
    }

    private Connection open() throws SQLException {
        Connection db = server.connect("");
        db.setAutoCommit(false);
        return db;
    }

    /** Returns the number that the statement selects, or 0. */
    private static long execute(Connection db, String sql) throws SQLException {
        try (Statement statement = db.createStatement()) {
            ResultSet row = statement.execute(sql) ? statement.getResultSet() : null;
            return row != null && row.next() ? row.getLong(1) : 0;
        }
    }

    /** Runs one transaction, and returns whether it was admitted. */
    private boolean admits(Connection db, String lock, long token) throws SQLException {
        try {
            fence.admit(db, new FencingToken(lock, token));
            db.commit();
            return true;
        } catch (StaleTokenException e) {
            db.rollback();
            return false;
        }
    }

    private static <T> Future<T> inBackground(Callable<T> work) {
        FutureTask<T> task = new FutureTask<>(work);
        new Thread(task).start();
        return task;
    }

    @ParameterizedTest
    @MethodSource("modes")
    void holders_of_different_locks_never_conflict(Mode mode) throws Exception {
        AtomicInteger orders = new AtomicInteger(1_000);
        List<Future<Void>> workers = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            workers.add(inBackground(() -> {
                try (Connection db = open(mode)) {
                    for (int order = 0; order < 50; order++) {
                        runHolders(db, "orders/" + orders.incrementAndGet());
                    }
                }
                return null;
            }));
        }
        assertThat(workers).allSatisfy(Future::get);
    }

    private void runHolders(Connection db, String lock) throws SQLException {
        fence.admit(db, new FencingToken(lock, 9));
        db.rollback();
        assertThat(admits(db, lock, 5)).as("the first holder").isTrue();
        assertThat(admits(db, lock, 5)).as("the same holder").isTrue();
        assertThat(admits(db, lock, 6)).as("the next holder").isTrue();
        assertThat(admits(db, lock, 5)).as("the stale holder").isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void stale_holder_waits_for_the_outcome_of_a_later_holder(boolean commits) throws Exception {
        try (Connection former = open();
                Connection later = open();
                Connection observer = server.connect("")) {
            assertThat(admits(former, "known", 5)).isTrue();
            for (String lock : List.of("known", "new")) {
                fence.admit(later, new FencingToken(lock, 9));
                Future<Boolean> admitted = inBackground(() -> admits(former, lock, 5));
                Waiting.until(
                        "the stale holder waits", () -> admitted.isDone() || execute(observer, countWaiting()) > 0);
                assertThat(admitted).isNotDone();
                execute(later, commits ? "COMMIT" : "ROLLBACK");
                assertThat(admitted.get()).as(lock).isEqualTo(!commits);
            }
        }
    }

    @Test
    void snapshot_from_before_the_next_holder_does_not_admit_a_stale_holder() throws Exception {
        try (Connection former = open(new Mode(TRANSACTION_REPEATABLE_READ, ""));
                Connection later = open()) {
            assertThat(admits(former, "job", 5)).isTrue();
            assertThat(execute(former, "SELECT token FROM latchkey_fence")).isEqualTo(5);
            assertThat(admits(later, "job", 9)).isTrue();
            assertThatThrownBy(() -> fence.admit(former, new FencingToken("job", 5)))
                    .isInstanceOfAny(StaleTokenException.class, SQLException.class);
        }
    }

    @Test
    void similar_names_are_different_locks() throws Exception {
        try (Connection db = open()) {
            long token = Long.MAX_VALUE;
            for (String lock : List.of("orders", "Orders", "ordérs", "订单", "库存")) {
                assertThat(admits(db, lock, token--)).as(lock).isTrue();
            }
        }
    }

    @Test
    void table_is_shared_with_the_statements_of_the_released_class() throws Exception {
        try (Connection db = open()) {
            execute(db, "DROP TABLE latchkey_fence");
            execute(
                    db,
                    "CREATE TABLE latchkey_fence (lock_name VARCHAR(512) NOT NULL PRIMARY KEY, token BIGINT NOT NULL)");
            execute(db, "INSERT INTO latchkey_fence (lock_name, token) VALUES ('job', 7)");
            fence.createTable(db);
            db.commit();
            assertThat(admits(db, "job", 6)).isFalse();
            assertThat(admits(db, "job", 9)).isTrue();
            execute(db, "UPDATE latchkey_fence SET token = 8 WHERE lock_name = 'job' AND token <= 8");
            assertThat(execute(db, "SELECT token FROM latchkey_fence")).isEqualTo(9);
            runHolders(db, "new");
        }
    }

    @ParameterizedTest
    @MethodSource("modes")
    void stale_holder_is_rejected_with_realistic_tokens(Mode mode) throws Exception {
        try (Connection db = open(mode)) {
            RealisticTokens.assertFences("JdbcFence", token -> admits(db, "job", token));
        }
    }

    @ParameterizedTest
    @MethodSource("modes")
    void guide_sql_rejects_a_stale_holder_with_every_token_type(Mode mode) throws Exception {
        try (Connection db = open(mode)) {
            DocumentedFence.of(guideComment()).assertFencesWithEveryBinding(db);
        }
    }

    @Test
    void guide_sql_and_the_class_fence_each_other() throws Exception {
        DocumentedFence guide = DocumentedFence.of(guideComment());
        try (Connection db = open()) {
            guide.createTable(db);
            assertThat(guide.admits(db, "job", "5")).as("the first holder").isTrue();
            assertThat(admits(db, "job", 7)).isTrue();
            assertThat(guide.admits(db, "job", "5")).as("the stale holder").isFalse();
            assertThat(guide.admits(db, "job", "9")).as("the next holder").isTrue();
            assertThat(admits(db, "job", 7)).isFalse();
            assertThat(admits(db, "Job", 1)).isTrue();
        }
    }

    @Test
    void guide_sql_rejects_a_stale_holder_whose_snapshot_precedes_the_next_holder() throws Exception {
        DocumentedFence guide = DocumentedFence.of(guideComment());
        try (Connection former = open(new Mode(TRANSACTION_REPEATABLE_READ, ""));
                Connection later = open()) {
            assertThat(guide.admits(former, "job", "5")).isTrue();
            assertThat(execute(former, "SELECT token FROM latchkey_fence")).isEqualTo(5);
            assertThat(guide.admits(later, "job", "9")).isTrue();
            try {
                assertThat(guide.admits(former, "job", "5")).isFalse();
            } catch (SQLException e) {
                // A serialization failure, or MariaDB's "record has changed since last read", also rejects it.
                assertThat(e.getSQLState().equals("40001") || e.getErrorCode() == 1020)
                        .as("%s", e)
                        .isTrue();
            }
        }
    }

    @Test
    void guide_cleanup_deletes_old_rows_and_never_admits_a_former_holder() throws Exception {
        try (Connection db = open()) {
            for (long floor : List.of(1L << 58, 1L << 59)) {
                assertThat(admits(db, "finished", floor - 1) && admits(db, "active", floor + 2))
                        .isTrue();
                for (String sql : DocumentedFence.of(DocumentedFence.CLEANUP).statements()) {
                    execute(db, sql.replace(":floor", Long.toString(floor)));
                    db.commit();

                    assertThatThrownBy(() -> fence.admit(db, new FencingToken("finished", floor - 2)))
                            .isInstanceOfAny(StaleTokenException.class, SQLException.class);
                    db.rollback();
                    assertThat(admits(db, "active", floor + 1)).isFalse();
                    assertThat(admits(db, "active", floor + 2)).isTrue();
                }
                assertThat(execute(db, "SELECT COUNT(*) FROM latchkey_fence")).isEqualTo(1);
            }
        }
    }
}
