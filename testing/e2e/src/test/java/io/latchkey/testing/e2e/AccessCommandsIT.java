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

/** Users, roles, tokens and logins from the command line, on a server that speaks TLS. */
@Tag("e2e")
class AccessCommandsIT {
    private static final String STORE_PASSWORD = "changeit";

    @TempDir
    private static Path dir;

    private static Path authority;
    private static Path password;
    private static Program server;
    private static String api;
    private static String clientPort;

    @BeforeAll
    static void start() throws Exception {
        Path store = dir.resolve("server.p12");
        authority = certificate(store);
        password = Files.writeString(dir.resolve("password"), "correct horse\n");
        int http = Ports.free();
        int tls = Ports.free();
        api = "https://127.0.0.1:" + http;
        clientPort = "127.0.0.1:" + tls;
        Path config = Files.writeString(dir.resolve("node.yaml"), """
                data: {dir: %s}
                client: {port: 0, tlsPort: %d, maxSessionTimeoutMs: 300000, tlsAuthority: %s, tlsClientAuth: want}
                http: {port: %d, passwordRounds: 10000, tlsCertificate: %s, tlsPassword: %s, tlsAuthority: %s}
                """.formatted(
                        dir.resolve("data"), tls, authority, http, store, STORE_PASSWORD, authority));
        server = Program.latchkey(dir.resolve("node.log"), List.of("server", "--config", config.toString()));
        server.awaitSaid("is accepting clients");
        // the first, by the key that the command finds itself
        CommandResult first =
                CommandResult.alone(dir, asked("users", "add", "ann", "--role", "admin", "--password-file", password));
        assertThat(first.said()).contains("created user ann with roles: admin", "latchkey login --api " + api);
        assertThat(first.exitCode()).isZero();
        assertThat(ann("roles", "set", "locker", "lock orders/", "read lock:orders/"))
                .startsWith("0 locker allows");
        // what clients may do who do not sign in
        assertThat(ann("roles", "set", "anonymous", "--no-rules")).startsWith("0 ");
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    /** Made by Java's own tool, which puts it into a store; commands want it in PEM. */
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
            assertThat(keytool.awaitEnd()).as(keytool.said()).isZero();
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

    /** A command for the server, with nothing to sign in with. */
    private static List<String> asked(Object... words) {
        List<String> arguments = new ArrayList<>();
        for (Object word : words) {
            arguments.add(word.toString());
        }
        arguments.addAll(List.of("--api", api, "--ca", authority.toString()));
        return arguments;
    }

    /** Exit code and all that was said. */
    private static String run(List<String> arguments) {
        CommandResult ended = CommandResult.here(arguments);
        return ended.exitCode() + " " + ended.said();
    }

    private static String ann(Object... words) {
        List<String> arguments = asked(words);
        boolean ofUsers = arguments.get(0).equals("users");
        arguments.addAll(
                List.of("--user", "ann", ofUsers ? "--own-password-file" : "--password-file", password.toString()));
        return run(arguments);
    }

    private static Path token(String role) throws IOException {
        String said = ann("tokens", "create", "app", "--role", role, "--expires", "90d");
        String token =
                said.lines().filter(line -> line.startsWith("lk_")).findFirst().orElseThrow();
        return Files.writeString(dir.resolve("token-of-" + role), token + "\n");
    }

    @Test
    @Tag("access-09")
    @Tag("access-46")
    void an_administrator_saves_everything_and_it_can_be_restored() throws IOException {
        Path file = dir.resolve("a.backup");
        assertThat(run(asked("backup", file, "--token-file", token("viewer"))))
                .startsWith("1 ")
                .contains("(viewer) allows: administer");
        assertThat(file).doesNotExist();
        assertThat(ann("backup", file)).startsWith("0 ").contains("as of transaction 0x");
        assertThat(Files.getPosixFilePermissions(file))
                .isEqualTo(Set.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE));
        assertThat(run(List.of("restore", file.toString(), "--data-dir", dir + "/restored")))
                .startsWith("0 ")
                .contains("revoked later", "latchkey server --data-dir " + dir + "/restored");
        assertThat(run(List.of("backup", dir + "/again.backup", "--data-dir", dir + "/restored")))
                .startsWith("0 ")
                .contains("as of transaction 0x1000100000001"); // epoch 65537
        assertThat(ann("backup", password)).startsWith("1 ").contains("is not a backup");

        Path folder = Files.createDirectory(dir.resolve("backups"));
        Path old = Files.createFile(folder.resolve("latchkey-20200101T000000Z.backup"));
        Path other = Files.createFile(folder.resolve("latchkey.yaml"));
        assertThat(ann("backup", folder, "--keep", 1)).contains("deleted " + old);
        try (Stream<Path> left = Files.list(folder)) {
            assertThat(left).hasSize(2).contains(other).doesNotContain(old);
        }
    }

