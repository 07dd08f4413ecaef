package io.latchkey.testing.e2e.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.testing.e2e.StockClients;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** The UI makes few requests and renders few rows in a namespace of 20,000 keys. */
@Tag("long")
class ManyKeysIT extends BrowserTestBase {
    private static final int FOLDERS = 16;
    private static final int BATCH = 1_000;
    private static final byte[] VALUE = {'1'};
    /** More than fit in the window. */
    private static final long ROWS_MAX = 100;

    ManyKeysIT() {
        super(3, "");
    }

    /** @param value null to create a folder without a value */
    private static Op create(String path, byte @Nullable [] value) {
        return Op.create("/config/many" + path, value, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    private static void createKeys(ZooKeeper client, String folder, int count)
            throws InterruptedException, KeeperException {
        client.multi(List.of(create(folder, null)));
        for (int made = 0; made < count; made += BATCH) {
            List<Op> creates = new ArrayList<>();
            for (int i = made; i < made + BATCH; i++) {
                creates.add(create(folder + "/key-%04d.properties".formatted(i), VALUE));
            }
            client.multi(creates);
        }
    }

    private void assertFewRows() {
        assertThat((Long) browser.run("return document.querySelectorAll('[role=treeitem]').length"))
                .isBetween(1L, ROWS_MAX);
    }

    @Test
    void the_first_page_of_naturally_sorted_keys_loads_in_few_requests() throws Exception {
        for (int from = 0; from < 20 * BATCH; from += BATCH) {
            others.publishTogether(
                    "items",
                    IntStream.range(from, from + BATCH)
                            .mapToObj(i -> "item-" + i)
                            .toList());
        }

        open("config/items");
        browser.see("#keys button[title='Edit item-199']", "1");

        assertThat(
                        (Long)
                                browser.run(
                                        "return performance.getEntriesByType('resource').filter(one => /items.(keys|values)/.test(one.name)).length"))
                .isBetween(3L, 4L);
    }

    @Test
    void the_tree_renders_only_its_visible_rows() throws Exception {
        others.publish("many", "first", "1");
        try (ZooKeeper client = StockClients.connect(cluster.server(1))) {
            createKeys(client, "/big", 5 * BATCH);
            for (int i = 1; i < FOLDERS; i++) {
                createKeys(client, "/folder-" + i, BATCH);
            }
        }
        open("config/many");
        browser.see("#keys .edit-value");

        browser.click("[role=treeitem]", "big");
        browser.click("[role=treeitem]", "key-0001");
        browser.seeEditorText("1");
        assertFewRows();

        browser.tabTo("[role=tree]", true);
        browser.press(Keys.END);
        browser.see("[role=treeitem]", "folder-15");
        assertFewRows();

        browser.fill("#filter", "new-");
        browser.see("aside", "No keys match");
        others.publishTogether(
                "many", IntStream.range(0, BATCH).mapToObj(i -> "big/new-" + i).toList());
        browser.see("[role=treeitem]", "new-0");
        assertFewRows();
    }
}
