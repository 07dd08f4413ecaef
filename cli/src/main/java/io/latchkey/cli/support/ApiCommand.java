package io.latchkey.cli.support;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;

/** A command that calls the HTTP API and returns the result. */
public abstract class ApiCommand extends PrintingCommand {
    @Mixin
    private final ApiOptions api;

    private @Nullable ApiClient client;

    protected ApiCommand() {
        this(new ApiOptions());
    }

    protected ApiCommand(ApiOptions api) {
        this.api = api;
    }

    protected abstract CommandResult execute() throws InterruptedException;

    @Override
    protected final int run() throws InterruptedException {
        api.reportEndedRollouts(this::printNote);
        return print(execute());
    }

    protected final ApiOptions api() {
        return api;
    }

    /** Returns the client, which is created once because it may prompt for a password. */
    protected final ApiClient client() {
        if (client == null) {
            client = api.client();
        }
        return client;
    }

    /** Makes the next request use a new client, which reads the TLS files again. */
    protected final void discardClient() {
        client = null;
    }
}
