package io.latchkey.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.latchkey.server.backup.BackupRestore;
import io.latchkey.server.settings.Settings;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Opens the data that earlier commits wrote, and compares it with what their servers showed. Responses may have gained
 * fields. {@code testing/old-data/record.py} creates the archives, which must never change.
 */
class OldDataTest {
    private static final String SUPER_USER = "super:super-secret-12";

    /** Differences that do not come from stored data. A difference reads {@code PATH FIELD...: was X, is Y}. */
    private static final Pattern NOT_STORED = anyOf(
            // Clocks, connections, and what a server remembers until it stops
            "locks\\S* (nowMs|knownSinceMs):",
            "locks locks \\d+ holders \\d+ heldSinceMs: was \\d+, is null",
            "locks/history\\S* holds \\d+ durationMs: was \\d+, is 0",
            "sessions sessions \\d+ (address|connection|renewal|application):",
            "sessions sessions \\d+ user: was (null|\"super\")",
            "identity of .* provider:",
            // Activity after the recording
            "access/tokens tokens \\d+ overlap (inUse|lastUsedMs):",
            "webhooks webhooks \\d+ last(AttemptMs|Error):",
            // Derived values that later commits present differently
            "/ cversion: was -2,",
            "locks locks \\d+ mixed:",
            "identity of admin name:",
            "namespaces/paused/rollouts/1 instances 0 application: was \"\",");

    /** Differences that a restore is meant to cause. */
    private static final Pattern NOT_RESTORED = anyOf(
            // It ends the sessions and the logins, and the lock history is not part of a backup.
            "(sessions|locks|locks/history\\S*) ",
            "identity of login ",
            "/(locks/\\w+/(held|shared|minimum-held)|elections/\\w+)/_c_\\S+:",
            "/(snapshot|tail)/mode[13]-\\d*:",
            "/(locks/\\w+/[\\w-]+|elections/\\w+|snapshot|tail|latchkey) (cversion|numChildren|pzxid):",
            // It pauses the active rollouts, which keep their values and plans.
            "namespaces/(paused|running|scheduled)/(gray|rollouts)\\S* (?![^:]*(changes|keys|steps|comment|onHarm))",
            "namespaces/(paused|running|scheduled)/releases grayEvents",
            "access/users users \\d+ rollouts \\d+ state:",
            "/latchkey/(gray|gray-history|rollouts)/(paused|running|scheduled)",
            // The server writes these after the backup.
            "/latchkey/backup",
            "/zookeeper/config (mzxid|version):");

    @TempDir
    Path dir;

    private final EmbeddedNodes nodes = EmbeddedNodes.standalone();
    private final ApiUser admin = new ApiUser(nodes, "admin");
    private final List<String> differences = new ArrayList<>();