    @Test
    void who_has_not_signed_in_is_told_how_and_who_may_not_is_told_why() throws IOException {
        assertThat(run(asked("put", "orders/a", "1"))).startsWith("1 ").contains("latchkey login --api " + api);
        assertThat(run(asked("members"))).as("whoever may read the key here").startsWith("0 ");
        Path token = token("viewer");
        assertThat(run(asked("ls", "--token-file", token))).startsWith("0 ");
        assertThat(run(asked("put", "orders/a", "1", "--token-file", token)))
                .startsWith("1 ")
                .contains("(viewer) allows: write config:orders/a");
        assertThat(run(List.of("ls", "--api", api))).startsWith("5 ").contains("--ca FILE");
    }

    @Test
    void a_login_is_kept_until_the_logout_which_revokes_it() throws Exception {
        Path logins = dir.resolve("home/latchkey/logins.json");
        List<String> login = asked("login", "--user", "ann", "--password-file", password, "--login-file", logins);
        assertThat(CommandResult.alone(dir, login).said()).contains("signed in to " + api + " as ann until");
        // without --ca: it is remembered
        List<String> put = List.of("put", "orders/b", "1", "--api", api, "--login-file", logins.toString());
        assertThat(run(put)).startsWith("0 ");
        String kept = Files.readString(logins);
        assertThat(run(List.of("logout", "--api", api, "--login-file", logins.toString())))
                .startsWith("0 signed out");
        assertThat(Files.readString(logins)).doesNotContain("lk_");
        Files.writeString(logins, kept);
        assertThat(run(put)).startsWith("1 ").contains("revoked");
    }

    @Test
    void a_role_locks_what_its_rules_name_and_nothing_else() throws Exception {
        Path token = token("locker");
        for (String lock : List.of("orders/17", "billing/17")) {
            List<String> command = List.of(
                    "lock",
                    lock,
                    "--server",
                    clientPort,
                    "--ca",
                    authority.toString(),
                    "--token-file",
                    token.toString(),
                    "--session",
                    TolerantClients.SESSION.toSeconds() + "s",
                    "--",
                    "sh",
                    "-c",
                    "echo held $LATCHKEY_LOCK");
            CommandResult ended = CommandResult.alone(dir, command);
            if (lock.startsWith("orders")) {
                assertThat(ended.exitCode()).as(ended.said()).isZero();
                assertThat(ended.said()).contains("held orders/17");
            } else {
                assertThat(ended.exitCode()).as(ended.said()).isEqualTo(6);
                assertThat(ended.said())
                        .contains("your roles do not permit this")
                        .doesNotContain("held");
            }
        }
    }

