package io.latchkey.server.config.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.KeyIndex;
import io.latchkey.server.config.history.HistoryLimits;
import io.latchkey.server.config.history.RevisionRule;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.Leader;
import io.latchkey.zab.tree.Request;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class KeyScanTest {
    @Test
    void scan_resumed_after_each_timeout_finds_all_keys() {
        Leader leader = new Leader(new RevisionRule(HistoryLimits.DEFAULT));
        List<String> paths = new ArrayList<>();
        for (String namespace : List.of("a", "b", "c")) {
            leader.submit(new Request.Create("/config/" + namespace, null, Acl.OPEN, CreateMode.PERSISTENT));
            for (int i = 0; i < 5; i++) {
                leader.create("/config/" + namespace + "/k" + i);
                paths.add(namespace + "/k" + i);
            }
        }
        KeyScan scan = new KeyScan(new ConfigTree(leader.tree()), new KeyIndex(), key -> true, () -> true);
        List<String> found = new ArrayList<>();
        int pages = 0;
        String after = "";
        while (after != null) {
            KeyScan.Page page = scan.find(new KeySearch("K x"), 3, after);
            page.found()
                    .forEach(one -> found.add(one.entry().key().namespace() + "/"
                            + one.entry().key().key()));
            after = page.next();
            pages++;
        }
        assertThat(found).isEqualTo(paths);
        assertThat(pages).isGreaterThan(10);
    }
}
