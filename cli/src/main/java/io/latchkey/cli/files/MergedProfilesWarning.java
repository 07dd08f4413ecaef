package io.latchkey.cli.files;

import io.latchkey.cli.migration.SpringRepository;
import io.latchkey.cli.support.Table;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Warns about files such as {@code shop-prod.yml} and {@code shop-test.yml} in one namespace, where only {@code
 * application-PROFILE} files depend on the profile. The admin UI has the same rule in {@code profile-files.js}.
 */
final class MergedProfilesWarning {
    private MergedProfilesWarning() {}

    /** @param changes whether the command changes a key, so that a recurring job does not always warn */
    static void print(String namespace, Collection<String> keys, Predicate<String> changes, Consumer<String> notes) {
        List<String> merged = profileFiles(namespace, keys);
        if (merged.stream().anyMatch(changes)) {
            notes.accept("WARNING: Spring applications that read '" + namespace + "' receive these files with every"
                    + " profile: " + Table.abbreviate(merged) + ". If they are profile-specific, name them"
                    + " application-PROFILE, or import a Spring Cloud Config repository with: "
                    + SpringRepository.COMMAND);
        }
    }

    /** Returns the files named NAME-SUFFIX, where NAME is the namespace or also starts the name of another file. */
    static List<String> profileFiles(String namespace, Collection<String> keys) {
        List<String> files =
                keys.stream().filter(SpringRepository::isPropertyFile).sorted().toList();
        Map<String, Set<String>> families = new HashMap<>();
        files.forEach(file ->
                families.computeIfAbsent(family(file), first -> new HashSet<>()).add(baseName(file)));
        return files.stream()
                .filter(file -> {
                    String name = baseName(file);
                    return name.contains("-")
                            && !name.startsWith("application-")
                            && !(namespace + "-").startsWith(name + "-")
                            && (name.startsWith(namespace + "-")
                                    || families.getOrDefault(family(file), Set.of())
                                                    .size()
                                            > 1);
                })
                .toList();
    }

    /** Returns the directory and the first word of the file name. */
    private static String family(String file) {
        return file.substring(0, file.lastIndexOf('/') + 1) + baseName(file).replaceFirst("-.*", "");
    }

    private static String baseName(String file) {
        return file.substring(file.lastIndexOf('/') + 1, file.lastIndexOf('.'));
    }
}