    /** The server's own certificate serves as that of a program, and names its user. */
    @Test
    void a_certificate_signs_commands_in() throws Exception {
        assertThat(ann("users", "add", "server", "--role", "locker", "--password-file", password))
                .startsWith("0 ");
        Path store = dir.resolve("server.p12");
        Path storePassword = Files.writeString(dir.resolve("store-password"), STORE_PASSWORD + "\n");
        assertThat(run(asked("put", "orders/a", "1", "--cert", store, "--cert-password-file", storePassword)))
                .startsWith("1 ")
                .contains("no rule of server (locker) allows: write config:orders/a");
        Path key = pem(
                "server.key",
                "PRIVATE KEY",
                KeyStore.getInstance(store.toFile(), STORE_PASSWORD.toCharArray())
                        .getKey("server", STORE_PASSWORD.toCharArray())
                        .getEncoded());
        List<String> lock = new ArrayList<>(List.of("lock", "orders/19", "--server", clientPort));
        lock.addAll(List.of("--ca", authority.toString(), "--cert", authority.toString(), "--key", key.toString()));
        lock.addAll(List.of("--session", TolerantClients.SESSION.toSeconds() + "s", "--", "echo", "held"));
        CommandResult held = CommandResult.alone(dir, lock);
        assertThat(held.exitCode()).as(held.said()).isZero();

        assertThat(run(asked("ls", "--cert", authority)))
                .startsWith("1 ")
                .contains(authority + " must contain a private key, but contains a certificate");
        assertThat(run(asked("ls", "--cert", password)))
                .startsWith("1 ")
                .contains("cannot read certificates or a key from " + password);
        assertThat(run(asked("ls", "--cert", dir.resolve("absent"))))
                .startsWith("1 ")
                .contains("file not found");
        assertThat(run(asked("ls", "--key", key))).startsWith("2 ").contains("requires --cert FILE");
    }

