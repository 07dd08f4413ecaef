package io.latchkey.cli.support;

import com.fasterxml.jackson.databind.JsonNode;
import io.latchkey.server.http.support.AdminKey;
import io.latchkey.server.settings.IoErrorMessages;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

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

    protected final JsonNode queryNode(String path) throws InterruptedException {
        return send("GET", path, null);
    }

    protected final JsonNode send(String method, String path, @Nullable Object body) throws InterruptedException {
        return send(method, path, Map.of(), body);
    }

    protected final JsonNode send(String method, String path, Map<String, String> headers, @Nullable Object body)
            throws InterruptedException {
        return adminKey.send(client(), method, path, headers, body);
    }

    /** Queries one server, without failover. */
    protected final JsonNode queryNode(URI node, String path) throws InterruptedException {
        return adminKey.send(api().client(List.of(node)), "GET", path, Map.of(), null);
    }

    /** Returns the first server's address, for use in suggested commands. */
    protected final String node() {
        return api().nodes().get(0).toString();
    }

    /** Supplies the admin key. The key itself is never an argument, because all users of a host can see arguments. */
    public static final class AdminKeyOption {
        @Option(
                names = "--admin-key-file",
                paramLabel = "FILE",
                description = "File containing the admin key. Default: $$LATCHKEY_ADMIN_KEY_FILE, then the key that the"
                        + " local server generated, if it is readable.")
        private @Nullable Path file;

        /** Sends an administrative request with a JSON body, like {@link ApiClient#send}. */
        public JsonNode send(
                ApiClient client, String method, String path, Map<String, String> headers, @Nullable Object body)
                throws InterruptedException {
            Map<String, String> all = new TreeMap<>(headers);
            if (file != null) {
                all.put("Authorization", "Bearer " + read(file));
            }
            try {
                return client.sendJson(method, path, all, body);
            } catch (AccessDeniedException e) {
                String own = file == null ? e.localAdminKey() : null;
                if (own != null) {
                    all.put("Authorization", "Bearer " + own);
                    return client.sendJson(method, path, all, body);
                }
                throw file != null || !(e instanceof AccessDeniedException.AuthenticationRequiredException)
                        ? e
                        : new CliException(
                                e.exitCode(),
                                e.getMessage()
                                        + "; on the server's machine you can also pass --admin-key-file with admin.key from the data directory");
            }
        }

        private static String read(Path file) {
            try {
                String key = Files.readString(file).strip();
                if (key.isEmpty() || !AdminKey.isValid(key)) {
                    throw new CliException(file + " does not contain a valid admin key: " + AdminKey.EXPECTED);
                }
                return key;
            } catch (IOException e) {
                throw new CliException("cannot read the admin key from " + file + ": " + IoErrorMessages.describe(e));
            }
        }
    }
}
