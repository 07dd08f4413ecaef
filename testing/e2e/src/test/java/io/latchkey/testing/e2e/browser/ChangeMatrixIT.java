package io.latchkey.testing.e2e.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigView;
import io.latchkey.testing.e2e.Waiting;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.openqa.selenium.Keys;

/**
 * Each kind of write, under each policy, ends in a visible outcome that matches the server's. The key {@code max} was 20
 * and is 10, and each write sets it to 20 again or removes it.
 */
@Tag("e2e")
class ChangeMatrixIT extends FleetTestBase {
    private static final int INSTANCES = 2;
    private static final int LATENCY_MS = 400;
    private static final String ABSENT = "(absent)";

    private final List<ConfigView> views = new ArrayList<>();
    private String namespace = "";
    private int cases;

    private enum Write {
        EDITOR,
        ROW,
        IMPORT,
        COPY,
        RENAME,
        DELETE,
        ROLLBACK,
        RESTORE_VERSION,
        RESTORE_AS_OF,
        DRAFT,
        GRAY_PROMOTION;

        boolean restores() {
            return this == ROLLBACK || this == RESTORE_VERSION || this == RESTORE_AS_OF;
        }

        boolean isStored() {
            return this == DRAFT || this == GRAY_PROMOTION;
        }

        String result() {
            return this == RENAME || this == DELETE ? ABSENT : "20";
        }
    }

    private enum Policy {
        NONE,
        SCHEMA,
        REVIEW,
        ROLLOUT
    }

    /** @param bad whether the instances, and a schema if there is one, reject the change */
    private record Case(Write write, Policy policy, boolean bad, boolean override, int latencyMs) {
        /** A gray release that predates the policy has no other way to be published. */
        boolean overrides() {
            boolean applies = policy == Policy.REVIEW || (policy == Policy.ROLLOUT && !write.restores());
            return applies && (override || write == Write.GRAY_PROMOTION);
        }
    }

    ChangeMatrixIT() {
        super(INSTANCES);
    }

    private static Stream<Case> all() {
        List<Case> all = new ArrayList<>();
        for (Write write : Write.values()) {
            for (Policy policy : Policy.values()) {
                for (int bits = 0; bits < 8; bits++) {
                    Case one =
                            new Case(write, policy, (bits & 1) != 0, (bits & 2) != 0, (bits & 4) == 0 ? 0 : LATENCY_MS);
                    if (one.override() == one.overrides()) {
                        all.add(one);
                    }
                }
            }
        }
        return all.stream();
    }

    /** Each write once, and each policy with a good and a bad change. */
    private static Stream<Case> sample() {
        return Stream.of(
                new Case(Write.EDITOR, Policy.REVIEW, false, false, LATENCY_MS),
                new Case(Write.ROW, Policy.ROLLOUT, false, false, 0),
                new Case(Write.IMPORT, Policy.SCHEMA, true, false, 0),
                new Case(Write.COPY, Policy.ROLLOUT, true, false, 0),
                new Case(Write.RENAME, Policy.SCHEMA, false, false, 0),
                new Case(Write.DELETE, Policy.REVIEW, true, true, 0),
                new Case(Write.ROLLBACK, Policy.NONE, false, false, 0),
                new Case(Write.RESTORE_VERSION, Policy.NONE, true, false, 0),
                new Case(Write.RESTORE_AS_OF, Policy.ROLLOUT, false, false, 0),
                new Case(Write.DRAFT, Policy.REVIEW, false, false, 0),
                new Case(Write.GRAY_PROMOTION, Policy.NONE, false, false, 0));
    }

    @BeforeAll
    void createCopySource() throws Exception {
        ann.publish("source", "max", "20");
    }

    @AfterEach
    void unsubscribe() {
        browser.setLatency(0);
        views.forEach(ConfigView::close);
        views.clear();
    }

    @ParameterizedTest
    @MethodSource("sample")
    void displayed_outcome_matches_the_server_state_for_sampled_combinations(Case one) throws Exception {
        prepare(one);
        browser.setLatency(one.latencyMs());
        openConfirmation(one);
        if (one.policy() == Policy.SCHEMA
                && one.bad()
                && one.write() != Write.DELETE
                && !one.write().restores()) {
            assertRejectedBySchema(one.write());
            return;
        }
        submit(one);
        if (one.policy() == Policy.ROLLOUT && !one.write().restores() && !one.overrides()) {
            assertRollout(one);
        } else {
            assertRelease(one);
        }
    }

    @ParameterizedTest
    @MethodSource("all")
    @Tag("long")
    void displayed_outcome_matches_the_server_state_for_all_combinations(Case one) throws Exception {
        displayed_outcome_matches_the_server_state_for_sampled_combinations(one);
    }

    private JsonObject send(String method, String path, String json) throws Exception {
        return ann.send(method, "namespaces/" + namespace + path, json);
    }

