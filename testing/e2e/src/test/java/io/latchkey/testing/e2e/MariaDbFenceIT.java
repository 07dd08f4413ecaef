package io.latchkey.testing.e2e;

import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

@Tag("long")
class MariaDbFenceIT extends JdbcFenceContract {
    @Override
    DatabaseServer start(Path dir) throws Exception {
        return DatabaseServer.mariaDb(dir);
    }

    @Override
    Stream<String> driverSettings() {
        return Stream.of("", "useAffectedRows=true", "useServerPrepStmts=true&useMysqlMetadata=true");
    }

    @Override
    String guideComment() {
        return DocumentedFence.MYSQL;
    }

    @Override
    String countWaiting() {
        return "SELECT variable_value FROM information_schema.global_status"
                + " WHERE variable_name = 'INNODB_ROW_LOCK_CURRENT_WAITS'";
    }
}
