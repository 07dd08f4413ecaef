package io.latchkey.cli.migration;

import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyName;
import io.latchkey.server.common.NotTextException;
import io.latchkey.server.common.TextFile;
import io.latchkey.server.config.format.ValueFormat;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.representer.Representer;
import org.yaml.snakeyaml.resolver.Resolver;

/**
 * Reads and writes the export format of the Nacos console, which has one {@code GROUP/DATA-ID} file per data ID of a
 * namespace.
 */
public final class NacosExport {
    static final String METADATA = ".metadata.yml";
    /** Before Nacos 2, the metadata listed applications and no types. */
    private static final String OLD_METADATA = ".meta.yml";

    static final String DEFAULT_GROUP = "DEFAULT_GROUP/";

    private static final Pattern NACOS_FILE = Pattern.compile("(.*/)?(\\.metadata\\.yml|DEFAULT_GROUP/[^/]+)");
    private static final String NAME = "[A-Za-z0-9_.:-]{1,256}";

    private NacosExport() {}

    /** Returns whether the files can only be a Nacos export. Before Nacos 2, most exports had no metadata. */
    public static boolean isExport(Set<String> paths) {
        return paths.contains(OLD_METADATA) || paths.stream().anyMatch(NACOS_FILE.asMatchPredicate());
    }

    /** Strips the directories that enclose the groups of an export that was unpacked and zipped again. */
    public static SortedMap<String, byte[]> withoutFolder(SortedMap<String, byte[]> files) {
        String first = files.isEmpty() ? "" : files.firstKey();
        String folder = first.substring(0, first.indexOf('/') + 1);
        if (folder.isEmpty()
                || !files.keySet().stream().allMatch(path -> path.startsWith(folder))
                || files.keySet().stream().noneMatch(NacosExport::isTooDeep)) {
            return files;
        }
        SortedMap<String, byte[]> inside = new TreeMap<>();
        files.forEach((path, value) -> inside.put(path.substring(folder.length()), value));
        return withoutFolder(inside);
    }

    private static boolean isTooDeep(String path) {
        return path.indexOf('/') != path.lastIndexOf('/');
    }

    /** Reads all groups, each placed where its clients look for it, or one group as plain data IDs. */
    public static ImportBatch read(SortedMap<String, byte[]> files, KeyName to, String prefix) {
        String group = prefix.replaceAll("^/+|/+$", "") + "/";
        SortedMap<String, byte[]> values = new TreeMap<>();
        Map<String, String> formats = new TreeMap<>();
        Map<String, String> descriptions = new TreeMap<>();
        Map<String, Metadata> metadata = metadata(files.get(METADATA));
        files.forEach((path, value) -> {
            if (path.equals(METADATA) || path.equals(OLD_METADATA)) {
                return;
            }
            String place = path.startsWith(DEFAULT_GROUP) ? path.substring(DEFAULT_GROUP.length()) : path;
            if (group.length() > 1) {
                place = path.startsWith(group) ? path.substring(group.length()) : "";
            }
            if (place.isEmpty()) {
                return;
            } else if (isTooDeep(path)) {
                throw new CliException("the files of a Nacos export must be named GROUP/DATA-ID, but one is " + path
                        + "; extract the archive, and import only the directory that contains the groups, or add"
                        + " --from files to keep the paths as keys. Nothing was changed");
            }
            values.put(place, value);
            Metadata about = metadata.getOrDefault(path, new Metadata("", ""));
            if (!about.description().isBlank()) {
                descriptions.put(place, about.description());
            }
            ValueFormat format = ValueFormat.fromName(about.type());
            if (format != null && format != ValueFormat.ofKey(place) && (format != ValueFormat.TEXT || isFile(place))) {
                formats.put(to.key() + place, format.externalName());
            }
        });
        if (values.isEmpty()) {
            throw new CliException(
                    ExitCode.NOT_FOUND,
                    "nothing found under '" + prefix + "'; the export contains "
                            + String.join(", ", files.keySet().stream().limit(5).toList()));
        }
        return new ImportBatch(to, values, values.size(), remarks(values.keySet()), formats, descriptions);
    }

