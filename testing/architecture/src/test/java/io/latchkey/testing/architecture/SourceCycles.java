package io.latchkey.testing.architecture;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds dependency cycles in source code, which unlike bytecode also shows the use of constants. */
final class SourceCycles {
    private static final Pattern NOT_CODE = Pattern.compile("(?s)\"(?:\\\\.|[^\"\\\\\n])*+\"|/\\*.*?\\*/|//[^\n]*");
    private static final Pattern TYPE = Pattern.compile("(?<![\\w.])(?:[a-z]+\\.)*[A-Z]\\w*");

    /** The files that each file uses, by qualified name. */
    private final Map<String, Set<String>> uses = new TreeMap<>();

    SourceCycles(Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(".java")).toList()) {
                String name = root.relativize(file)
                        .toString()
                        .replaceFirst("\\.java$", "")
                        .replaceAll("[/\\\\]", ".");
                String code = NOT_CODE.matcher(Files.readString(file)).replaceAll("");
                uses.put(
                        name,
                        TYPE.matcher(code)
                                .results()
                                .map(MatchResult::group)
                                .map(type -> type.contains(".") ? type : packageOf(name) + "." + type)
                                .collect(Collectors.toSet()));
            }
        }
        uses.values().forEach(used -> used.retainAll(uses.keySet()));
    }

    private static String packageOf(String type) {
        return type.substring(0, type.lastIndexOf('.'));
    }

    Set<String> betweenFiles() {
        return dependenciesInCycles(file -> file);
    }

    Set<String> betweenPackages() {
        return dependenciesInCycles(SourceCycles::packageOf);
    }

    private Set<String> dependenciesInCycles(UnaryOperator<String> nodeOf) {
        Map<String, Set<String>> edges = new TreeMap<>();
        uses.forEach((file, used) -> edges.computeIfAbsent(nodeOf.apply(file), _ -> new HashSet<>())
                .addAll(used.stream().map(nodeOf).toList()));
        Set<String> found = new TreeSet<>();
        edges.forEach((from, targets) -> targets.stream()
                .filter(to -> !to.equals(from) && reachable(to, edges).contains(from))
                .forEach(to -> found.add(from + " -> " + to)));
        return found;
    }

    private static Set<String> reachable(String start, Map<String, Set<String>> edges) {
        Set<String> seen = new HashSet<>();
        for (Deque<String> todo = new ArrayDeque<>(Set.of(start)); !todo.isEmpty(); ) {
            edges.get(todo.pop()).stream().filter(seen::add).forEach(todo::push);
        }
        return seen;
    }
}
