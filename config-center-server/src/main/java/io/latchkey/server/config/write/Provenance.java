package io.latchkey.server.config.write;

import io.latchkey.server.config.Approval;
import io.latchkey.server.config.format.CheckLevel;
import io.latchkey.server.security.authz.RequestAttribution;
import io.latchkey.server.security.authz.RequestOrigin;
import io.latchkey.zab.tree.Submission.Note;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Who requested a change, and which controls it has passed or skipped. Gray releases, rollouts and schedules store it,
 * so that it still applies when their values are published.
 *
 * @param note the author and comment for the history
 * @param actor the authenticated identity and the origin of its request
 * @param check the requested validation level, or null for that of the namespace
 */
public record Provenance(
        Note note,
        RequestAttribution actor,
        Approval approval,
        @Nullable CheckLevel check) {
    /** A change that the server makes on its own. */
    public static final Provenance SERVER = of(new Note("server", ""), RequestAttribution.SERVER);

    /** Returns the provenance of a request that skips no control. */
    public static Provenance of(Note note, RequestAttribution actor) {
        return new Provenance(note, actor, Approval.NONE, null);
    }

    public String author() {
        return note.author().isBlank() ? "anonymous" : note.author();
    }

    public String comment() {
        return note.comment();
    }

    /** Returns the size of the author and comment, which each revision repeats. */
    public int noteBytes() {
        return (note.author() + note.comment()).getBytes(StandardCharsets.UTF_8).length;
    }

    public Provenance with(Approval other) {
        return new Provenance(note, actor, other, check);
    }

    /** Adds the stored form to a record. */
    public JsonObject addTo(JsonObject record) {
        record.put("author", note.author()).put("comment", comment()).put("approved", approval.approved());
        if (approval.rolloutWaived()) {
            record.put("rolloutWaived", true);
        }
        if (!actor.equals(RequestAttribution.SERVER)) {
            record.put(
                    "actor",
                    new JsonObject()
                            .put("who", actor.principal())
                            .put("port", actor.entryPoint())
                            .put("address", actor.address())
                            .put("channel", actor.origin().channel())
                            .put("client", actor.origin().sanitizedClientInfo()));
        }
        return approval.addNamesTo(check == null ? record : record.put("check", check.externalName()));
    }

    /** Reads the stored form. Earlier releases store neither an actor nor a validation level. */
    public static Provenance decode(JsonObject record) {
        Note note = new Note(record.getString("author", ""), record.getString("comment", ""));
        boolean approved = record.getBoolean("approved", false);
        // They store an override as an approval without approvers.
        boolean overridden = approved && !record.containsKey(Approval.APPROVED_BY);
        Approval names =
                Approval.decode(record, !overridden ? "" : note.author().isBlank() ? "anonymous" : note.author());
        JsonObject actor = record.getJsonObject("actor");
        return new Provenance(
                note,
                actor == null
                        ? RequestAttribution.SERVER
                        : new RequestAttribution(
                                actor.getString("who"),
                                actor.getString("port"),
                                new RequestOrigin(
                                        actor.getString("address"),
                                        actor.getString("channel"),
                                        actor.getString("client"))),
                new Approval(
                        approved,
                        names.draftedBy(),
                        names.approvedBy(),
                        names.overriddenBy(),
                        record.getBoolean("rolloutWaived", false)),
                CheckLevel.fromName(record.getString("check", "")));
    }
}