    /** Never responds, so that queued webhook events stay queued and reach no other port. */
    private final ServerSocket webhookProxy = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());

    OldDataTest() throws IOException {}

    @AfterEach
    void stop() throws Exception {
        try (webhookProxy) {
            nodes.close();
        }
    }

    static List<String> commits() throws Exception {
        try (Stream<Path> archives = Files.list(archives())) {
            return archives.map(archive -> archive.getFileName().toString().replace(".zip", ""))
                    .sorted()
                    .toList();
        }
    }

    /** The first commit could not write a backup. */
    static Stream<String> commitsWithBackups() throws Exception {
        return commits().stream().filter(commit -> !commit.equals("6672eb4"));
    }

    @ParameterizedTest
    @MethodSource("commits")
    void a_data_directory_shows_the_same_contents(String commit) throws Exception {
        JsonObject contents = unpack(commit);
        start(dir.resolve("data"));

        assertThat(differencesFrom(contents)).isEmpty();
        assertWriteSurvivesRestart(dir.resolve("data"));
    }

    @ParameterizedTest
    @MethodSource("commitsWithBackups")
    void a_restored_backup_shows_the_same_contents(String commit) throws Exception {
        JsonObject contents = unpack(commit);
        Path restored = dir.resolve("restored");
        new BackupRestore(_ -> {})
                .run(dir.resolve("backup"), restored, restored, new BackupRestore.Options(null, false, false));
        start(restored);

        assertThat(differencesFrom(contents).filter(NOT_RESTORED.asPredicate().negate()))
                .isEmpty();
        assertWriteSurvivesRestart(restored);
    }

    private void assertWriteSurvivesRestart(Path data) throws Exception {
        String key = "namespaces/plain/keys/limit";
        int version = admin.get(key).getInteger("version");
        admin.ok("PUT", key, "written today");
        nodes.stop(1);
        start(data);

        assertThat(admin.get(key).getMap())
                .containsEntry("value", "written today")
                .containsEntry("version", version + 1);
    }

    private Stream<String> differencesFrom(JsonObject contents) throws Exception {
        JsonObject credentials = contents.getJsonObject("credentials");
        for (Map.Entry<String, Object> response : contents.getJsonObject("responses")) {
            Object actual = get(response.getKey(), credentials.getJsonObject("admin"));
            if (response.getKey().startsWith("access/audit")) {
                List<Object> recorded = auditRecords(response.getValue()).toList();
                List<Object> retained =
                        auditRecords(actual).limit(recorded.size()).toList();
                compare("audit", new JsonArray(recorded), new JsonArray(retained));
            } else if (response.getKey().equals("access/roles")) {
                compare("roles", ownRoles(response.getValue()), ownRoles(actual));
            } else {
                compare(response.getKey(), response.getValue(), actual);
            }
        }
        try (ZooKeeper client = nodes.connect(1)) {
            client.addAuthInfo("digest", SUPER_USER.getBytes(UTF_8));
            for (Map.Entry<String, Object> znode : contents.getJsonObject("znodes")) {
                compare(znode.getKey(), znode.getValue(), read(client, znode.getKey()));
            }
        }
        contents.getJsonObject("identities")
                .forEach(user -> compare(
                        "identity of " + user.getKey(),
                        user.getValue(),
                        get("access/me", credentials.getJsonObject(user.getKey()))));
        return differences.stream().filter(NOT_STORED.asPredicate().negate());
    }

    /** Omits the built-in roles, which are not stored. */
    private static JsonArray ownRoles(Object response) {
        return new JsonArray(((JsonObject) response)
                .getJsonArray("roles").stream()
                        .filter(role -> !((JsonObject) role).getBoolean("builtIn"))
                        .toList());
    }

    /** Returns the records oldest first, without those of the backup, which cannot contain its own. */
    private static Stream<Object> auditRecords(Object response) {
        return ((JsonObject) response)
                .getJsonArray("records").stream().toList().reversed().stream()
                        .filter(record ->
                                !((JsonObject) record).getString("action").equals("back up"));
    }

    private void compare(String where, @Nullable Object recorded, @Nullable Object actual) {
        if (recorded instanceof JsonObject fields && actual instanceof JsonObject others) {
            for (String name : fields.fieldNames()) {
                compare(where + " " + name, fields.getValue(name), others.getValue(name));
            }
        } else if (recorded instanceof JsonArray items
                && actual instanceof JsonArray others
                && items.size() == others.size()) {
            for (int i = 0; i < items.size(); i++) {
                compare(where + " " + i, items.getValue(i), others.getValue(i));
            }
        } else if (!Json.encode(recorded).equals(Json.encode(actual))) {
            differences.add(where + ": was " + Json.encode(recorded) + ", is " + Json.encode(actual));
        }
    }

    /** Returns the body, or the status of a failure. */
    private Object get(String path, JsonObject headers) {
        HttpRequest.Builder request = nodes.request(1, "/api/v1/" + path);
        headers.forEach(header -> request.header(header.getKey(), (String) header.getValue()));
        HttpResponse<String> response = EmbeddedNodes.send(1, request, HttpResponse.BodyHandlers.ofString());
        return response.statusCode() == 200 ? new JsonObject(response.body()) : response.statusCode();
    }

    private static @Nullable JsonObject read(ZooKeeper client, String path) throws Exception {
        Stat stat = client.exists(path, false);
        if (stat == null) {
            return null;
        }
        byte[] data = client.getData(path, false, null);
        List<String> acl = client.getACL(path, null).stream()
                .map(entry -> entry.getPerms() + ":" + entry.getId().getScheme() + ":"
                        + entry.getId().getId())
                .toList();
        return new JsonObject(new ObjectMapper().writeValueAsString(stat))
                .put("data", data == null ? null : new String(data, ISO_8859_1))
                .put("acl", new JsonArray(acl));
    }

    /** The long timers keep a slow test from advancing rollouts or removing empty containers. */
    private void start(Path data) throws Exception {
        nodes.start(
                1,
                data,
                Map.of(
                        Settings.HTTP_ADMIN_KEY,
                        ApiUser.ADMIN_KEY,
                        Settings.CLIENT_SUPER_DIGEST,
                        DigestAuthenticationProvider.generateDigest(SUPER_USER),
                        Settings.CLIENT_ROLLOUT_GRACE_MS,
                        "300000",
                        Settings.ENGINE_CONTAINER_CHECK_MS,
                        "86400000",
                        Settings.HTTP_WEBHOOK_PROXY,
                        "127.0.0.1:" + webhookProxy.getLocalPort()));
    }

    /** Returns the recorded contents. An entry whose trailing zeros were omitted has its size as its comment. */
    private JsonObject unpack(String commit) throws Exception {
        try (ZipFile archive = new ZipFile(archives().resolve(commit + ".zip").toFile())) {
            for (ZipEntry entry : archive.stream().toList()) {
                Path file = dir.resolve(entry.getName());
                Files.createDirectories(file.getParent());
                Files.copy(archive.getInputStream(entry), file);
                if (entry.getComment() != null) {
                    try (RandomAccessFile sized = new RandomAccessFile(file.toFile(), "rw")) {
                        sized.setLength(Long.parseLong(entry.getComment()));
                    }
                }
            }
        }
        return new JsonObject(Buffer.buffer(Files.readAllBytes(dir.resolve("contents.json"))));
    }

    private static Path archives() throws Exception {
        return Path.of(Objects.requireNonNull(OldDataTest.class.getResource("/old-data"))
                .toURI());
    }

    private static Pattern anyOf(String... prefixes) {
        return Pattern.compile("^(" + String.join("|", prefixes) + ")");
    }
}
