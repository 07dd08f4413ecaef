package io.latchkey.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.cli.support.ExitCode;
import io.latchkey.server.ProcessContext;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Lists how each mutating command checks the version that the user last read. The table must be complete. */
class CommandVersionChecksTest {
    private static final String READS = """
            access explain, access status, audit, backup, completion, config, delivery, diff, drafts diff, drafts list, encrypt, export,
            export zookeeper, get, gray list, history, inspect diff, inspect list, inspect show, inspect verify, locks, ls,
            release, releases, roles list, rollout list, rollout status, search, services, status, sync, tokens list,
            users list, watch, webhooks list
            """;

    private static final String CHANGES = """
            put: --if-version, or none, since it shows no value before
            rm: --if-version; with --recursive the versions that it has counted
            rollback: of a key --if-version, or the present one; of a release, those that the release made
            describe: none, since it shows no text before
            import: the versions of its plan
            apply: the versions of its plan
            copy: the versions of its plan
            restore: the versions of its plan
            drafts save: --if-version, of the draft; and the version of the key that it is made from
            drafts approve: the versions that are named
            drafts publish: the versions of the keys from which the drafts were made
            drafts discard: none, since it names the draft
            gray start: the versions of the keys, remembered for its end
            rollout start: the versions of the keys, remembered for its end
            rollout pause: none, since it changes no value
            rollout resume: none, since it shows nothing before
            rollout repeat: none, since it shows nothing before
            rollout promote: the versions of the keys when the rollout was created
            rollout retry: the versions of the keys when the failed rollout was created
            rollout abort: none, since all instances revert to the published values
            gray widen: none, since it shows nobody before
            gray promote: the versions when the gray release began
            gray abort: none, since all have again what is published
            namespace: the version of the settings that it has read
            formats: the version of the formats that it has read
            users add: none, since it only makes new ones
            users set: the version of the user whom it has read
            users remove: none, since it names the user
            users sign-out: none, since it names the user
            roles set: none, since it shows no rules before
            roles remove: none, since it names the role
            access close: none, since it removes all rules
            init: none, since it overwrites no file
            tokens create: none, since it makes a new one
            tokens end-overlap: none, since it applies to all previous secrets
            tokens revoke: none, since it applies to all secrets of the token
            tokens rotate: none, since the secret of a concurrent rotation gets the overlap too
            memory clear: none, since it applies to all locks under a prefix
            memory free: none, since it purges history only
            members add: none, since it changes only those that it names
            members remove: the version of the members that it has read
            members set: none, since it names all of them
            webhooks add: none, since it only creates new ones
            webhooks remove: none, since a webhook never changes
            webhooks test: none, since it changes nothing
            reconcile: the version of the members and the UID of the pod that it has read
            leader transfer: none, since it names who is to lead
            lock: none, since a lock has one holder
            elect: none, since one of them leads
            login: none, it changes nothing of others
            logout: none, it changes nothing of others
            import zookeeper: none, since it fills a new data directory
            dev: none, it is a server
            server: none, it is a server
            """;

    @TempDir
    private Path dir;

    private static void collectLeafCommands(String name, CommandLine command, TreeSet<String> all) {
        if (command.getSubcommands().isEmpty()
                || command.getCommandSpec().positionalParameters().size() > 0) {
            all.add(name);
        }
        command.getSubcommands()
                .forEach((word, subcommand) -> collectLeafCommands((name + " " + word).strip(), subcommand, all));
    }

    @Test
    void version_check_table_lists_every_command() {
        ProcessContext context =
                new ProcessContext(Map.of(), "ann", dir, InputStream.nullInputStream(), List::of, action -> {});
        TreeSet<String> all = new TreeSet<>();
        collectLeafCommands("", LatchkeyCommand.commandLine(context), all);
        all.remove("");
        Map<String, String> changes = new TreeMap<>();
        CHANGES.lines().map(line -> line.split(": ", 2)).forEach(row -> changes.put(row[0], row[1]));
        TreeSet<String> known = new TreeSet<>(changes.keySet());
        known.addAll(List.of(READS.strip().split(",\\s*")));
        assertThat(all).isEqualTo(known);
    }

    @Test
    void commands_do_not_overwrite_a_concurrent_update() throws Exception {
        Path directory = Files.createDirectory(dir.resolve("folder"));
        Files.writeString(directory.resolve("pool"), "mine");
        try (EmbeddedServer server = new EmbeddedServer(dir.resolve("data"))) {
            server.runOk("put", "shop/pool", "1");
            server.runOk("drafts", "save", "shop/pool", "draft");
            server.runOk("drafts", "save", "shop/pool", "draft of others");
            server.runOk("gray", "start", "shop/pool", "gray", "--percent", "10");
            server.runOk("put", "shop/pool", "2");
            server.runOk("put", "shop/pool", "3");
            for (List<String> stale : List.of(
                    List.of("put", "shop/pool", "mine", "--if-version", "1"),
                    List.of("rm", "shop/pool", "--if-version", "1"),
                    List.of("rollback", "shop/pool", "1", "--if-version", "2"),
                    List.of("rollback", "shop", "--release", "2"),
                    List.of("import", "shop", directory.toString()),
                    List.of("drafts", "save", "shop/pool", "mine", "--if-version", "1"),
                    List.of("drafts", "publish", "shop"),
                    List.of("gray", "promote", "shop", "1"))) {
                CliRun run = server.run(stale.toArray(String[]::new));
                assertThat(run.exitCode()).as(stale + ": " + run.err()).isEqualTo(ExitCode.CONFLICT);
                assertThat(server.runOk("get", "shop/pool")).as(stale + "").isEqualTo("3\n");
            }
        }
    }
}
