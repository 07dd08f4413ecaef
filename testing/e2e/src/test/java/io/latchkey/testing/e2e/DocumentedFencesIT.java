package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.Connection;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@link JdbcFenceContract} repeats the manual's fences for each database, isolation level and driver setting. */
@Tag("e2e")
class DocumentedFencesIT {
    @Test
    void every_sql_block_is_for_a_tested_database() throws Exception {
        assertThat(DocumentedFence.all())
                .extracting(DocumentedFence::heading)
                .containsOnly(DocumentedFence.POSTGRESQL, DocumentedFence.MYSQL, DocumentedFence.CLEANUP);
    }

    @Test
    void mysql_statements_reject_a_stale_holder_with_every_token_type(@TempDir Path dir) throws Exception {
        try (DatabaseServer server = DatabaseServer.mariaDb(dir);
                Connection db = server.connect("")) {
            db.setAutoCommit(false);
            DocumentedFence.of(DocumentedFence.MYSQL).assertFencesWithEveryBinding(db);
        }
    }
}
