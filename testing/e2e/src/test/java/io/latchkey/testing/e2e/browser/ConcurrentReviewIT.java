package io.latchkey.testing.e2e.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.openqa.selenium.Keys;

/** A second user acts between each pair of steps of a review. The reviewer sees a conflict, or publishes the whole request as displayed. */
@Tag("long")
class ConcurrentReviewIT extends FleetTestBase {
    private static final String CONFLICT = "dialog .banner.bad";

    private int count;
    private String namespace;

    /** The last step before the second user acts. */
    enum Step {
        REQUESTED,
        APPROVAL_OPENED,
        APPROVED,
        PUBLICATION_OPENED
    }

    enum Interference {
        EDIT_DRAFT,
        ADD_DRAFT,
        DISCARD_DRAFT,
        PUBLISH_KEY,
        DELETE_KEY
    }

    ConcurrentReviewIT() {
        super(0);
    }

    @BeforeEach
    void createReviewedNamespace() throws Exception {
        namespace = "review" + ++count;
        ann.publishTogether(namespace, List.of("host", "port"));
        ann.send("PUT", path("/settings"), "{'review': true}");
    }

    private String path(String rest) {
        return "namespaces/" + namespace + rest;
    }

    private void request(String moreFields) throws Exception {
        anna.send(
                "POST",
                path("/drafts"),
                "{'comment': 'new database', 'changes': [{'key': 'host', 'value': '2'}, {'key': 'port', 'value': '2'}]"
                        + moreFields + "}");
        openRequest();
    }

    private void openRequest() {
        open("config/" + namespace + "?tab=drafts");
        browser.see("#drafts .request:only-child .plan", "1 → 2");
    }

    private void openDialog(String button) {
        browser.click("#drafts button[name=" + button + "]");
        browser.see("#publish-now:enabled");
    }

    private void confirm() {
        browser.click("#publish-now");
        browser.awaitAbsent("#publish-now", "");
    }

    private Map<String, String> published() throws Exception {
        return ann.send("GET", path("/values"), "").getJsonArray("entries").stream()
                .map(JsonObject.class::cast)
                .collect(Collectors.toMap(entry -> entry.getString("key"), entry -> entry.getString("value")));
    }

    /** Returns the values that publishing the request then leaves, or null if the request is outdated. */
    private Map<String, String> interfere(Interference interference) throws Exception {
        return switch (interference) {
            case EDIT_DRAFT -> {
                anna.send("PUT", path("/drafts/port"), "3");
                yield Map.of("host", "2", "port", "3");
            }
            case ADD_DRAFT -> {
                String request = anna.send("GET", path("/drafts/port"), "").getString("request");
                anna.send("PUT", path("/drafts/zone?request=" + request), "3");
                yield Map.of("host", "2", "port", "2", "zone", "3");
            }
            case DISCARD_DRAFT -> {
                anna.send("DELETE", path("/drafts/port"), "");
                yield Map.of("host", "2", "port", "1");
            }
            case PUBLISH_KEY, DELETE_KEY -> {
                String change = interference == Interference.DELETE_KEY ? "'delete': true" : "'value': '9'";
                anna.send(
                        "POST",
                        path("/releases"),
                        "{'override': true, 'comment': 'outage', 'changes': [{'key': 'port', " + change + "}]}");
                yield null;
            }
        };
    }

    @BeforeAll
    void allowSecondUserToBypassReview() throws Exception {
        ann.send("PUT", "access/users/anna", "{'roles': ['admin']}");
    }

    static Stream<Arguments> interruptions() {
        return Stream.of(Step.values())
                .flatMap(step -> Stream.of(Interference.values()).map(what -> Arguments.of(step, what)));
    }

    @ParameterizedTest
    @MethodSource("interruptions")
    void a_changed_request_is_not_published_until_it_is_reviewed_again(Step step, Interference interference)
            throws Exception {
        request("");
        if (step == Step.APPROVAL_OPENED) {
            openDialog("accept");
        } else if (step != Step.REQUESTED) {
            openDialog("approve");
            confirm();
            browser.see("#drafts .badge", "approved by ann");
        }
        if (step == Step.PUBLICATION_OPENED) {
            openDialog("publish");
        }

        Map<String, String> proposed = interfere(interference);

        if (step == Step.APPROVAL_OPENED || step == Step.PUBLICATION_OPENED) {
            browser.click("#publish-now");
            browser.see(CONFLICT);
            // The browser logs the response that reports a discarded draft.
            assertThat(browser.consoleErrors())
                    .allMatch(error -> interference == Interference.DISCARD_DRAFT && error.contains("status of 404"));
            browser.click("dialog button", "Cancel");
        }
        browser.see("#drafts .request:only-child .badge", proposed == null ? "outdated" : "awaiting approval");
        assertThat(published()).containsEntry("host", "1").doesNotContainValue("2");
        if (proposed == null) {
            browser.awaitAbsent("#drafts button:is([name=publish], [name=accept])", "");
            return;
        }
        openDialog("accept");
        String shown = browser.see("dialog .plan").getText();
        assertThat(shown.contains("3")).as(shown).isEqualTo(proposed.containsValue("3"));
        confirm();
        assertThat(published()).isEqualTo(proposed);
    }

    @Test
    void a_declined_request_is_corrected_in_the_editor_and_stays_one_request() throws Exception {
        request("");
        browser.click("#drafts button[name=decline]");
        browser.fill("dialog input[name=comment]", "typo");
        browser.press(Keys.ENTER);
        browser.see("#drafts .badge", "declined by ann");

        open("config/" + namespace + "/port");
        browser.click("#take-draft");
        browser.seeEditorText("2");
        browser.write("3");
        browser.click("#publish");
        browser.see("dialog .change-warnings", "joins the request that also changes: host");
        confirm();

        openRequest();
        assertThat(browser.see("#drafts .request").getText())
                .contains("anna, ann", "awaiting approval", "1 → 3")
                .doesNotContain("Approve");
    }

    @Test
    void a_request_that_was_edited_after_the_dialog_opened_is_not_discarded() throws Exception {
        request("");
        browser.click("#drafts button[name=discard]");
        browser.see("dialog", "Discard 2 drafts");
        interfere(Interference.EDIT_DRAFT);
        browser.see("#drafts .plan", "1 → 3");

        browser.click("dialog button[type=submit]");

        browser.see(CONFLICT);
        assertThat(ann.send("GET", path("/drafts"), "").getJsonArray("drafts")).hasSize(2);
        browser.click("dialog button", "Cancel");
    }

    @Test
    void a_request_with_a_start_time_is_approved_and_scheduled_in_one_step() throws Exception {
        request(", 'plan': {'at': '" + Instant.now().plus(Duration.ofDays(1)) + "'}");
        browser.see("#drafts .badge", "not scheduled yet");
        new AccessibilityCheck(browser).checkBothThemes("review-unscheduled");

        browser.click("#drafts button", "Approve and schedule");
        confirm();

        assertThat(ann.send("GET", path("/rollouts/1"), "").getString("state")).isEqualTo("scheduled");
    }

    @Test
    void a_missed_start_time_is_shown_and_can_be_changed() throws Exception {
        request(", 'plan': {'at': '" + Instant.now().plusSeconds(8) + "'}");

        browser.see("#drafts .badge.bad", "start time missed");

        browser.click("#drafts button[name=reschedule]");
        browser.see("dialog input[type=datetime-local]");
        browser.screenshot("review-missed");
        browser.click("dialog button", "Cancel");
    }
}
