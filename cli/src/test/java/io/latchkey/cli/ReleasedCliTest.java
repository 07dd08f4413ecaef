package io.latchkey.cli;

import io.latchkey.cli.support.ExitCode;
import io.latchkey.server.ProcessContext;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import io.latchkey.testing.api.ApiBaseline;
import io.vertx.core.json.JsonObject;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Scripts and monitoring that were written for an earlier release keep working. */
class ReleasedCliTest {
    @TempDir
    private Path dir;

    /** Checks the names used in configuration files; flags and environment variables are derived from them. */
    @Test
    void no_released_setting_is_removed() {
        ApiBaseline.check("settings", Settings.ALL.stream().map(Setting::name).toList());
    }

    @Test
    void no_released_command_option_or_exit_code_is_removed() throws IllegalAccessException {
        ProcessContext context =
                new ProcessContext(Map.of(), "ann", dir, InputStream.nullInputStream(), List::of, action -> {});
        ApiBaseline.check("commands", describeCli(LatchkeyCommand.commandLine(context), ExitCode.class));
    }

    @Test
    @Tag("e2e")
    void no_released_metric_is_removed() throws Exception {
        SortedSet<String> lines = new TreeSet<>();
        try (EmbeddedServer server = new EmbeddedServer(dir)) {
            server.runOk("put", "limited/key", "value");
            server.runOk("namespace", "limited", "--keys", "100");
            get(server, "/metrics").lines().forEach(line -> {
                String[] words = line.split(" ");
                if (line.startsWith("# TYPE")) {
                    lines.add(words[2] + " " + words[3]);
                } else if (!line.startsWith("#")) {
                    lines.addAll(series(line));
                }
            });
            new JsonObject(get(server, "/commands/monitor")).fieldNames().forEach(name -> lines.add("mntr zk_" + name));
        }
        ApiBaseline.check("metrics", lines);
    }

    /** One line per label, so that adding a label is not reported as a break. */
    private static List<String> series(String sample) {
        String[] parts =
                sample.replaceAll("=\"[^\"]*\"", "").replaceFirst(" [^ ]*$", "").split("[{},]");
        return parts.length == 1
                ? List.of(parts[0])
                : Stream.of(parts)
                        .skip(1)
                        .map(label -> parts[0] + "{" + label + "}")
                        .toList();
    }

    private static String get(EmbeddedServer server, String path) throws Exception {
        HttpRequest request =
                HttpRequest.newBuilder(URI.create(server.api() + path)).build();
        return HttpClient.newHttpClient().send(request, BodyHandlers.ofString()).body();
    }

    /** A line for each command, option, argument and exit code. */
    static SortedSet<String> describeCli(CommandLine root, Class<?> exitCodes) throws IllegalAccessException {
        SortedSet<String> lines = new TreeSet<>();
        add("latchkey", root, lines);
        for (Field code : exitCodes.getDeclaredFields()) {
            if (code.getType() == int.class) {
                code.setAccessible(true);
                lines.add("exit code " + code.getInt(null) + " " + code.getName());
            }
        }
        return lines;
    }

    private static void add(String name, CommandLine command, SortedSet<String> lines) {
        CommandSpec spec = command.getCommandSpec();
        lines.add(name);
        for (OptionSpec option : spec.options()) {
            String value = option.arity().max() == 0 ? "" : option.arity().min() == 0 ? " [VALUE]" : " VALUE";
            for (String each : option.names()) {
                lines.add(name + " " + each + value);
            }
            if (option.required()) {
                lines.add(name + ApiBaseline.NEEDS + option.longestName());
            }
        }
        for (PositionalParamSpec argument : spec.positionalParameters()) {
            String place = "argument " + argument.index().min();
            lines.add(name + " with " + place
                    + (argument.index().max() > argument.index().min() ? " and more" : ""));
            if (argument.required()) {
                lines.add(name + ApiBaseline.NEEDS + place);
            }
        }
        command.getSubcommands().forEach((word, subcommand) -> add(name + " " + word, subcommand, lines));
    }
}
