package io.latchkey.server.rollout;

import io.latchkey.server.api.rollout.OnCrash;

/**
 * How a rollout treats one application.
 *
 * @param required whether each step waits for its evidence
 */
public record Treatment(boolean required, OnCrash onCrash) {
    public static final Treatment REQUIRED = new Treatment(true, OnCrash.ROLLBACK);
    public static final Treatment OPTIONAL = new Treatment(false, OnCrash.ROLLBACK);
    public static final Treatment IGNORED = new Treatment(false, OnCrash.IGNORE);

    /** An application that was already crashing. Its crash says little about the values, so a user must judge it. */
    static final Treatment CRASHING = new Treatment(false, OnCrash.PAUSE);

    /** Returns the treatment after a user has resumed a pause that the application caused. */
    Treatment excused() {
        return onCrash == OnCrash.ROLLBACK ? OPTIONAL : IGNORED;
    }

    /** Returns the name under which it is stored. */
    public String role() {
        return switch (onCrash) {
            case ROLLBACK -> required ? "required" : "unsteady";
            case PAUSE -> "crashing";
            case IGNORE -> "still-crashing";
        };
    }

    static Treatment ofRole(String role) {
        return switch (role) {
            case "required" -> REQUIRED;
            case "crashing" -> CRASHING;
            case "still-crashing" -> IGNORED;
            default -> OPTIONAL;
        };
    }
}
