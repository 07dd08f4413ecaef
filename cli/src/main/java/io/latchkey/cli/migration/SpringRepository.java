package io.latchkey.cli.migration;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyName;
import io.latchkey.cli.support.Table;
import io.latchkey.compat.common.MalformedFileException;
import io.latchkey.compat.common.PropertyDocument;
import io.latchkey.compat.common.PropertyFileParser;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.format.MalformedValueException;
import io.latchkey.server.config.split.PropertyNames;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Maps a Spring Cloud Config repository to namespaces. Each file goes to the namespace with its base name, so {@code
 * order-service-eu-west.yml} need not be split into an application and a profile: as with the config server, the
 * client's request decides.
 */
public final class SpringRepository {
    /** The command that messages recommend. */
    public static final String COMMAND = "latchkey import --from spring DIR";

    private static final Pattern HIDDEN = Pattern.compile("(^|/)\\.");
    private static final Pattern DOCUMENTATION = Pattern.compile("(?i)(^|/)(readme|license|notice)[^/]*$");
    private static final Pattern PROFILE_SELECTION = Pattern.compile("spring\\.profiles\\.(active|include)(\\[0])?");

    private final SortedMap<String, byte[]> contents;
    private final Consumer<String> notes;
    private final List<String> problems = new ArrayList<>();

    private SpringRepository(SortedMap<String, byte[]> contents, Consumer<String> notes) {
        this.contents = contents;
        this.notes = notes;
    }

    /** Returns whether a path is a property file outside hidden directories such as {@code .github}. */
    public static boolean isPropertyFile(String path) {
        return PropertyFileParser.isFile(path) && !HIDDEN.matcher(path).find();
    }

    /**
     * Returns one batch per namespace. Overriding namespaces come first, so that an interrupted import never exposes a
     * default without its profile-specific value.
     *
     * @param contents the {@linkplain #isPropertyFile property files} by path
     * @param otherFiles the paths of all other files
     * @param searchPaths the config server's {@code search-paths}, or empty if the user has specified none
     * @throws CliException listing the files for which applications would receive different properties
     */
    public static List<ImportBatch> read(
            SortedMap<String, byte[]> contents,
            List<String> otherFiles,
            List<String> searchPaths,
            Consumer<String> notes) {
        SpringRepository repository = new SpringRepository(contents, notes);
        List<SpringFile> files = repository.files(searchPaths);
        SpringPrecedence precedence = new SpringPrecedence(files);
        repository.problems.addAll(precedence.conflicts());
        if (!repository.problems.isEmpty()) {
            repository.problems.forEach(notes);
            throw new CliException("cannot import the repository; fix the files listed above. Nothing was changed");
        } else if (files.isEmpty()) {
            throw new CliException(
                    ExitCode.NOT_FOUND,
                    "found no .yml, .yaml or .properties file to import; check the directory and --search-paths");
        }
        repository.reportOtherFiles(otherFiles);
        Map<String, List<SpringFile>> namespaces =
                new TreeMap<>(precedence.ofNamespaces().reversed().thenComparing(Comparator.naturalOrder()));
        files.stream()
                .sorted(precedence.ofFiles())
                .forEach(file -> namespaces
                        .computeIfAbsent(file.namespace(), first -> new ArrayList<>())
                        .add(file));
        return namespaces.entrySet().stream()
                .map(each -> batch(each.getKey(), each.getValue()))
                .toList();
    }

    /** Returns the existing keys that clients would merge with the files of a batch, as NAMESPACE/KEY. */
    public static List<String> strayFiles(ImportBatch batch, Collection<String> existingKeys) {
        return existingKeys.stream()
                .filter(key -> PropertyFileParser.isFile(key) && !batch.values().containsKey(key))
                .map(key -> batch.to().namespace() + "/" + key)
                .toList();
    }

