package io.latchkey.testing.schedules;

import io.latchkey.zab.testing.SourceEdit;

/** A concurrency bug in a copy of production code, and the scenario and symptom with which it must be found. */
enum PlantedRace {
    /** A borrowed turn ends without waking the engine thread for input that arrived during it. */
    LOST_WAKE_UP_OF_ENGINE(
            "dispatch/Inbox.java", "if (!whole || hasWork()) {", "if (!whole) {", Scenario.STALLED_TURNS, "has hung"),

    /** An event loop returns the journal without waking the log thread for work that it left. */
    LOST_WAKE_UP_OF_LOG(
            "log/LogWriter.java", "if (hasWork() || closed) {", "if (false) {", Scenario.SHUTDOWN, "has hung"),

    /** The inbox lends the turn to a second thread while the first is still running it. */
    UNSYNCHRONIZED_TURNS(
            "dispatch/Inbox.java",
            "if (owner != TurnOwner.NOBODY) {",
            "if (owner != TurnOwner.NOBODY && owner != TurnOwner.TURN_RUNNER) {",
            Scenario.STALLED_TURNS,
            "two turns overlap");

    final SourceEdit edit;
    final Scenario scenario;
    final String symptom;

    PlantedRace(String file, String correct, String wrong, Scenario scenario, String symptom) {
        edit = ThreadSchedulesTest.edit(file, correct, wrong);
        this.scenario = scenario;
        this.symptom = symptom;
    }
}