    /** As {@code tokens create} prints it, with its id behind {@code lk_}. */
    private static Path tokenOf(String user, String... more) throws IOException {
        List<String> create = asked("tokens", "create", "shop", "--role", "viewer");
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
    void whoever_goes_leaves_tokens_that_are_named_or_revoked_with_him() throws IOException {
        for (String way : List.of("remove", "remove --with-tokens", "set --disable", "set --disable --with-tokens")) {
            assertThat(ann("users", "add", "gus", "--role", "viewer", "--password-file", password))
                    .startsWith("0 ");
            Path token = tokenOf("gus");
            String id = Files.readString(token).substring(3, 11);
            List<Object> words = new ArrayList<>(List.of("users"));
            words.addAll(List.of(way.replaceFirst(" ", " gus ").split(" ")));
            if (way.equals("remove")) {
                words.add("gus");
            }
            String said = ann(words.toArray());
            assertThat(said).startsWith("0 ");
            boolean revoked = way.endsWith("--with-tokens");
            if (revoked) {
                assertThat(said).doesNotContain(id);
            } else {
                assertThat(said).contains(id + " (shop)", "latchkey tokens revoke ID");
            }
            assertThat(run(asked("ls", "--token-file", token))).startsWith(revoked ? "1 " : "0 ");
            if (!way.startsWith("remove")) {
                assertThat(ann("users", "remove", "gus")).startsWith("0 ");
            }
        }
    }

    @Test
    @Tag("access-58")
    @Tag("access-64")
    void one_command_ends_what_somebody_has_and_another_lists_what_he_leaves() throws IOException {
        assertThat(ann("users", "add", "pam", "--role", "viewer", "--password-file", password))
                .startsWith("0 ");
        String id = Files.readString(tokenOf("pam")).substring(3, 11);
        assertThat(ann("users", "add", "pam-adm", "--role", "viewer", "--password-file", password))
                .startsWith("0 ");
        assertThat(ann("users", "set", "pam-adm", "--same-as", "pam")).contains("same person as pam");
        assertThat(ann("users", "sign-out", "pam", "--disable"))
                .startsWith("1 ")
                .contains("sign out pam and the linked accounts pam-adm?", "nothing was changed");
        assertThat(ann("users", "sign-out", "pam", "--disable", "--yes"))
                .startsWith("0 signed out pam and pam-adm, now disabled")
                .contains(id + " (shop)", "latchkey tokens revoke ID");
        assertThat(ann("tokens", "list", "--maker-gone")).startsWith("0 ").contains(id, "pam (gone)");
        assertThat(ann("tokens", "create", "old-device", "--role", "viewer", "--expires", "never"))
                .startsWith("0 ")
                .contains("old-device, expires: never");
        assertThat(ann("tokens", "list", "--without-end"))
                .startsWith("0 ")
                .contains("old-device")
                .doesNotContain(id);
        assertThat(ann("tokens", "list", "--unused", "1h")).startsWith("2 ").contains("at least 1d");
        assertThat(ann("users", "remove", "pam", "--with-tokens")).startsWith("0 ");
        assertThat(ann("users", "remove", "pam-adm")).startsWith("0 ");
    }

    @Test
    void a_token_that_would_outlive_its_maker_is_refused_with_what_works() throws IOException {
        Path token = tokenOf("ann", "--expires", "12h");
        List<String> create = asked("tokens", "create", "more", "--role", "viewer", "--token-file", token);
        assertThat(run(create)).startsWith("0 ").contains("the lifetime is limited by the token");
        create.addAll(List.of("--expires", "90d"));
        assertThat(run(create)).startsWith("4 ").contains("use --expires 11h or less");
    }

    @Test
    void rights_are_explained_by_text_and_exit_code() {
        assertThat(ann("users", "add", "ben", "--role", "locker", "--password-file", password))
                .startsWith("0 ");
        assertThat(ann("access", "explain", "ben", "lock", "orders/17"))
                .startsWith("0 yes: role locker allows: lock lock:orders");
        assertThat(ann("access", "explain", "ben", "lock", "billing/17")).startsWith("8 no: no rule of ben (locker)");
        assertThat(ann("access", "explain", "nobody-here", "lock", "x")).startsWith("3 ");
        assertThat(ann("users", "add", "ben", "--role", "admin", "--password-file", password))
                .startsWith("4 ")
                .contains("latchkey users set ben");
        assertThat(ann("users", "set", "ben", "--disable")).startsWith("0 ");
        assertThat(ann("users", "set", "ben", "--role", "viewer")).contains("with roles: viewer, disabled");
        assertThat(ann("users", "remove", "ben")).startsWith("0 ");
        assertThat(ann("users", "list")).startsWith("0 ").contains("ann").doesNotContain("ben");
    }

    @Test
    void the_audit_tells_who_did_what() {
        assertThat(ann("put", "audited/key", "1")).startsWith("0 ");
        assertThat(ann("audit", "--since", "2d", "--who", "ann"))
                .startsWith("0 ")
                .containsPattern("ann +127.0.0.1 +http +make +config:audited/key +done");
        assertThat(ann("audit", "--since", "2d", "--who", "ann", "-o", "json"))
                .contains("\"target\" : \"config:audited/key\"", "\"who\" : \"ann\"");
        assertThat(ann("audit", "--who", "nobody-here", "-o", "json")).contains("\"records\" : [ ]");
    }

    /** On the server's machine commands find the administrator's key. */
    @Test
    void a_lost_password_is_replaced_without_a_login() throws IOException {
        assertThat(ann("users", "add", "cid", "--role", "viewer", "--password-file", password))
                .startsWith("0 ");
        Path other = Files.writeString(dir.resolve("other-password"), "another horse\n");
        assertThat(run(asked("ls", "--user", "cid", "--password-file", other))).startsWith("1 ");
        assertThat(run(asked("users", "set", "cid", "--new-password-file", other)))
                .startsWith("0 ");
        assertThat(run(asked("ls", "--user", "cid", "--password-file", other))).startsWith("0 ");
        assertThat(run(asked("ls", "--user", "cid", "--password-file", password)))
                .startsWith("1 ");
    }
}
