package io.latchkey.testing.delivery;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** One process of {@link RolloutIT}'s fleet. It prints each value of the key {@code mode} that it receives. */
record FleetInstance(String kind, String name, Process process, Path log) {
    static final List<String> KINDS = List.of("java", "spring", "python", "node", "sync");

    private static final Path INTEGRATIONS =
            Path.of("../../integrations").toAbsolutePath().normalize();

    static FleetInstance start(Path dir, String kind, String name, String servers, String apis)
            throws IOException, URISyntaxException {
        List<String> command = switch (kind) {
            case "python" -> List.of("python3", resource("instance.py"), apis, name);
            case "node" ->
                List.of(
                        "node",
                        resource("instance.mjs"),
                        apis,
                        name,
                        INTEGRATIONS.resolve("node/latchkey.mjs").toUri().toString());
            case "sync" ->
                java(
                        System.getProperty("java.class.path"),
                        "io.latchkey.cli.Main",
                        "sync",
                        "fleet",
                        dir.resolve(name).toString(),
                        "--api",
                        apis,
                        "--application",
                        "sync",
                        "--instance",
                        name,
                        "--check",
                        "mode=$(cat \"$LATCHKEY_STAGED/mode\"); echo mode=$mode; test $mode != reject-sync");
            default -> java(RunningInstance.CLASS_PATH, CanaryApplication.class.getName(), kind, servers, name);
        };
        Path log = Files.createTempFile(dir, name + "-", ".log");
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
        builder.environment().keySet().removeIf(variable -> variable.startsWith("LATCHKEY_"));
        builder.environment().put("PYTHONPATH", INTEGRATIONS.resolve("python").toString());
        builder.environment().put("PYTHONDONTWRITEBYTECODE", "1");
        return new FleetInstance(kind, name, builder.start(), log);
    }

    private static String resource(String name) throws URISyntaxException {
        return Path.of(FleetInstance.class.getResource(name).toURI()).toString();
    }

    private static List<String> java(String classPath, String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                ProcessHandle.current().info().command().orElse("java"),
                "-Xmx96m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                classPath));
        command.addAll(List.of(arguments));
        return command;
    }

    String output() {
        try {
            return Files.readString(log);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the values received so far, oldest first. */
    List<String> modes() {
        return output().lines()
                .filter(line -> line.startsWith("mode="))
                .map(line -> line.substring("mode=".length()))
                .toList();
    }

    /** Returns the value in use. {@code sync} does not install a value that its check rejects. */
    String mode() {
        List<String> modes = modes().stream()
                .filter(mode -> !(kind.equals("sync") && mode.equals("reject-sync")))
                .toList();
        return modes.isEmpty() ? "" : modes.getLast();
    }
}
