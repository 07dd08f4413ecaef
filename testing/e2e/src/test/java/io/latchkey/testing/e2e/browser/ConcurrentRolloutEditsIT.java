package io.latchkey.testing.e2e.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.ConfigClient;
import io.latchkey.testing.e2e.Waiting;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A second user saves a draft, publishes or deletes a key between the steps of a schedule and of a retry. Neither
 * user's work is lost or published in part without a visible conflict.
 */
@Tag("long")
class ConcurrentRolloutEditsIT extends FleetTestBase {
    private static final String FILE = "app.yaml";
    private static final String POOL = "pool.max";
    private static final String ORIGINAL = "level: info\npassword: hunter2\nport: 80\ntimeout: 5";
    private static final String MINE = ORIGINAL + "0";
    private static final String THEIRS = ORIGINAL.replace("info", "warn");
    private static final String MERGED = THEIRS + "0";
    private static final String STEPS = "'steps': ['1'], 'holdMs': 3600000";

    /** What the second user does to the file. */
    enum Interference {
        DRAFT,
        PUBLISH,
        DELETE
    }

    private int namespaces;
    private String namespace = "";

    ConcurrentRolloutEditsIT() {
        super(2);
    }

    @BeforeEach
    void createNamespace() throws Exception {
        namespace = "shop" + ++namespaces;
        ann.publish(namespace, POOL, "10");
        ann.publish(namespace, FILE, ORIGINAL);
        for (ConfigClient client : clients) {
            client.view(namespace).ready(Waiting.DEADLINE);
        }
    }

    static Stream<Arguments> afterEachOfThreeSteps() {
        return Stream.of(Interference.values())
                .flatMap(interference -> IntStream.range(0, 3).mapToObj(step -> Arguments.of(interference, step)));
    }

    @ParameterizedTest
    @MethodSource("afterEachOfThreeSteps")
    void scheduling_reports_a_concurrent_change(Interference interference, int after) throws Exception {
        perform(List.of(this::editRows, this::openConfirmation, this::chooseTime), interference, after);

        assertResolved(interference, 1);
    }

    @ParameterizedTest
    @EnumSource(names = {"PUBLISH", "DELETE"})
    void a_cancelled_schedule_is_retried_with_its_values_and_time(Interference interference) throws Exception {
        start(ann, later());
        open("config/" + namespace);
        browser.see("button[name=abort]");
        interfere(interference);
        browser.see("main .outcome", "Cancelled before it started");
        browser.click("button[name=retry]");

        assertResolved(interference, 2);
        assertThat(get("/rollouts/2").getString("state")).isEqualTo("scheduled");
    }

    @Test
    void a_file_keeps_its_line_endings_when_it_is_edited_in_a_retry() throws Exception {
        ann.send("POST", path("/rollouts"), "{'changes': [%s], %s}".formatted(change(FILE, "a: 1\r\nb: 2\n"), STEPS));
        ann.send("POST", path("/rollouts/1/abort"), "{}");
        openEndedRollout();
        openRetry("edit");

        browser.click("dialog .plan .change .reveal"); // the current value has a password
        browser.append("c: 3");
        browser.click("#publish-now:enabled");

        browser.see("#arriving .rollout-header");
        assertThat(valuesOf(2)).isEqualTo(Map.of(FILE, "a: 1\r\nb: 2\nc: 3"));
    }

    @Test
    void a_draft_leaves_a_schedule_intact_until_its_cancellation_is_acknowledged() throws Exception {
        start(ann, later());
        interfere(Interference.DRAFT);
        open("config/" + namespace + "?tab=drafts");
        browser.click("#drafts button[name=publish]");

        assertBlockedBy("cancelled", "Scheduled release 1 by ann");
        assertThat(get("/rollouts/1").getString("state")).isEqualTo("scheduled");
    }

    @ParameterizedTest
    @MethodSource("afterEachOfThreeSteps")
    void an_edited_retry_reports_a_concurrent_change(Interference interference, int after) throws Exception {
        start(ann, STEPS);
        ann.send("POST", path("/rollouts/1/abort"), "{}");

        perform(List.of(this::openEndedRollout, () -> openRetry("edit"), this::correctPool), interference, after);

        assertResolved(interference, 2);
    }

    @ParameterizedTest
    @EnumSource(names = {"PUBLISH", "DELETE"})
    void an_unedited_retry_becomes_editable_after_a_concurrent_change(Interference interference) throws Exception {
        start(ann, STEPS);
        ann.send("POST", path("/rollouts/1/abort"), "{}");

        perform(List.of(this::openEndedRollout, () -> openRetry("retry")), interference, 1);

        assertResolved(interference, 2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"cancelled", "ended"})
    void work_that_was_started_after_the_dialog_opened_must_be_acknowledged(String warning) throws Exception {
        openKey(namespace, FILE);
        browser.write("level: info\n".repeat(40));
        browser.click("#publish");
        browser.see("#publish-now:enabled");
        start(anna, warning.equals("ended") ? STEPS : later());

        assertBlockedBy(warning, "1 by anna");
        new AccessibilityCheck(browser).checkBothThemes("work-" + warning);
        assertThat(ann.text(namespace, FILE)).isEqualTo(ORIGINAL);

        browser.click("dialog input[name=" + warning + "]");
        browser.click("#publish-now");
        browser.see("#arriving .outcome");
    }

