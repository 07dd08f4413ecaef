package io.latchkey.cli.migration;

import static io.latchkey.cli.migration.SpringFile.SHARED;

import io.latchkey.compat.common.PropertyDocument;
import io.latchkey.server.config.split.PropertyNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The order in which a config server applies the files of a repository. It ranks directories before file names, so with
 * search paths, a shared file can override an application's file. Namespaces cannot express that.
 */
final class SpringPrecedence {
    private final List<SpringFile> files;
    private final Set<String> applications = new HashSet<>(Set.of(SHARED));
    private final Set<String> profiles = new HashSet<>();

    SpringPrecedence(List<SpringFile> files) {
        this.files = files;
        for (SpringFile file : files) {
            applications.add(file.baseName());
            if (file.location().application() != null) {
                applications.add(file.location().application());
            }
            if (file.location().profile() != null) {
                profiles.add(file.location().profile());
            }
            if (file.baseName().startsWith(SHARED + "-")) {
                profiles.add(file.baseName().substring(SHARED.length() + 1));
            }
        }
    }

    /** Returns whether the other files show that a name such as {@code shop-prod} ends with a profile. */
    private boolean hasProfile(String name) {
        for (int hyphen = name.indexOf('-'); hyphen >= 0; hyphen = name.indexOf('-', hyphen + 1)) {
            if (applications.contains(name.substring(0, hyphen)) || profiles.contains(name.substring(hyphen + 1))) {
                return true;
            }
        }
        return false;
    }

    /** Orders files as the config server does, lowest precedence first. Extensions are not compared. */
    Comparator<SpringFile> ofFiles() {
        return Comparator.comparing((SpringFile file) -> hasProfile(file.baseName())
                        && !file.baseName().equals(file.location().application()))
                .thenComparingInt(file -> file.location().rank())
                .thenComparing(file -> !SpringFile.belongsTo(file.baseName(), SHARED));
    }

    /** Orders namespaces as the adapter does, lowest precedence first. */
    Comparator<String> ofNamespaces() {
        return Comparator.comparing(this::hasProfile).thenComparing(name -> !SpringFile.belongsTo(name, SHARED));
    }

    /** Describes each pair of files that would resolve a property differently after the import. */
    List<String> conflicts() {
        List<String> conflicts = new ArrayList<>();
        Comparator<SpringFile> order = ofFiles();
        for (SpringFile before : files) {
            for (SpringFile after : files) {
                if (overrides(after.namespace(), before.namespace()) && order.compare(before, after) > 0) {
                    differingProperties(before, after).stream()
                            .findFirst()
                            .ifPresent(name -> conflicts.add(before.path() + " overrides '" + name + "' of "
                                    + after.path() + ", but the namespace '" + after.namespace() + "' overrides '"
                                    + before.namespace() + "'; remove the property from one of the files"));
                }
            }
        }
        return conflicts;
    }

    /** Returns whether an application with one profile can receive both namespaces, in this order. */
    private boolean overrides(String higher, String lower) {
        if (higher.equals(lower)) {
            return false;
        } else if (SpringFile.belongsTo(lower, SHARED)) {
            return higher.endsWith(lower.substring(SHARED.length()));
        }
        return !hasProfile(lower)
                && (higher.startsWith(lower + "-") || higher.startsWith(SHARED + "-"))
                && files.stream()
                        .noneMatch(file -> higher.equals(file.location().application()));
    }

    private static List<String> differingProperties(SpringFile one, SpringFile other) {
        Map<String, List<String>> ours = valuesOf(one);
        Map<String, List<String>> theirs = valuesOf(other);
        return one.documents().stream()
                .flatMap(document -> document.properties().keySet().stream())
                .filter(name -> {
                    List<String> values = theirs.get(PropertyNames.relaxedUnit(name));
                    return values != null && !values.equals(ours.get(PropertyNames.relaxedUnit(name)));
                })
                .toList();
    }

    private static Map<String, List<String>> valuesOf(SpringFile file) {
        Map<String, List<String>> values = new HashMap<>();
        for (PropertyDocument document : file.documents()) {
            new TreeMap<>(document.properties())
                    .forEach((name, value) -> values.computeIfAbsent(
                                    PropertyNames.relaxedUnit(name), first -> new ArrayList<>())
                            .add(value.toString()));
        }
        return values;
    }
}
