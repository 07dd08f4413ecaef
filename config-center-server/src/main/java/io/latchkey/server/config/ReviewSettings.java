package io.latchkey.server.config;

/**
 * The two-person review policy.
 *
 * @param needed whether values can change only through approved drafts
 * @param overlays whether this also covers the namespaces that Spring and Apollo clients layer above or below this
 *     one
 * @param endAskedBy the person who requested less review, pending a second person; empty if there is none
 * @param endAsked whether that request is to disable review entirely, rather than only for overlays
 */
public record ReviewSettings(boolean needed, boolean overlays, String endAskedBy, boolean endAsked) {
    static final ReviewSettings NONE = new ReviewSettings(false, true, "", false);
}