    private List<SpringFile> files(List<String> searchPaths) {
        Map<String, SpringSearchPaths.Location> locations = SpringSearchPaths.locate(
                searchPaths,
                contents.keySet().stream().map(SpringFile::directoryOf).toList());
        List<SpringFile> files = new ArrayList<>();
        List<String> unserved = new ArrayList<>();
        contents.forEach((path, content) -> {
            SpringSearchPaths.Location location = locations.get(SpringFile.directoryOf(path));
            String namespace = location == null ? null : location.namespaceOf(SpringFile.baseNameOf(path));
            if (location == null || namespace == null) {
                unserved.add(path);
                return;
            }
            try {
                String text = SpringFileConverter.convert(path, content, notes);
                String name = path.substring(SpringFile.directoryOf(path).length());
                SpringFile file = new SpringFile(
                        path, location, namespace, text, PropertyFileParser.read(name, text.getBytes(UTF_8)));
                check(file);
                files.add(file);
            } catch (MalformedValueException e) {
                problems.add(
                        path + ", line " + e.fault().line() + ": " + e.fault().message());
            } catch (MalformedFileException e) {
                problems.add(path + ": " + e.getMessage());
            }
        });
        if (!unserved.isEmpty() && searchPaths.isEmpty()) {
            throw new CliException(
                    ExitCode.USAGE,
                    "the repository has property files in subdirectories: " + Table.abbreviate(unserved)
                            + ". Specify the config server's search-paths, such as --search-paths '{application}', or"
                            + " --search-paths . if it has none. Nothing was changed");
        } else if (!unserved.isEmpty()) {
            notes.accept("WARNING: skipped files that no application receives with these search paths: "
                    + Table.abbreviate(unserved));
        }
        return files;
    }

    /** Reports what the config server does for its clients, but Latchkey does not. */
    private void check(SpringFile file) {
        String invalid = ConfigKey.namespaceValidationError(file.namespace());
        if (invalid != null) {
            problems.add(file.path() + ": invalid namespace name '" + file.namespace() + "': " + invalid);
        }
        List<String> encrypted = new ArrayList<>();
        for (PropertyDocument document : file.documents()) {
            document.properties().forEach((name, value) -> {
                if (value.toString().startsWith("{cipher}")) {
                    encrypted.add(name);
                } else if (PropertyNames.unit(name).equals("spring.config.import")) {
                    checkImport(file, value.toString());
                } else if (PROFILE_SELECTION.matcher(name).matches()) {
                    notes.accept("WARNING: " + file.path() + " sets " + PropertyNames.unit(name)
                            + ", so applications may select or order profiles differently than the config server;"
                            + " move it to the application's own configuration");
                }
            });
        }
        if (!encrypted.isEmpty()) {
            notes.accept("WARNING: " + file.path() + " has {cipher} values, which Latchkey servers do not decrypt: "
                    + Table.abbreviate(encrypted) + ". Give Spring Cloud Config clients the config server's encrypt.*"
                    + " settings; for the starter, encrypt the values again with 'latchkey encrypt'");
        }
    }

    private void checkImport(SpringFile file, String locations) {
        for (String location : locations.split(",", -1)) {
            String name = "/" + location.strip().replaceFirst(".*[:/]", "");
            if (contents.keySet().stream().anyMatch(path -> ("/" + path).endsWith(name))) {
                problems.add(file.path() + ": spring.config.import must not refer to '" + name.substring(1)
                        + "' of the repository; copy that file's properties into this one");
                return;
            }
        }
        notes.accept("WARNING: " + file.path() + " sets spring.config.import, which Latchkey servers do not process;"
                + " move it to the application's own configuration");
    }

    /** Every key is also a property, so importing these files would deliver them to all applications. */
    private void reportOtherFiles(List<String> paths) {
        List<String> others = paths.stream()
                .filter(HIDDEN.asPredicate().or(DOCUMENTATION.asPredicate()).negate())
                .sorted()
                .toList();
        if (!others.isEmpty()) {
            notes.accept(
                    "WARNING: skipped files that do not end in .yml, .yaml or .properties: " + Table.abbreviate(others)
                            + "; if an application downloads one, publish it with: latchkey put APPLICATION/FILE -f FILE");
        }
    }

    /** Clients apply the files of a namespace in the order of their keys, so files from further places are numbered. */
    private static ImportBatch batch(String namespace, List<SpringFile> files) {
        // A key such as application-service.yml would require the profile "service", even from that application.
        String baseName = SpringFile.belongsTo(namespace, SpringFile.SHARED) ? SpringFile.SHARED : namespace;
        List<String> places = new ArrayList<>();
        SortedMap<String, byte[]> values = new TreeMap<>();
        List<String> renamed = new ArrayList<>();
        for (SpringFile file : files) {
            String place = SpringFile.directoryOf(file.path()) + file.baseName();
            if (!places.contains(place)) {
                places.add(place);
            }
            int number = places.indexOf(place) + 1;
            String key = baseName + (number == 1 ? "" : String.format(Locale.ROOT, "_%03d", number)) + file.extension();
            values.put(key, file.text().getBytes(UTF_8));
            if (!key.equals(file.path())) {
                renamed.add(key + " from " + file.path());
            }
        }
        return new ImportBatch(new KeyName(namespace, ""), values, files.size(), renamed, Map.of());
    }
}