    /** An export contains the plaintext of values that Nacos stores encrypted. */
    private static List<String> remarks(Set<String> keys) {
        return keys.stream()
                .filter(key -> key.substring(key.lastIndexOf('/') + 1).startsWith("cipher-"))
                .findFirst()
                .map(key ->
                        List.of(key + " was encrypted in Nacos, but is plaintext in the export and after the import"))
                .orElse(List.of());
    }

    private static boolean isFile(String key) {
        return ValueFormat.ofKey(key) != ValueFormat.ANY;
    }

    private record Metadata(String type, String description) {
        /** Nacos writes a missing description as {@code null}, which the failsafe schema reads as text. */
        static Metadata of(Map<?, ?> entry) {
            return new Metadata(
                    String.valueOf(entry.get("type")),
                    entry.get("desc") instanceof String text && !text.equals("null") ? text : "");
        }
    }

    /** Returns the metadata by path. */
    private static Map<String, Metadata> metadata(byte @Nullable [] metadata) {
        Map<String, Metadata> byPath = new TreeMap<>();
        if (metadata == null) {
            return byPath;
        }
        try {
            Resolver onlyStrings = new Resolver() {
                @Override
                protected void addImplicitResolvers() {} // A data ID such as 1.10 is not a number.
            };
            DumperOptions unused = new DumperOptions();
            Object read = new Yaml(
                            new SafeConstructor(new LoaderOptions()), new Representer(unused), unused, onlyStrings)
                    .load(TextFile.decode(metadata));
            if (read instanceof Map<?, ?> map && map.get("metadata") instanceof List<?> list) {
                for (Object each : list) {
                    if (each instanceof Map<?, ?> one) {
                        byPath.put(one.get("group") + "/" + one.get("dataId"), Metadata.of(one));
                    }
                }
            }
        } catch (NotTextException | YAMLException e) {
            throw new CliException("cannot read " + METADATA + ": " + e.getMessage() + "; nothing was changed");
        }
        return byPath;
    }

    /**
     * Returns the files of an archive for the Nacos console.
     *
     * @param formats the formats of keys whose names do not imply one
     * @param output receives a message for each key that Nacos cannot store
     */
    public static SortedMap<String, byte[]> write(
            SortedMap<String, byte[]> values, Map<String, String> formats, Consumer<String> output) {
        SortedMap<String, byte[]> files = new TreeMap<>();
        StringBuilder metadata = new StringBuilder("metadata:\n");
        values.forEach((key, value) -> {
            String problem = problem(key, value);
            if (problem != null) {
                output.accept("skipped " + key + ": " + problem);
                return;
            }
            String path = key.contains("/") ? key : DEFAULT_GROUP + key;
            files.put(path, value);
            String type = formats.getOrDefault(key, ValueFormat.ofKey(key).externalName());
            String other = key.matches("(?i).*\\.html?") ? "html" : ValueFormat.TEXT.externalName();
            int slash = path.indexOf('/');
            metadata.append("- group: '")
                    .append(path, 0, slash)
                    .append("'\n  dataId: '")
                    .append(path.substring(slash + 1))
                    .append("'\n  type: ")
                    .append(type.equals(ValueFormat.ANY.externalName()) ? other : type)
                    .append('\n');
        });
        if (!files.isEmpty()) {
            files.put(METADATA, metadata.toString().getBytes(StandardCharsets.UTF_8));
        }
        return files;
    }

    private static @Nullable String problem(String key, byte[] value) {
        if (!key.matches("(" + NAME + "/)?" + NAME)) {
            return "a Nacos data ID and group may contain only letters, digits and _ - . :";
        }
        String text = new String(value, StandardCharsets.UTF_8);
        return !Arrays.equals(value, text.getBytes(StandardCharsets.UTF_8))
                ? "the value is not valid UTF-8"
                : text.isBlank() ? "Nacos does not allow empty values" : null;
    }
}
