package io.latchkey.client.internal.config;

import io.latchkey.client.LatchkeyException;
import io.latchkey.client.LeaseLostException;
import io.latchkey.client.OutcomeUnknownException;
import io.latchkey.client.PublishOptions;
import io.latchkey.client.ServiceUnavailableException;
import io.latchkey.client.internal.config.EditPlan.Purpose;
import io.latchkey.client.internal.config.EditPlan.Step;
import io.latchkey.client.internal.recipe.ClientExceptions;
import io.latchkey.client.internal.session.RequestResult;
import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.SharedClientState;
import io.latchkey.client.internal.session.Transaction;
import io.latchkey.client.internal.session.ZkRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends the transactions of one write with its lock guard, author and comment, and describes their failures. Confined
 * to the event loop.
 */
final class EditSender {
    /**
     * The outcome of a transaction.
     *
     * @param step the step that failed, or the last one if the code applies to the whole transaction
     * @param reply the response to the last step, or null after a failure
     */
    record Outcome(ResultCode code, Step step, @Nullable Object reply, long zxid) {}

    private final SharedClientState core;
    private final PublishOptions options;
    private final String author;
    private boolean withMetadata;

    /** @param emptiesPrefix whether the write may empty a prefix, which the server deletes only if there is metadata */
    EditSender(SharedClientState core, PublishOptions options, boolean emptiesPrefix) {
        this.core = core;
        this.options = options;
        this.author =
                options.author() != null ? options.author() : options.comment().isEmpty() ? "" : core.owner();
        this.withMetadata =
                emptiesPrefix || options.author() != null || !options.comment().isEmpty();
    }

    void send(List<Step> planned, Consumer<Outcome> then) {
        List<Step> steps = new ArrayList<>(planned);
        Step last = steps.getLast();
        if (options.guard() != null) {
            ZkRequest<?> check = ZkRequest.checkNode(options.guard().path(), EditPlan.ANY_VERSION);
            steps.addFirst(new Step(Purpose.GUARD, steps.getFirst().edit(), check));
        }
        if (steps.size() == 1) {
            submit(last.request(), sent -> then.accept(new Outcome(sent.code(), last, sent.reply(), sent.zxid())));
            return;
        }
        submit(Transaction.multi(steps.stream().<ZkRequest<?>>map(Step::request).toList()), sent -> {
            if (!sent.ok()) {
                then.accept(new Outcome(sent.code(), last, null, sent.zxid()));
            } else if (sent.get().code() == ResultCode.OK) {
                then.accept(
                        new Outcome(ResultCode.OK, last, sent.get().replies().get(steps.size() - 1), sent.zxid()));
            } else {
                Step failed = steps.get(sent.get().failedIndex());
                boolean lost = failed.purpose() == Purpose.GUARD && sent.get().code() == ResultCode.NO_NODE;
                then.accept(new Outcome(lost ? ResultCode.UNGUARDED : sent.get().code(), failed, null, sent.zxid()));
            }
        });
    }

    /** Omits the author and comment if the server cannot store them. */
    private <R> void submit(ZkRequest<R> write, Consumer<RequestResult<R>> then) {
        if (!withMetadata || !core.session().maySupportExtension()) {
            core.session().submit(write, null, then);
            return;
        }
        core.session().submit(ZkRequest.withMetadata(author, options.comment(), write), null, outcome -> {
            if (outcome.code() == ResultCode.UNIMPLEMENTED) {
                withMetadata = false;
                submit(write, then);
            } else {
                then.accept(outcome);
            }
        });
    }

    LatchkeyException failure(Outcome outcome) {
        KeyPath key = outcome.step().edit().key();
        return outcome.code() == ResultCode.NO_AUTH && outcome.step().purpose() == Purpose.GUARD
                ? new LatchkeyException(
                        "key " + key.key() + ": " + outcome.code().description()
                                + "; the client must have read permission on the guarding lock",
                        null,
                        outcome.code().rejection())
                : failure(key, outcome.code());
    }

    LatchkeyException failure(KeyPath key, ResultCode code) {
        String subject = "key " + key.key() + ": ";
        return switch (code) {
            case UNGUARDED -> new LeaseLostException(subject + "the guarding lock is not held; nothing was changed");
            case CONNECTION_LOST ->
                new OutcomeUnknownException("connection lost while writing key " + key.key()
                        + "; the write may have been applied, so read the key before retrying");
            case UNAVAILABLE, SESSION_EXPIRED ->
                ClientExceptions.unavailable(core, "key " + key.key(), ResultCode.UNAVAILABLE);
            case CLOSED -> new ServiceUnavailableException(subject + "the client has been closed");
            case NO_AUTH ->
                new LatchkeyException(
                        subject + code.description()
                                + ": the client lacks write permission on the key, or the namespace requires review or a rollout",
                        null,
                        code.rejection());
            case BAD_ARGUMENTS ->
                new LatchkeyException(
                        subject + code.description()
                                + ": a value is too large or does not match its declared format; see the server log for details");
            default -> new LatchkeyException(subject + code.description(), null, code.rejection());
        };
    }
}
