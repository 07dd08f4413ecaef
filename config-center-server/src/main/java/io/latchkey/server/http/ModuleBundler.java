package io.latchkey.server.http;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Bundles the admin UI's modules, so that a page needs a few requests instead of a hundred. The sources remain
 * plain modules that a browser can load directly. The initial modules form one bundle, and each dynamic import's
 * additional modules form another.
 *
 * <p>Only the import and export forms that the UI's sources use are supported, each at the start of a line.
 */
final class ModuleBundler {
    private static final String FIRST_PARTY = "js/";
    /** The registry in which later bundles find the modules that are already loaded. */
    private static final String REGISTRY = "$modules";

    private static final Pattern IMPORT = Pattern.compile("(?m)^import (?:(\\* as \\w+|\\{[^}]*}) from )?'([^']+)';$");
    private static final Pattern RE_EXPORT = Pattern.compile("(?m)^export (\\*|\\{[^}]*}) from '([^']+)';$");
    private static final Pattern EXPORT =
            Pattern.compile("(?m)^export (?=(?:const|class|function|async function) (\\w+))");
    private static final Pattern DYNAMIC = Pattern.compile("\\bimport\\('([^']+)'\\)");
    private static final Pattern COMMENT = Pattern.compile("(?m)^\\s*//.*\\n|(?s)(?m)^\\s*/\\*\\*.*?\\*/\\n");

    private final SortedMap<String, String> sources;

    private ModuleBundler(SortedMap<String, String> sources) {
        this.sources = sources;
    }

    /**
     * @param sources the sources by path, including third-party ones
     * @param entries the entry scripts of pages and workers
     * @return the bundles, under the paths of their entry modules
     */
    static Map<String, String> link(Map<String, String> sources, List<String> entries) {
        ModuleBundler modules = new ModuleBundler(new TreeMap<>(sources));
        Map<String, String> linked = new LinkedHashMap<>();
        for (String entry : entries) {
            Set<String> loaded = modules.dependencies(entry);
            linked.put(entry, modules.bundle(entry, loaded, false));
            modules.lazyModules(loaded).forEach((lazy, known) -> {
                Set<String> more = modules.dependencies(lazy);
                more.removeAll(known);
                linked.put(lazy, modules.bundle(lazy, more, true));
            });
        }
        return linked;
    }

    private String source(String path) {
        String source = sources.get(path);
        if (source == null) {
            throw new IllegalStateException("the admin UI has no module " + path);
        }
        return source;
    }

    /** Returns a module and its transitive imports, in dependency order. */
    private Set<String> dependencies(String path) {
        Set<String> found = new LinkedHashSet<>();
        collect(path, new ArrayList<>(), found);
        return found;
    }

    private void collect(String path, List<String> importChain, Set<String> found) {
        if (importChain.contains(path)) {
            throw new IllegalStateException("circular import between admin UI modules: " + importChain + " " + path);
        } else if (found.contains(path) || !path.startsWith(FIRST_PARTY)) {
            return;
        }
        importChain.add(path);
        for (Pattern kind : List.of(IMPORT, RE_EXPORT)) {
            kind.matcher(source(path))
                    .results()
                    .forEach(imported -> collect(resolve(path, from(imported)), importChain, found));
        }
        importChain.remove(path);
        found.add(path);
    }

    private static String from(MatchResult found) {
        return found.group(2);
    }

    /** Returns the dynamically imported modules, each with the modules already loaded by then. */
    private Map<String, Set<String>> lazyModules(Set<String> initial) {
        Map<String, Set<String>> loaded = new LinkedHashMap<>();
        Deque<Set<String>> open = new ArrayDeque<>(List.of(initial));
        while (!open.isEmpty()) {
            Set<String> now = open.remove();
            for (String lazy : dynamicImportsOf(now)) {
                Set<String> known = loaded.get(lazy);
                Set<String> alwaysLoaded = new LinkedHashSet<>(now);
                if (known != null) {
                    alwaysLoaded.retainAll(known);
                }
                if (!alwaysLoaded.equals(known)) {
                    loaded.put(lazy, alwaysLoaded);
                    Set<String> then = new LinkedHashSet<>(alwaysLoaded);
                    then.addAll(dependencies(lazy));
                    open.add(then);
                }
            }
        }
        return loaded;
    }