    @Test
    void a_review_is_requested_while_a_rollout_is_running() throws Exception {
        ann.publish(namespace, "other", "1");
        start(anna, STEPS);
        ann.send("PUT", path("/settings"), "{'review': true, 'rolloutRequired': true}");
        openKey(namespace, "other");
        browser.write("2");
        browser.click("#publish");
        browser.see("dialog .banner.warn", "cannot start now");

        browser.click("#publish-now", "Request review");

        browser.see(".toast", "pending approval");
    }

    private void perform(List<Runnable> steps, Interference interference, int after) throws Exception {
        steps.subList(0, after + 1).forEach(Runnable::run);
        interfere(interference);
        steps.subList(after + 1, steps.size()).forEach(Runnable::run);
    }

    private void interfere(Interference interference) throws Exception {
        switch (interference) {
            case DRAFT -> anna.send("POST", path("/drafts"), "{'changes': [" + change(FILE, THEIRS) + "]}");
            case PUBLISH -> anna.publish(namespace, FILE, THEIRS);
            case DELETE -> anna.delete(namespace, FILE);
        }
    }

    private void editRows() {
        open("config/" + namespace);
        browser.click("#keys button[title='Edit pool.max']");
        browser.fill("#keys textarea", "20");
        browser.click("#keys button[title='Edit app.yaml']");
        browser.append("0");
        browser.click("#file-done");
    }

    private void openConfirmation() {
        browser.click("#publish-edits");
        browser.see("#publish-now:enabled");
    }

    private void chooseTime() {
        browser.click("dialog input[name=scheduled]");
        browser.choose("dialog input[name=start]", LocalDate.now().plusDays(3) + "T12:00");
    }

    private void openEndedRollout() {
        open("config/" + namespace + "?tab=releases");
        browser.click("#releases .rollout-row button", "Details");
        browser.see("#releases button[name=edit]");
    }

    private void openRetry(String button) {
        browser.click("#releases button[name=" + button + "]");
        browser.see("#publish-now:enabled");
    }

    private void correctPool() {
        browser.fill("dialog textarea[aria-label='Value of pool.max']", "20");
        assertThat((String) browser.run("return [...document.querySelectorAll('textarea')].map(e => e.value).join()"))
                .doesNotContain("hunter");
    }

    /** Submits the dialog, which must stop at an acknowledgement that is visible without scrolling. */
    private void assertBlockedBy(String checkbox, String text) {
        browser.click("#publish-now:enabled");
        browser.see(".change-warnings .banner:has([name=" + checkbox + "]:invalid)", text);
        browser.await("""
                const input = document.querySelector('.change-warnings input'), box = input.getBoundingClientRect();
                return document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2) === input;
                """);
    }

    /** Resolves the conflict, and checks that the new rollout has all values and that the second user's work remains. */
    private void assertResolved(Interference interference, int rollout) throws Exception {
        switch (interference) {
            case DRAFT -> assertBlockedBy("replaced", "Drafts by anna");
            case PUBLISH -> assertBlockedBy("overwrite", "Later changes by anna: " + FILE);
            case DELETE -> assertBlockedBy("overwrite", "Deleted by a later change: " + FILE);
        }
        assertThat(get("/rollouts").getJsonArray("rollouts")).hasSize(rollout - 1);
        browser.screenshot("interference-" + interference + "-" + rollout);
        boolean merges = interference == Interference.PUBLISH;
        browser.click(merges ? "dialog button[name=merge]" : ".change-warnings input");
        browser.awaitAbsent(".change-warnings input:invalid", "");
        browser.click("#publish-now:enabled");
        browser.see("#arriving .rollout-header");

        assertThat(valuesOf(rollout)).isEqualTo(Map.of(POOL, "20", FILE, merges ? MERGED : MINE));
        assertThat(ann.text(namespace, POOL)).isEqualTo("10");
        switch (interference) {
            case DRAFT ->
                assertThat(get("/drafts/" + FILE).getJsonObject("after").getString("value"))
                        .isEqualTo(THEIRS);
            case PUBLISH -> assertThat(ann.text(namespace, FILE)).isEqualTo(THEIRS);
            case DELETE -> assertThat(ann.has(namespace, FILE)).isFalse();
        }
    }

    private Map<String, String> valuesOf(int rollout) throws Exception {
        Map<String, String> values = new HashMap<>();
        for (Object each : get("/rollouts/" + rollout).getJsonArray("changes")) {
            JsonObject change = (JsonObject) each;
            values.put(change.getString("key"), change.getJsonObject("after").getString("value"));
        }
        return values;
    }

    private void start(ConcurrentEditor user, String plan) throws Exception {
        user.send(
                "POST",
                path("/rollouts"),
                "{'changes': [%s, %s], %s}".formatted(change(POOL, "20"), change(FILE, MINE), plan));
    }

    private static String later() {
        return "'steps': [], 'at': '" + Instant.now().plus(Duration.ofDays(2)) + "'";
    }

    private static String change(String key, String value) {
        return new JsonObject().put("key", key).put("value", value).encode();
    }

    private JsonObject get(String resource) throws Exception {
        return ann.send("GET", path(resource), "");
    }

    private String path(String resource) {
        return "namespaces/" + namespace + resource;
    }
}
