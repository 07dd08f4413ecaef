package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests users, roles, access tokens and logins from the command line, against a TLS server. */
@Tag("e2e")
class AccessCommandsIT {
    private static final String STORE_PASSWORD = "changeit";

    @TempDir
    private static Path dir;

    private static Path caFile;
    private static Path password;
    private static Program server;
    private static String api;
    private static String clientPort;

    @BeforeAll
    static void start() throws Exception {
        Path store = dir.resolve("server.p12");
        caFile = certificate(store);
        password = Files.writeString(dir.resolve("password"), "correct horse\n");
        int http = Ports.free();
        int tls = Ports.free();
        api = "https://127.0.0.1:" + http;
        clientPort = "127.0.0.1:" + tls;
        Path config = Files.writeString(dir.resolve("node.yaml"), """
                data: {dir: %s}
                client: {port: 0, tlsPort: %d, maxSessionTimeoutMs: 300000, tlsCa: %s, tlsClientAuth: want}
                http: {port: %d, passwordRounds: 10000, tlsCertificate: %s, tlsPassword: %s, tlsCa: %s}
                """.formatted(
                        dir.resolve("data"), tls, caFile, http, store, STORE_PASSWORD, caFile));
        server = Program.latchkey(dir.resolve("node.log"), List.of("server", "--config", config.toString()));
        server.awaitOutput("is accepting clients");
        // the first user, created with the admin key that the command finds automatically
        CommandResult first = CommandResult.ofProcess(
                dir, withServer("users", "add", "ann", "--role", "admin", "--password-file", password));
        assertThat(first.output()).contains("created user ann with roles: admin", "latchkey login --api " + api);
        assertThat(first.exitCode()).isZero();
        assertThat(runAsAnn("roles", "set", "locker", "lock orders/", "read lock:orders/"))
                .startsWith("0 locker allows");
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    /** Generates a certificate with keytool, which writes a keystore, and exports it as PEM for the CLI. */
    private static Path certificate(Path store) throws Exception {
        String tool = Path.of(Program.java()).resolveSibling("keytool").toString();
        List<String> command = List.of(
                tool,
                "-genkeypair",
                "-alias",
                "server",
                "-keyalg",
                "EC",
                "-dname",
                "CN=server",
                "-ext",
                "san=ip:127.0.0.1",
                "-keystore",
                store.toString(),
                "-storepass",
                STORE_PASSWORD);
        try (Program keytool = Program.start(dir.resolve("keytool.log"), command, Map.of())) {
            assertThat(keytool.awaitExit()).as(keytool.output()).isZero();
        }
        byte[] encoded = KeyStore.getInstance(store.toFile(), STORE_PASSWORD.toCharArray())
                .getCertificate("server")
                .getEncoded();
        return pem("ca.crt", "CERTIFICATE", encoded);
    }

    private static Path pem(String name, String kind, byte[] encoded) throws IOException {
        String base64 = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(encoded);
        return Files.writeString(
                dir.resolve(name), "-----BEGIN " + kind + "-----\n" + base64 + "\n-----END " + kind + "-----\n");
    }

    /** Returns the arguments of a command for this server, without credentials. */
    private static List<String> withServer(Object... words) {
        List<String> arguments = new ArrayList<>();
        for (Object word : words) {
            arguments.add(word.toString());
        }
        arguments.addAll(List.of("--api", api, "--ca", caFile.toString()));
        return arguments;
    }

    /** Returns the exit code followed by the output. */
    private static String run(List<String> arguments) {
        CommandResult result = CommandResult.inProcess(arguments);
        return result.exitCode() + " " + result.output();
    }

    private static String runAsAnn(Object... words) {
        List<String> arguments = withServer(words);
        boolean isUsersCommand = arguments.get(0).equals("users");
        arguments.addAll(List.of(
                "--user", "ann", isUsersCommand ? "--own-password-file" : "--password-file", password.toString()));
        return run(arguments);
    }

    private static Path token(String role) throws IOException {
        String output = runAsAnn("tokens", "create", "app", "--role", role, "--expires", "90d");
        String token = output.lines()
                .filter(line -> line.startsWith("lk_"))
                .findFirst()
                .orElseThrow();
        return Files.writeString(dir.resolve("token-of-" + role), token + "\n");
    }

    @Test
    @Tag("access-09")
    @Tag("access-46")
    void backup_requires_its_permission_and_can_be_restored() throws IOException {
        Path file = dir.resolve("a.backup");
        assertThat(run(withServer("backup", file, "--token-file", token("viewer"))))
                .startsWith("1 ")
                .contains("(viewer) allows: backup server");
        assertThat(file).doesNotExist();
        assertThat(runAsAnn("backup", file)).startsWith("0 ").contains("as of transaction 0x");
        assertThat(Files.getPosixFilePermissions(file))
                .isEqualTo(Set.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE));
        assertThat(run(List.of("restore", file.toString(), "--data-dir", dir + "/restored")))
                .startsWith("0 ")
                .contains("revoked later", "latchkey server --data-dir " + dir + "/restored");
        assertThat(run(List.of("backup", dir + "/again.backup", "--data-dir", dir + "/restored")))
                .startsWith("0 ")
                .contains("as of transaction 0x200000001"); // the epoch after the backup's
        assertThat(runAsAnn("backup", password)).startsWith("1 ").contains("is not a backup");

        Path directory = Files.createDirectory(dir.resolve("backups"));
        Path old = Files.createFile(directory.resolve("latchkey-20200101T000000Z.backup"));
        Path other = Files.createFile(directory.resolve("latchkey.yaml"));
        assertThat(runAsAnn("backup", directory, "--keep", 1)).contains("deleted " + old);
        try (Stream<Path> remaining = Files.list(directory)) {
            assertThat(remaining).hasSize(2).contains(other).doesNotContain(old);
        }
    }

