package io.latchkey.testing.e2e.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.testing.e2e.StockClients;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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

/** The UI stays responsive in a namespace of 20,000 keys. */
@Tag("long")
class ManyKeysIT extends BrowserTestBase {
    private static final int FOLDERS = 16;
    private static final int BATCH = 1_000;
    private static final byte[] VALUE = {'1'};
    /** The target is 100; the rest allows for the driver and a busy machine. */
    private static final double CPU_MS_MAX = 150;

    /** Other processes and background polls only add to a measurement, so the lowest of several page loads counts. */
    private static final int ROUNDS = 3;

    private final Map<String, Double> measured = new LinkedHashMap<>();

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

    private void measure(String what, Browser.Act act) throws Exception {
        measured.merge(what, browser.cpuMillis(act), Math::min);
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
    void clicks_and_keystrokes_stay_within_the_cpu_budget() throws Exception {
        others.publish("many", "first", "1");
        try (ZooKeeper client = StockClients.connect(cluster.server(1))) {
            createKeys(client, "/big", 5 * BATCH);
            for (int i = 1; i < FOLDERS; i++) {
                createKeys(client, "/folder-" + i, BATCH);
            }
            for (int round = 0; round < ROUNDS; round++) {
                measureRound(client, "new-" + round + "-");
            }
        }
        System.out.println("CPU time in ms: " + measured);
        assertThat(measured.values()).as("%s", measured).allMatch(ms -> ms < CPU_MS_MAX);
    }

    /** @param prefix of the keys that another client creates */
    private void measureRound(ZooKeeper client, String prefix) throws Exception {
        open("config/many");
        browser.see("#keys .edit-value");
        // the page preloads the editor while a user reads the tree
        browser.run("await import('/vendor/editor.js');"
                + "for (const turn of [1, 2]) await new Promise(done => requestIdleCallback(done));");
        measure("open a folder", () -> browser.click("[role=treeitem]", "big"));
        measure("click on the first key", () -> {
            browser.click("[role=treeitem]", "key-0001");
            browser.seeEditorText("1");
        });
        measure("click on another key", () -> {
            browser.click("[role=treeitem]", "key-0002");
            browser.see("h1", "key-0002");
        });
        browser.tabTo("[role=tree]", true);
        for (Keys key : List.of(Keys.ARROW_DOWN, Keys.END, Keys.PAGE_UP, Keys.HOME)) {
            measure(key.name(), () -> browser.press(key));
        }
        browser.click("#filter");
        for (String letter : List.of("k", "e", "y", "-", "0")) {
            measure("letter " + letter, () -> browser.press(letter));
        }
        List<Op> hundred = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            hundred.add(create("/big/" + prefix + i, VALUE));
        }
        browser.fill("#filter", prefix);
        browser.see("aside", "No keys match");
        measure("100 keys of others", () -> {
            client.multi(hundred);
            browser.see("[role=treeitem]", prefix + 0);
        });
    }
}
