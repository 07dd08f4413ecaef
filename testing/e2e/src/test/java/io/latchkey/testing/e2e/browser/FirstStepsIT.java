package io.latchkey.testing.e2e.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Ports;
import io.latchkey.client.testing.Tools;
import io.latchkey.testing.e2e.Terminal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.openqa.selenium.Keys;

/** Follows the empty states of a new server on non-default ports, and runs the snippets that they show. */
@Tag("e2e")
@TestMethodOrder(OrderAnnotation.class)
class FirstStepsIT extends BrowserTestBase {
    /** These names need quoting in a shell, a URL and a string literal. */
    private static final String NAMESPACE = "ann's shop";

    private static final String KEY = "say \"$HOME\"";

    /** How each client's snippet is run, as its hint describes. */
    private static final Map<String, String> RUNNERS = Map.of(
            "Java",
            "cat >Subscriber.java <<'END'\n%s\nEND\njava -XX:TieredStopAtLevel=1 -cp $JAR Subscriber.java",
            "Python",
            "PYTHONPATH=$CLONE/integrations/python python3 -B - <<'END'\n%s\nEND",
            "Node.js",
            "mkdir -p node_modules; ln -sfn $CLONE/integrations/node node_modules/latchkey\n"
                    + "cat >subscriber.mjs <<'END'\n%s\nEND\nnode subscriber.mjs");

    /** What a snippet prints once it has subscribed, if that is not the value. */
    private static final Map<String, String> READY = Map.of("CLI", "watching for changes", "curl", "retry:");

    private final List<Terminal> terminals = new ArrayList<>();
    private Map<String, String> environment = Map.of();

    FirstStepsIT() {
        super(1, "adminKeyRequired: false");
    }

    @AfterEach
    void closeTerminals() {
        terminals.forEach(Terminal::close);
        terminals.clear();
    }

    private Terminal run(String commands) {
        Terminal terminal = new Terminal(dir, environment, commands);
        terminals.add(terminal);
        return terminal;
    }

    private String snippet(String client) {
        browser.click("#snippets button", client);
        browser.see("#snippets [aria-pressed=true]", client);
        return browser.see("#snippets pre").getText();
    }

    /** Starts the snippets of these clients, and waits until each has subscribed. */
    private List<Terminal> subscribe(String value, String... clients) {
        List.of("curl", "node", "python3").forEach(Tools::require);
        // All snippets are copied first, because they move down when an instance connects.
        List<String> commands = Stream.of(clients)
                .map(client -> RUNNERS.getOrDefault(client, "%s").formatted(snippet(client)))
                .toList();
        List<Terminal> started = commands.stream().map(this::run).toList();
        for (int i = 0; i < clients.length; i++) {
            started.get(i).awaitOutput(READY.getOrDefault(clients[i], value + "\n"));
        }
        return started;
    }

    private void startRollout(String value) {
        browser.click("#tab-value");
        browser.write(value);
        browser.click("#publish");
        browser.click("#stepped");
        browser.fill("dialog input[name=steps]", "all");
        browser.fill("dialog input[name=hold]", "1");
        browser.choose("dialog select[name=unit]", "seconds");
        browser.see("#steps-preview", "1 second");
        browser.click("#publish-now", "Start rollout");
    }

    @Test
    @Order(1)
    void a_new_user_sees_live_delivery_an_automatic_rollback_and_a_lock_queue() throws Exception {
        open("home");
        String lock = browser.see("#quick-start #lock-snippet pre").getText();
        browser.awaitAbsent("main td button", "Remove"); // the only server cannot be removed
        AccessibilityCheck accessibility = new AccessibilityCheck(browser);
        accessibility.checkBothThemes("first-home");
        browser.fill("#quick-start input[name=namespace]", NAMESPACE);
        browser.fill("#quick-start input[name=key]", KEY);
        browser.click("#quick-start button[type=submit]");
        browser.see("code-editor:focus-within");
        browser.press("hello");
        browser.click("#publish");
        browser.fill("dialog input[name=author]", "Ann");
        browser.click("#publish-now");
        browser.see("#latest a", "Connect an instance");
        assertThat(browser.consoleErrors()).allMatch(error -> error.matches(".*/namespaces/ann.* 404 .*"));

        startRollout("hi");
        browser.see("#arriving .outcome", "No instance is subscribed to these keys");
        browser.click("#arrived");

        queueForALock(lock, accessibility); // The rollout pauses in the meantime.

        go("home");
        browser.see("#attention li", "starts when an instance has subscribed");
        browser.click("#attention a");
        browser.see(".rollout[data-state=paused] .outcome", "so the rollout waits until one connects");
        assertThat(browser.see(".rollout-header").getText()
                        + browser.see(".rollout-body").getText())
                .doesNotContain("Step 1", "step 0", "0 of 0", "Too few", "unnamed");
        browser.screenshot("first-rollout");
        browser.click(".outcome a", "Connect an instance");
        Terminal instance = subscribe("hello", "CLI").get(0);
        instance.awaitOutput("hi\n");
        browser.see(".rollout[data-state=completed] .rollout-header");
        browser.see("#panel-clients", "1 of 1");
        browser.see("#snippets", "publish “bad”");
        accessibility.checkBothThemes("first-instance");

        browser.click("[role=treeitem]", KEY);
        browser.seeEditorText("hi");
        startRollout("bad");
        browser.see("#arriving .outcome", "Rolled back at step 1");
        browser.see("#arriving .outcome", "rejected " + KEY);
        browser.screenshot("first-rollback");
        browser.click("#arrived");
        assertThat(others.text(NAMESPACE, KEY)).isEqualTo("hi");
        assertThat(instance.output()).doesNotContain("bad\n");

        browser.click("#tab-delivery");
        browser.click("#connect summary");
        List<Terminal> subscribers = subscribe("hi", "Java", "Python", "Node.js", "curl");
        others.publish(NAMESPACE, KEY, "good night");
        subscribers.forEach(terminal -> terminal.awaitOutput("good night"));
        browser.see("#panel-delivery", "4 of 4 instances have good night");
    }

