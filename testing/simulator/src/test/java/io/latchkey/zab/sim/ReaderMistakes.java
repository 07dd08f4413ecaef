package io.latchkey.zab.sim;

/** Mistakes with clients that read slowly. */
final class ReaderMistakes {
    private ReaderMistakes() {}

    static final class EventsDropped extends PlantedMistake {
        @Override
        boolean dropsEventsWhenFull() {
            return true;
        }
    }

    static final class AnswersHeldBack extends PlantedMistake {
        @Override
        boolean holdsAnswersBack() {
            return true;
        }
    }

    static final class AnswersOvertake extends PlantedMistake {
        @Override
        boolean answersOvertakeEvents() {
            return true;
        }
    }
}
