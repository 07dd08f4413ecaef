package io.latchkey.cli.config.publish;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.Json;
import io.latchkey.server.api.rollout.RolloutStatus;
import org.junit.jupiter.api.Test;

class RolloutReportTest {
    private static final String SHOP =
            "{'application': 'shop', 'total': 4, 'selected': 2, 'applied': 1, 'excluded': false, 'observable': true}";

    private static Rollout rollout(String fields) throws Exception {
        ObjectNode json = (ObjectNode) Json.parse("""
                {"namespace": "orders", "number": 1, "version": 1, "state": "running", "active": true, "keys": [], "author": "",
                 "comment": "", "timeMs": 1, "approved": false, "step": 0, "events": [], "changes": [], "instances": [],
                 "total": 0, "selected": 0, "applied": 0, "applications": [], "coverage": [], "unread": [], "unobservable": [],
                 "anonymous": 0, "mayStillHaveValue": []}""");
        json.setAll((ObjectNode) Json.parse(("{" + fields + "}").replace('\'', '"')));
        return new Rollout(Json.bind(json, RolloutStatus.class));
    }

    private static String event(String type, String summary, String more) {
        return "{'type': '" + type + "', 'summary': '" + summary
                + "', 'timeMs': 1, 'step': 0, 'author': 'server', 'instances': [], 'count': 0, 'total': 0" + more + "}";
    }

    @Test
    void coverage_and_unread_keys_are_reported_once() throws Exception {
        RolloutStatus rollout = rollout(
                        "'step': 1, 'selected': 2, 'unread': [{'key': 'mxa', 'reason': 'not read', 'instances': 1}],"
                                + " 'coverage': [{'application': 'shop', 'required': true, 'onCrash': 'rollback', 'role': '', 'blocking': false}]")
                .status();
        EvidenceReport report = new EvidenceReport();

        assertThat(report.changes(rollout)).containsExactly("  observed: shop");
        assertThat(report.warnings(rollout)).containsExactly("WARNING: mxa: not read (1 of 2 selected instances)");
        assertThat(report.changes(rollout)).isEmpty();
        assertThat(report.warnings(rollout)).isEmpty();
    }

    @Test
    void plan_summary_lists_the_excluded_applications() throws Exception {
        assertThat(rollout("'steps': ['all'], 'holdMs': 1000, 'exclude': ['batch', 'cron']")
                        .plan()
                        .describe())
                .isEqualTo("steps all, hold 1s, exclude batch, exclude cron");
    }

    @Test
    void applications_are_listed_if_there_are_several_or_one_is_unobservable() throws Exception {
        String batch =
                "{'application': 'batch', 'total': 1, 'selected': 0, 'applied': 0, 'excluded': true, 'observable': true}";
        String legacy =
                "{'application': '', 'total': 1, 'selected': 1, 'applied': 0, 'excluded': false, 'observable': false}";

        assertThat(RolloutReport.current(rollout("'applications': [" + SHOP + "]")))
                .isEmpty();
        assertThat(RolloutReport.current(rollout("'applications': [" + SHOP + ", " + batch + "]")))
                .containsExactly(
                        "  application shop: 2 of 4 selected, 1 applied",
                        "  application batch: 0 of 1 selected, 0 applied; excluded");
        assertThat(RolloutReport.current(rollout("'applications': [" + legacy + "]")))
                .containsExactly("  application (no application): 1 of 1 selected, 0 applied; cannot be observed");
    }

    @Test
    void unmatched_exclusion_is_reported_only_after_the_rollout_has_started() throws Exception {
        String fields = "'exclude': ['shop', 'shpo'], 'applications': [" + SHOP + "]";

        assertThat(RolloutReport.unmatchedExclusions(rollout("'gray': 1, " + fields)))
                .singleElement()
                .asString()
                .contains("'shpo'");
        assertThat(RolloutReport.unmatchedExclusions(rollout(fields))).isEmpty();
    }

    @Test
    void the_outcome_is_printed_once_after_a_restore_rewinds_the_version() throws Exception {
        String pause = event("paused", "a backup was restored", "");
        Rollout restored = rollout(
                "'version': 2, 'events': [" + event("started", "", "") + ", " + pause + "], 'outcome': " + pause);
        RolloutReport report = new RolloutReport();
        assertThat(report.progress(rollout("'version': 3, 'events': [" + event("holding", "", "") + "]")))
                .isEmpty();

        assertThat(report.progress(restored)).containsExactly("paused: a backup was restored");
        assertThat(report.progress(restored)).isEmpty();
        assertThat(new RolloutReport().progress(restored)).containsExactly("paused: a backup was restored");
    }

    @Test
    void report_states_that_a_pause_for_lack_of_evidence_ends_automatically() throws Exception {
        Rollout paused = rollout("'state': 'paused', 'gray': 1, 'outcome': "
                + event("paused", "", ", 'cause': 'no-evidence', 'awaiting': true"));

        assertThat(RolloutReport.advice(paused)).singleElement().asString().contains("continues automatically");
        assertThat(RolloutReport.exitCode(paused)).isEqualTo(ExitCode.ROLLOUT_PAUSED);
    }

    @Test
    void advice_for_a_paused_schedule_states_that_resume_schedules_it_again() throws Exception {
        assertThat(RolloutReport.advice(
                        rollout("'state': 'paused', 'outcome': " + event("paused", "", ", 'cause': 'failed'"))))
                .singleElement()
                .asString()
                .contains("has not started", "schedule it again");
    }
}
