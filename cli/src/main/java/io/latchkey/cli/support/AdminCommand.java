package io.latchkey.cli.support;

import java.net.URI;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;

/** A command that requires an administrator or the admin key on the server's host. */
public abstract class AdminCommand extends ApiCommand {
    public static final String USERS = "/access/users";
    public static final String ROLES = "/access/roles";
    public static final String TOKENS = "/access/tokens";

    @Mixin
    private final AdminKeyOption adminKey = new AdminKeyOption();

    protected AdminCommand() {}

    protected AdminCommand(ApiOptions api) {
        super(api);
    }

    protected final <T extends Record> T get(String path, Class<T> type) throws InterruptedException {
        return send("GET", path, Map.of(), null, type);
    }

    /** Queries one server, without failover. */
    protected final <T extends Record> T get(URI node, String path, Class<T> type) throws InterruptedException {
        return adminKey.send(client().only(node), "GET", path, Map.of(), null, type);
    }

    protected final <T extends Record> T send(String method, String path, @Nullable Record body, Class<T> type)
            throws InterruptedException {
        return send(method, path, Map.of(), body, type);
    }

    protected final <T extends Record> T send(
            String method, String path, Map<String, String> headers, @Nullable Record body, Class<T> type)
            throws InterruptedException {
        return adminKey.send(client(), method, path, headers, body, type);
    }

    protected final void delete(String path) throws InterruptedException {
        send("DELETE", path, null, NoContent.class);
    }

    /** Returns the first server's address, for use in suggested commands. */
    protected final String node() {
        return api().nodes().get(0).toString();
    }
}
