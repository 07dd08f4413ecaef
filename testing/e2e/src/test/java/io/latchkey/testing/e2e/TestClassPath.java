package io.latchkey.testing.e2e;

import io.latchkey.samples.Samples;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The test class path, for programs that are not in the shipped jar. */
final class TestClassPath {
    private TestClassPath() {}

    /** Returns a java command to which arguments can be added. */
    static List<String> java(String mainClass) {
        String all = System.getProperty("java.class.path");
        List<Path> entries =
                Arrays.stream(all.split(File.pathSeparator)).map(Path::of).toList();
        List<Path> jars = entries.stream().filter(Files::isRegularFile).toList();
        // an archive contains only classes from jars, and requires a class path that starts with those jars
        Stream<Path> jarsFirst = Stream.concat(jars.stream(), entries.stream().filter(Files::isDirectory));
        List<String> command = withClassPath(joined(jarsFirst));
        command.add(mainClass);
        command.addAll(1, archive(jars));
        return command;
    }

    private static List<String> withClassPath(String classPath) {
        List<String> java = new ArrayList<>(List.of(Program.java(), "-Xmx128m"));
        java.addAll(Program.SHORT_LIVED);
        java.addAll(List.of("-cp", classPath));
        return java;
    }

    private static String joined(Stream<Path> entries) {
        return entries.map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }

    private static List<String> archive(List<Path> jars) {
        List<String> java = withClassPath(joined(jars.stream()));
        java.add(Samples.class.getName());
        Path newest = jars.stream()
                .max(Comparator.comparingLong(jar -> jar.toFile().lastModified()))
                .orElseThrow();
        // no server is listening, so the sample retries for a few seconds and loads the client's classes
        return ClassArchive.options("samples", java, newest, List.of("lock", "--server", "127.0.0.1:1"));
    }
}