    private void queueForALock(String command, AccessibilityCheck accessibility) throws Exception {
        go("locks");
        browser.see(".empty #lock-snippet pre", command);
        browser.screenshot("first-locks");
        Terminal first = run("exec " + command);
        browser.click("#locks th a", "demo");
        Terminal second = run("exec " + command);
        browser.see("#told", "1 waiting");
        first.interrupt();
        browser.see("#lock-history tbody tr:nth-child(2)", "released");
        browser.see(".hold-timeline .hold-legend", "Waiting");
        second.interrupt();

        go("locks");
        browser.see("#latest-holds a", "demo");
        accessibility.checkContrast("latest holds");
        browser.fill("main input[type=search]", "DEM");
        browser.see("#free-locks a", "demo");
        browser.pressWithControl("k");
        browser.fill("dialog input", "never-held");
        browser.see("[role=option]", "History of lock never-held");
        browser.fill("dialog input", "dem");
        browser.see("[role=option][aria-selected=true]", "free now");
        browser.press(Keys.ENTER);
        browser.see("#lock-history tbody tr:nth-child(2)");
        browser.run(
                "location.hash += '?at=' + args[0];",
                Instant.now().plusSeconds(60).toString());
        browser.see("#lock-history .banner", "the last one before it");
        browser.see("#lock-history tbody tr:only-child");
        accessibility.checkContrast("preceding hold");
        browser.screenshot("first-lock-history");
    }

    @Test
    @Order(2)
    @Tag("long")
    void snippets_work_with_tls_and_a_new_access_token() throws Exception {
        Tools.require("openssl");
        others.publish("orders", "pool.max", "ten");
        others.createAdministrator("ann", "correct horse");
        others.as("ann", "correct horse").send("PUT", "access/roles/anonymous", "{'rules': []}");
        run("openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=test"
                        + " -addext subjectAltName=IP:127.0.0.1 -keyout server.key -out server.crt; echo created")
                .awaitOutput("created");
        cluster.configure(1, "http:\n  tlsCertificate: %1$s/server.crt\n  tlsKey: %1$s/server.key\n".formatted(dir));
        restartAndOpen("access/tokens");
        browser.fill(".door input[name=user]", "ann");
        browser.press(Keys.TAB, "correct horse", Keys.ENTER);
        browser.click("#new-token");
        browser.fill("dialog input[name=name]", "orders");
        browser.see("dialog input[value=orders]:checked");
        browser.choose("dialog select[name=locks]", "any");
        browser.click("dialog button.primary");
        environment = Map.of(
                "LATCHKEY_TOKEN", browser.see("#token").getDomProperty("value"), "LATCHKEY_CA", dir + "/server.crt");
        runAllSnippets("ten", "eleven");

        cluster.configure(1, "client:\n  tlsPort: " + Ports.free() + "\n");
        restartAndOpen("locks");
        assertThat(lockSnippet()).contains("--tls");
        runAllSnippets("eleven", "twelve");
    }

    private void restartAndOpen(String page) throws InterruptedException {
        browser.openUntouched("about:blank");
        cluster.restart(1);
        browser.open(address(1, page).replace("http:", "https:"));
    }

    /** The snippet is collapsed once a lock has been used. */
    private String lockSnippet() {
        browser.see("#latest-holds, .empty #lock-snippet");
        browser.run("document.querySelector('#latest-holds details')?.setAttribute('open', '')");
        return browser.see("#lock-snippet pre").getText();
    }

    private void runAllSnippets(String before, String after) throws Exception {
        browser.run("location.hash = '#/locks'");
        Terminal lock = run("exec " + lockSnippet());
        browser.see("#locks th", "demo");
        lock.interrupt();

        browser.run("location.hash = '#/config/orders/pool.max?tab=delivery'");
        browser.see("#connect");
        browser.run("document.querySelector('#connect').open = true");
        browser.see("#snippets", "LATCHKEY_TOKEN");
        browser.see("#snippets", "LATCHKEY_CA");
        browser.screenshot("first-tls");
        List<Terminal> subscribers = subscribe(before, "CLI", "Java", "Python", "Node.js", "curl");
        browser.click("#tab-value");
        browser.write(after);
        browser.click("#publish");
        browser.click("#publish-now");
        subscribers.forEach(terminal -> terminal.awaitOutput(after));
        browser.click("#arrived");
        closeTerminals();
    }
}