    @Test
    void unauthenticated_and_unauthorized_commands_fail_with_advice() throws IOException {
        assertThat(run(withServer("put", "orders/a", "1"))).startsWith("1 ").contains("latchkey login --api " + api);
        assertThat(run(withServer("members")))
                .as("a local user who can read the admin key")
                .startsWith("0 ");
        Path token = token("viewer");
        assertThat(run(withServer("ls", "--token-file", token))).startsWith("0 ");
        assertThat(run(withServer("put", "orders/a", "1", "--token-file", token)))
                .startsWith("1 ")
                .contains("(viewer) allows: write config:orders/a");
        assertThat(run(List.of("ls", "--api", api))).startsWith("5 ").contains("--ca FILE");
    }

    @Test
    void login_is_stored_until_logout_revokes_it() throws Exception {
        Path logins = dir.resolve("home/latchkey/logins.json");
        List<String> login = withServer("login", "--user", "ann", "--password-file", password, "--login-file", logins);
        assertThat(CommandResult.ofProcess(dir, login).output()).contains("signed in to " + api + " as ann until");
        // without --ca, which the login stored
        List<String> put = List.of("put", "orders/b", "1", "--api", api, "--login-file", logins.toString());
        assertThat(run(put)).startsWith("0 ");
        String saved = Files.readString(logins);
        assertThat(run(List.of("logout", "--api", api, "--login-file", logins.toString())))
                .startsWith("0 signed out");
        assertThat(Files.readString(logins)).doesNotContain("lk_");
        Files.writeString(logins, saved);
        assertThat(run(put)).startsWith("1 ").contains("revoked");
    }

    @Test
    void role_can_acquire_only_the_locks_that_its_rules_allow() throws Exception {
        Path token = token("locker");
        for (String lock : List.of("orders/17", "billing/17")) {
            List<String> command = List.of(
                    "lock",
                    lock,
                    "--server",
                    clientPort,
                    "--ca",
                    caFile.toString(),
                    "--token-file",
                    token.toString(),
                    "--session",
                    TolerantClients.SESSION.toSeconds() + "s",
                    "--",
                    "sh",
                    "-c",
                    "echo held $LATCHKEY_LOCK");
            CommandResult result = CommandResult.ofProcess(dir, command);
            if (lock.startsWith("orders")) {
                assertThat(result.exitCode()).as(result.output()).isZero();
                assertThat(result.output()).contains("held orders/17");
            } else {
                assertThat(result.exitCode()).as(result.output()).isEqualTo(6);
                assertThat(result.output()).contains("your roles").doesNotContain("held");
            }
        }
    }

