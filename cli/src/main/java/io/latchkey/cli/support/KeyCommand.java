package io.latchkey.cli.support;

/** A command that operates on something that {@code latchkey ls} lists. */
public abstract class KeyCommand extends ApiCommand {
    @Override
    protected String notFoundHint() {
        return KeyName.WHERE_TO_LOOK;
    }
}
