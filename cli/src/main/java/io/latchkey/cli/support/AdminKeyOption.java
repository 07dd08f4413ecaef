package io.latchkey.cli.support;

import io.latchkey.server.common.TextFile;
import io.latchkey.server.http.support.AdminKey;
import io.latchkey.server.settings.IoErrorMessages;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Supplies the admin key. The key itself is never an argument, because all users of a host can see arguments. */
public final class AdminKeyOption {
    @Option(
            names = "--admin-key-file",
            paramLabel = "FILE",
            description = "File containing the admin key. Default: $$LATCHKEY_ADMIN_KEY_FILE, then the key that the"
                    + " local server generated, if it is readable.")
    private @Nullable Path file;

    /** Sends an administrative request, like {@link ApiClient#send}. */
    public <T extends Record> T send(
            ApiClient client,
            String method,
            String path,
            Map<String, String> headers,
            @Nullable Record body,
            Class<T> type)
            throws InterruptedException {
        Map<String, String> all = new TreeMap<>(headers);
        if (file != null) {
            all.put("Authorization", "Bearer " + read(file));
        }
        try {
            return client.sendAdministrative(method, path, all, body, type);
        } catch (AccessDeniedException e) {
            String own = file == null ? e.localAdminKey() : null;
            if (own != null) {
                all.put("Authorization", "Bearer " + own);
                return client.send(method, path, all, body, type);
            }
            throw file != null || !(e instanceof AuthenticationRequiredException)
                    ? e
                    : new CliException(
                            e.exitCode(),
                            e.getMessage()
                                    + "; on the server's machine you can also pass --admin-key-file with admin.key from the data directory");
        }
    }

    private static String read(Path file) {
        try {
            String key = TextFile.read(file).strip();
            if (key.isEmpty() || !AdminKey.isValid(key)) {
                throw new CliException(file + " does not contain a valid admin key: " + AdminKey.EXPECTED);
            }
            return key;
        } catch (IOException e) {
            throw new CliException("cannot read the admin key from " + file + ": " + IoErrorMessages.describe(e));
        }
    }
}
