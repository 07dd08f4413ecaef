package io.latchkey.cli.support;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.latchkey.zab.platform.FilePermissions;
import io.latchkey.zab.platform.RetryingFileOps;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Stores the tokens created by {@code latchkey login} in a file that only the user can read.
 *
 * @param file null if there is no location for the file
 */
public record TokenStore(@Nullable Path file) {
    /**
     * The login for one server.
     *
     * @param id the token ID, used to revoke it
     * @param authority the PEM file of the server's CA, or null for the JVM truststore
     */
    public record Login(
            String user, String id, String token, @Nullable Path authority) {}

    /** Returns the login for an HTTP API, or null. */
    @Nullable
    public Login of(URI api) {
        JsonNode login = read().path(api.toString());
        if (!login.isObject()) {
            return null;
        }
        String authority = login.path("ca").asText("");
        return new Login(
                login.path("user").asText(),
                login.path("id").asText(),
                login.path("token").asText(),
                authority.isEmpty() ? null : Path.of(authority));
    }

    /**
     * Returns the login for a server on the host, or null.
     *
     * @param port supplies the server's HTTP port, or a negative number if it is unknown; called if the host has logins
     *     for several clusters, each of which must receive only its own
     */
    @Nullable
    public Login ofHost(String host, IntSupplier port) {
        Map<URI, Login> there = new LinkedHashMap<>();
        for (Map.Entry<String, JsonNode> kept : read().properties()) {
            URI api = URI.create(kept.getKey());
            Login login = host.equalsIgnoreCase(api.getHost()) ? of(api) : null;
            if (login != null) {
                there.put(api, login);
            }
        }
        if (there.values().stream().map(Login::id).distinct().count() > 1) {
            int own = port.getAsInt();
            there.keySet().removeIf(api -> portOf(api) != own);
        }
        return there.values().stream().findFirst().orElse(null);
    }

    private static int portOf(URI api) {
        int usual = "https".equals(api.getScheme()) ? 443 : 80;
        return api.getPort() < 0 ? usual : api.getPort();
    }

    /** Stores a login for the URLs of one cluster. */
    public void save(List<URI> apis, Login login) {
        ObjectNode all = read();
        for (URI api : apis) {
            ObjectNode kept = all.putObject(api.toString());
            kept.put("user", login.user()).put("id", login.id()).put("token", login.token());
            if (login.authority() != null) {
                kept.put("ca", login.authority().toString());
            }
        }
        write(all);
    }

    /** Removes a token for all URLs. */
    public void remove(String id) {
        ObjectNode all = read();
        ObjectNode rest = ApiClient.object();
        all.properties().stream()
                .filter(login -> !login.getValue().path("id").asText().equals(id))
                .forEach(login -> rest.set(login.getKey(), login.getValue()));
        write(rest);
    }

    /** @throws CliException if there is no location for the file */
    public Path requireFile() {
        if (file == null) {
            throw new CliException("cannot store the login without a home directory; set $LATCHKEY_LOGIN_FILE");
        }
        return file;
    }

    private ObjectNode read() {
        if (file == null) {
            return ApiClient.object();
        }
        try {
            if (Json.parse(Files.readString(file)) instanceof ObjectNode logins) {
                return logins;
            }
            throw new IOException("not a JSON object");
        } catch (NoSuchFileException e) {
            return ApiClient.object();
        } catch (IOException e) {
            // Omit the parser's message, which could contain a token.
            throw new CliException("cannot read the login file " + file + " ("
                    + e.getClass().getSimpleName() + "); delete it and run 'latchkey login' again");
        }
    }

    /** Writes the file atomically. It is restricted to its owner before any content is written. */
    private void write(ObjectNode logins) {
        Path to = requireFile().toAbsolutePath();
        try {
            Path dir = to.getParent();
            if (dir != null && !Files.isDirectory(dir)) {
                Files.createDirectories(dir, FilePermissions.of(to, "rwx------"));
            }
            Path fresh = Files.createTempFile(dir, "logins", ".new", FilePermissions.of(to, "rw-------"));
            try {
                Files.writeString(fresh, logins.toPrettyString() + "\n");
                RetryingFileOps.move(fresh, to);
            } finally {
                RetryingFileOps.delete(fresh);
            }
        } catch (IOException e) {
            throw new CliException("cannot write the login file " + to + ": " + e);
        }
    }
}
