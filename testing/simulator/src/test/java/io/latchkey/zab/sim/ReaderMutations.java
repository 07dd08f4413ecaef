package io.latchkey.zab.sim;

/** Mistakes with clients that read slowly. */
final class ReaderMutations {
    private ReaderMutations() {}

    static final class EventsDropped extends Mutation {
        @Override
        boolean dropsEventsWhenFull() {
            return true;
        }
    }

    static final class AnswersHeldBack extends Mutation {
        @Override
        boolean holdsAnswersBack() {
            return true;
        }
    }

    static final class AnswersOvertake extends Mutation {
        @Override
        boolean answersOvertakeEvents() {
            return true;
        }
    }
}