    /** Returns the UI's own modules that these modules import dynamically. */
    private Set<String> dynamicImportsOf(Set<String> loaded) {
        Set<String> lazy = new LinkedHashSet<>();
        for (String path : loaded) {
            DYNAMIC.matcher(source(path))
                    .results()
                    .map(found -> resolve(path, found.group(1)))
                    .forEach(lazy::add);
        }
        lazy.removeIf(path -> !path.startsWith(FIRST_PARTY) || loaded.contains(path));
        return lazy;
    }

    private String bundle(String entry, Set<String> paths, boolean exports) {
        Map<String, String> externals = new LinkedHashMap<>();
        StringBuilder bundle = new StringBuilder("const " + REGISTRY + " = globalThis." + REGISTRY + " ??= {};\n");
        for (String path : paths) {
            List<String> names = new ArrayList<>();
            String text = rewriteForBundle(entry, path, externals, names);
            // The entry module may use await, which is allowed only at the top level.
            bundle.append(
                    path.equals(entry) && !exports
                            ? text
                            : reference(path, externals) + " ??= (() => {\n" + text + "return { "
                                    + String.join(", ", names) + " };\n})();\n");
        }
        if (exports) {
            List<String> names = EXPORT.matcher(source(entry))
                    .results()
                    .map(found -> found.group(1))
                    .toList();
            bundle.append("export const { " + String.join(", ", names) + " } = " + reference(entry, externals) + ";\n");
        }
        StringBuilder imports = new StringBuilder();
        externals.forEach(
                (path, name) -> imports.append("import * as " + name + " from '" + relative(entry, path) + "';\n"));
        return imports.append(bundle).toString();
    }

    /** Returns a module's source with its imports rewritten for a bundle. */
    private String rewriteForBundle(String entry, String path, Map<String, String> externals, List<String> exported) {
        String text = COMMENT.matcher(source(path)).replaceAll("");
        text = IMPORT.matcher(text).replaceAll(found -> {
            String reference = reference(resolve(path, from(found)), externals);
            String bindings = found.group(1);
            String names = bindings == null
                    ? ""
                    : bindings.startsWith("*") ? bindings.substring("* as ".length()) : bindings.replace(" as ", ": ");
            return Matcher.quoteReplacement(bindings == null ? "" : "const " + names + " = " + reference + ";");
        });
        text = RE_EXPORT.matcher(text).replaceAll(found -> {
            String reference = reference(resolve(path, from(found)), externals);
            String bindings = found.group(1);
            if (bindings.equals("*")) {
                exported.add("..." + reference);
            } else {
                for (String name : bindings.substring(1, bindings.length() - 1).split(",", -1)) {
                    exported.add(name.strip() + ": " + reference + "." + name.strip());
                }
            }
            return "";
        });
        text = EXPORT.matcher(text).replaceAll(found -> {
            exported.add(found.group(1));
            return "";
        });
        text = DYNAMIC.matcher(text)
                .replaceAll(found ->
                        Matcher.quoteReplacement("import('" + relative(entry, resolve(path, found.group(1))) + "')"));
        return text.replace("import.meta.url", "new URL('" + relative(entry, path) + "', import.meta.url).href");
    }

    private static String reference(String path, Map<String, String> externals) {
        return path.startsWith(FIRST_PARTY)
                ? REGISTRY + "['" + path + "']"
                : externals.computeIfAbsent(path, other -> "$" + externals.size());
    }

    private static String resolve(String from, String name) {
        List<String> parts = new ArrayList<>(List.of(from.split("/", -1)));
        parts.remove(parts.size() - 1);
        for (String part : name.split("/", -1)) {
            if (part.equals("..")) {
                parts.remove(parts.size() - 1);
            } else if (!part.equals(".")) {
                parts.add(part);
            }
        }
        return String.join("/", parts);
    }

    private static String relative(String from, String to) {
        return "./" + "../".repeat((int) from.chars().filter(c -> c == '/').count()) + to;
    }
}
