package io.latchkey.testing.e2e;

import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

@Tag("e2e")
class PostgreSqlFenceIT extends JdbcFenceContract {
    @Override
    DatabaseServer start(Path dir) throws Exception {
        return DatabaseServer.postgreSql(dir);
    }

    @Override
    Stream<String> driverSettings() {
        return Stream.of("", "preferQueryMode=simple", "reWriteBatchedInserts=true&autosave=always");
    }

    @Override
    String guideComment() {
        return DocumentedFence.POSTGRESQL;
    }

    @Override
    String countWaiting() {
        return "SELECT count(*) FROM pg_locks WHERE NOT granted";
    }
}