    /** The server's certificate doubles as a client certificate, whose common name is the user. */
    @Test
    void client_certificate_authenticates_commands() throws Exception {
        assertThat(runAsAnn("users", "add", "server", "--role", "locker", "--password-file", password))
                .startsWith("0 ");
        Path store = dir.resolve("server.p12");
        Path storePassword = Files.writeString(dir.resolve("store-password"), STORE_PASSWORD + "\n");
        assertThat(run(withServer("put", "orders/a", "1", "--cert", store, "--cert-password-file", storePassword)))
                .startsWith("1 ")
                .contains("server (locker)", "write config:orders/a");
        Path key = pem(
                "server.key",
                "PRIVATE KEY",
                KeyStore.getInstance(store.toFile(), STORE_PASSWORD.toCharArray())
                        .getKey("server", STORE_PASSWORD.toCharArray())
                        .getEncoded());
        List<String> lock = new ArrayList<>(List.of("lock", "orders/19", "--server", clientPort));
        lock.addAll(List.of("--ca", caFile.toString(), "--cert", caFile.toString(), "--key", key.toString()));
        lock.addAll(List.of("--session", TolerantClients.SESSION.toSeconds() + "s", "--", "echo", "held"));
        CommandResult held = CommandResult.ofProcess(dir, lock);
        assertThat(held.exitCode()).as(held.output()).isZero();

        assertThat(run(withServer("ls", "--cert", caFile)))
                .startsWith("1 ")
                .contains(caFile + " must contain a private key, but contains a certificate");
        assertThat(run(withServer("ls", "--cert", password)))
                .startsWith("1 ")
                .contains("cannot read certificates or a key from " + password);
        assertThat(run(withServer("ls", "--cert", dir.resolve("absent"))))
                .startsWith("1 ")
                .contains("file not found");
        assertThat(run(withServer("ls", "--key", key))).startsWith("2 ").contains("requires --cert FILE");
    }

    /** Creates an access token and returns its file. The token's ID follows {@code lk_}. */
    private static Path tokenOf(String user, String... more) throws IOException {
        List<String> create = withServer("tokens", "create", "shop", "--role", "viewer");
        create.addAll(List.of(more));
        create.addAll(List.of("--user", user, "--password-file", password.toString()));
        String token = run(create)
                .lines()
                .filter(line -> line.startsWith("lk_"))
                .findFirst()
                .orElseThrow();
        return Files.writeString(dir.resolve("token-by-" + user), token + "\n");
    }

    @Test
    void removing_or_disabling_a_user_lists_or_revokes_their_tokens() throws IOException {
        for (String subcommand :
                List.of("remove", "remove --with-tokens", "set --disable", "set --disable --with-tokens")) {
            assertThat(runAsAnn("users", "add", "gus", "--role", "viewer", "--password-file", password))
                    .startsWith("0 ");
            Path token = tokenOf("gus");
            String id = Files.readString(token).substring(3, 11);
            List<Object> words = new ArrayList<>(List.of("users"));
            words.addAll(List.of(subcommand.replaceFirst(" ", " gus ").split(" ")));
            if (subcommand.equals("remove")) {
                words.addAll(List.of("gus", "--keep-tokens"));
            }
            String output = runAsAnn(words.toArray());
            assertThat(output).startsWith("0 ");
            boolean revoked = subcommand.endsWith("--with-tokens");
            if (revoked) {
                assertThat(output).doesNotContain(id);
            } else {
                assertThat(output).contains(id + " (shop)", "latchkey tokens revoke ID");
            }
            assertThat(run(withServer("ls", "--token-file", token))).startsWith(revoked ? "1 " : "0 ");
            if (!subcommand.startsWith("remove")) {
                assertThat(runAsAnn("users", "remove", "gus", "--keep-tokens")).startsWith("0 ");
            }
        }
    }

