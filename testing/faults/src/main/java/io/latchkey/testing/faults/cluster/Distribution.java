package io.latchkey.testing.faults.cluster;

import io.latchkey.zab.disk.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The build under test, and the command that starts one of its servers. */
public final class Distribution {
    private static final String HEAP = "-Xmx256m";

    private final List<String> command;
    private final String jvmOptions;

    private Distribution(List<String> command, String jvmOptions) {
        this.command = command;
        this.jvmOptions = jvmOptions;
    }

    /** Returns the server jar of an unpacked archive or of a clone's {@code distribution} directory, if there is one. */
    public static Optional<Path> jarIn(Path directory) {
        return Stream.of("lib", "target")
                .map(name -> directory.resolve(name).resolve("latchkey.jar"))
                .filter(jar -> Files.isRegularFile(jar) && Files.isExecutable(launcherIn(directory)))
                .findFirst();
    }

    private static Path launcherIn(Path directory) {
        return directory.resolve("bin/latchkey");
    }

    /** Uses the distribution as shipped, through its launcher. */
    public static Distribution unmodified(Path directory, String jvmOptions) throws IOException, InterruptedException {
        String launcher = launcherIn(directory).toString();
        // The first start creates the class data archive, which servers that start together would each create.
        Shell.run(launcher, "server", "--help");
        return new Distribution(List.of(launcher), HEAP + " " + jvmOptions);
    }

    /** Uses a copy of the distribution's jar that contains the bug. The copy is written to {@code scratch}. */
    public static Distribution withBug(Path directory, String jvmOptions, PlantedBug bug, Path home, Path scratch)
            throws IOException {
        Path jar = Files.copy(jarIn(directory).orElseThrow(), scratch.resolve("latchkey.jar"));
        bug.plantIn(jar, home, scratch);
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add("@" + directory.resolve("conf/jvm.options"));
        Pattern.compile("\\s+").splitAsStream(HEAP + " " + jvmOptions).forEach(command::add);
        command.addAll(List.of("-jar", jar.toString()));
        return new Distribution(command, "");
    }

    /** Starts a server that stops when its standard input closes, so that it does not outlive a killed test. */
    public Process startServer(Path config, Path log) throws IOException {
        List<String> line = new ArrayList<>(command);
        line.addAll(List.of("server", "--config", config.toString(), "--end-with", "0"));
        ProcessBuilder builder = new ProcessBuilder(line)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().keySet().removeIf(name -> name.startsWith("LATCHKEY_"));
        builder.environment().put("LATCHKEY_JAVA_OPTS", jvmOptions);
        return builder.start();
    }
}