    private void prepare(Case one) throws Exception {
        namespace = "case" + ++cases;
        ann.publish(namespace, "max", "20");
        ann.publish(namespace, "max", "10");
        String changes = "'changes': [{'key': 'max', 'value': '20'}]";
        if (one.write() == Write.DRAFT) {
            send("POST", "/drafts", "{" + changes + "}");
        } else if (one.write() == Write.GRAY_PROMOTION) {
            send("POST", "/gray", "{'instances': ['elsewhere'], " + changes + "}");
        }
        String schema = "{'format': 'json', 'schema': {'maximum': " + (one.bad() ? 5 : 50) + "}}";
        switch (one.policy()) {
            case SCHEMA ->
                send(
                        "PUT",
                        "/formats",
                        "{'check': 'refuse', 'keys': {'max': " + schema + ", 'limit': " + schema + "}}");
            case REVIEW -> send("PUT", "/settings", "{'review': true}");
            case ROLLOUT ->
                send("PUT", "/settings", "{'rolloutRequired': true, 'rolloutPlan': {'steps': ['1'], 'holdMs': 1000}}");
            case NONE -> {}
        }
        for (ConfigClient client : clients) {
            ConfigView view = client.view(namespace).ready(Waiting.DEADLINE);
            views.add(view);
            view.onChange(change -> {
                if (one.bad() && !view.getString("max", ABSENT).equals("10")) {
                    view.refuse(change.key(), "not usable");
                }
            });
        }
    }

    private void openConfirmation(Case one) throws Exception {
        String page = "config/" + namespace;
        switch (one.write()) {
            case EDITOR -> {
                openKey(namespace, "max");
                browser.see("#publish");
                browser.write("20");
                browser.click("#publish");
            }
            case ROW -> {
                open(page);
                browser.click("#keys button[title='Edit max']");
                browser.fill("#keys textarea", "20");
                browser.click("#publish-edits");
            }
            case IMPORT -> {
                openAndClick(page, "#import");
                browser.load("#import-files", Files.writeString(dir.resolve("max"), "20"));
            }
            case COPY -> openAndClick("config/source?tab=compare&with=" + namespace, "#sides .next");
            case RENAME -> {
                openAndClick(page + "/max", "#key-menu", "#rename");
                browser.fill("dialog input[name=name]", "limit");
                browser.press(Keys.ENTER);
            }
            case DELETE -> openAndClick(page + "/max", "#key-menu", "#delete");
            case ROLLBACK -> openAndClick(page + "?tab=releases", "#releases .undo");
            case RESTORE_VERSION -> openAndClick(page + "/max?tab=history", "#restore");
            case RESTORE_AS_OF -> openAndClick(page + "?at=1", "#go-back");
            case DRAFT -> {
                if (one.policy() == Policy.REVIEW && !one.overrides()) {
                    approve();
                }
                openAndClick(page + "?tab=drafts", "#drafts button[name=publish]");
            }
            case GRAY_PROMOTION -> openAndClick(page, ".gray button.primary");
        }
        browser.see("dialog .plan", one.write().result().equals(ABSENT) ? "deleted" : "10 → 20");
        browser.see("#recipients", "2 of 2");
    }

    private void openAndClick(String page, String... controls) {
        open(page);
        List.of(controls).forEach(browser::click);
    }

    private void approve() throws Exception {
        List<String> seen = send("GET", "/drafts", "").getJsonArray("drafts").stream()
                .map(JsonObject.class::cast)
                .map(draft ->
                        "{'key': '%s', 'version': %d}".formatted(draft.getString("key"), draft.getInteger("version")))
                .toList();
        anna.send("POST", "namespaces/" + namespace + "/approvals", "{'drafts': " + seen + "}");
    }

    private void submit(Case one) throws Exception {
        if (one.overrides()) {
            browser.click("dialog input[name=override]");
            browser.fill("dialog input[name=comment]", "incident");
            if (!one.write().isStored() && !one.write().restores()) {
                browser.click("#all");
            }
        } else if (one.policy() == Policy.REVIEW && !one.write().isStored()) {
            browser.click("#publish-now", "Request review");
            browser.see(".toast", "pending approval");
            assertThat(published()).isEqualTo("10");
            approve();
            openAndClick("config/" + namespace + "?tab=drafts", "#drafts button[name=publish]");
        }
        browser.click("#publish-now");
    }

    private String published() throws Exception {
        return ann.has(namespace, "max") ? ann.text(namespace, "max") : ABSENT;
    }

    private void assertRejectedBySchema(Write write) throws Exception {
        if (write.isStored()) {
            browser.click("#publish-now");
        }
        String error = browser.see("dialog .banner.bad", "The namespace rejects these values")
                .getText();
        assertThat(error).doesNotContain("--force");
        browser.see(write.isStored() ? "#publish-now" : "#publish-now:disabled");
        assertThat(published()).isEqualTo("10");
    }

    private void assertRollout(Case one) throws Exception {
        browser.see(
                "#arriving .outcome" + (one.bad() ? ".bad" : ".ok"),
                one.bad() ? "Rolled back at step 1" : "Published to all instances");
        assertThat(send("GET", "/rollouts/1", "").getString("state"))
                .isEqualTo(one.bad() ? "rolled-back" : "completed");
        assertThat(published()).isEqualTo(one.bad() ? "10" : one.write().result());
    }

    private void assertRelease(Case one) throws Exception {
        browser.see(
                "#arriving .outcome" + (one.bad() ? ".bad" : ".ok"),
                one.bad() ? "2 of 2 instances rejected" : "applied by all instances");
        assertThat(published()).isEqualTo(one.write().result());
        assertThat(send("GET", "/delivery", "").getInteger(one.bad() ? "refused" : "applied"))
                .isEqualTo(INSTANCES);
        assertThat(send("GET", "/releases/3", "").containsKey("overriddenBy")).isEqualTo(one.overrides());
    }
}