    @Test
    @Tag("access-58")
    @Tag("access-64")
    void sign_out_disables_linked_accounts_and_tokens_list_finds_orphaned_tokens() throws IOException {
        assertThat(runAsAnn("users", "add", "pam", "--role", "viewer", "--password-file", password))
                .startsWith("0 ");
        String id = Files.readString(tokenOf("pam")).substring(3, 11);
        assertThat(runAsAnn("users", "add", "pam-adm", "--role", "viewer", "--password-file", password))
                .startsWith("0 ");
        assertThat(runAsAnn("users", "set", "pam-adm", "--same-as", "pam")).contains("same person as pam");
        assertThat(runAsAnn("users", "sign-out", "pam", "--disable"))
                .startsWith("1 ")
                .contains("sign out pam and the linked accounts pam-adm?", "nothing was changed");
        assertThat(runAsAnn("users", "sign-out", "pam", "--disable", "--keep-tokens", "--yes"))
                .startsWith("0 signed out pam and pam-adm, now disabled")
                .contains(id + " (shop)", "latchkey tokens revoke ID");
        assertThat(runAsAnn("tokens", "list", "--orphaned")).startsWith("0 ").contains(id, "pam (gone)");
        assertThat(runAsAnn("tokens", "create", "old-device", "--role", "viewer", "--expires", "never"))
                .startsWith("0 ")
                .contains("old-device, expires: never");
        assertThat(runAsAnn("tokens", "list", "--non-expiring"))
                .startsWith("0 ")
                .contains("old-device")
                .doesNotContain(id);
        assertThat(runAsAnn("tokens", "list", "--unused", "1h"))
                .startsWith("2 ")
                .contains("at least 1d");
        assertThat(runAsAnn("users", "remove", "pam", "--with-tokens")).startsWith("0 ");
        assertThat(runAsAnn("users", "remove", "pam-adm")).startsWith("0 ");
    }

    @Test
    void token_cannot_outlive_the_token_that_creates_it() throws IOException {
        Path token = tokenOf("ann", "--expires", "12h");
        List<String> create = withServer("tokens", "create", "more", "--role", "viewer", "--token-file", token);
        assertThat(run(create)).startsWith("0 ").contains("the lifetime is limited by the token");
        create.addAll(List.of("--expires", "90d"));
        assertThat(run(create)).startsWith("4 ").contains("use --expires 11h or less");
    }

    @Test
    void access_explain_reports_the_decision_in_text_and_exit_code() {
        assertThat(runAsAnn("users", "add", "ben", "--role", "locker", "--password-file", password))
                .startsWith("0 ");
        assertThat(runAsAnn("access", "explain", "ben", "lock", "orders/17"))
                .startsWith("0 yes: role locker allows: lock lock:orders");
        assertThat(runAsAnn("access", "explain", "ben", "lock", "billing/17"))
                .startsWith("8 no: no rule of ben (locker)");
        assertThat(runAsAnn("access", "explain", "nobody-here", "lock", "x")).startsWith("3 ");
        assertThat(runAsAnn("users", "add", "ben", "--role", "admin", "--password-file", password))
                .startsWith("4 ")
                .contains("latchkey users set ben");
        assertThat(runAsAnn("users", "set", "ben", "--disable")).startsWith("0 ");
        assertThat(runAsAnn("users", "set", "ben", "--role", "viewer")).contains("with roles: viewer, disabled");
        assertThat(runAsAnn("users", "remove", "ben")).startsWith("0 ");
        assertThat(runAsAnn("users", "list")).startsWith("0 ").contains("ann").doesNotContain("ben");
    }

    @Test
    void audit_log_records_the_user_action_and_target() {
        assertThat(runAsAnn("put", "audited/key", "1")).startsWith("0 ");
        assertThat(runAsAnn("audit", "--since", "2d", "--actor", "ann"))
                .startsWith("0 ")
                .containsPattern("ann +127.0.0.1 +http +make +config:audited/key +done");
        assertThat(runAsAnn("audit", "--since", "2d", "--actor", "ann", "-o", "json"))
                .contains("\"target\" : \"config:audited/key\"", "\"who\" : \"ann\"");
        assertThat(runAsAnn("audit", "--actor", "nobody-here", "-o", "json")).contains("\"records\" : [ ]");
    }

    /** On the server's host, commands find the admin key automatically. */
    @Test
    void admin_key_resets_a_lost_password_without_a_login() throws IOException {
        assertThat(runAsAnn("users", "add", "cid", "--role", "viewer", "--password-file", password))
                .startsWith("0 ");
        Path other = Files.writeString(dir.resolve("other-password"), "another horse\n");
        assertThat(run(withServer("ls", "--user", "cid", "--password-file", other)))
                .startsWith("1 ");
        assertThat(run(withServer("users", "set", "cid", "--new-password-file", other)))
                .startsWith("0 ");
        assertThat(run(withServer("ls", "--user", "cid", "--password-file", other)))
                .startsWith("0 ");
        assertThat(run(withServer("ls", "--user", "cid", "--password-file", password)))
                .startsWith("1 ");
    }
}
