package io.latchkey.compat.common;

import io.latchkey.server.common.ExpansionBudget;
import io.latchkey.server.config.format.MalformedValueException;
import io.latchkey.server.config.format.PropertyParser;
import io.latchkey.server.config.format.ValueFormat;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Profiles;

/** Parses a file-valued key into documents, with the same rules as the Spring Boot starter. */
public final class PropertyFileParser {
    /** The base name of the files that {@code -PROFILE} variants extend. */
    private static final String MAIN = "application-";

    private static final String ACTIVATE = "spring.config.activate.";
    private static final String PROFILES = "spring.profiles";

    /** Bounds the recursion of Spring's parser, because each character may open a level. */
    private static final int EXPRESSION_LENGTH_MAX = 1_000;

    private PropertyFileParser() {}

    public static boolean isFile(String key) {
        return isYaml(key) || key.endsWith(".properties");
    }

    private static boolean isYaml(String key) {
        return key.endsWith(".yaml") || key.endsWith(".yml");
    }

    public static List<PropertyDocument> read(String key, byte[] value) throws MalformedFileException {
        List<PropertyDocument> documents = new ArrayList<>();
        try {
            for (PropertyParser.Document part :
                    PropertyParser.parse(isYaml(key) ? ValueFormat.YAML : ValueFormat.PROPERTIES, value)) {
                Map<String, Object> values = new LinkedHashMap<>();
                part.properties().forEach(property -> values.put(property.name(), property.typed()));
                if (!isYaml(key)) {
                    values.remove(""); // Spring Boot skips a line without a name.
                }
                documents.add(document(key, documents.size() + 1, values));
            }
        } catch (MalformedValueException e) {
            throw new MalformedFileException(String.valueOf(e.getMessage()));
        }
        return documents;
    }

    private static PropertyDocument document(String key, int number, Map<String, Object> all)
            throws MalformedFileException {
        String folder = key.substring(0, key.lastIndexOf('/') + 1).replace('/', '.');
        Map<String, Object> properties = new LinkedHashMap<>();
        List<String> onProfiles = new ArrayList<>();
        String onPlatform = null;
        for (Map.Entry<String, Object> each : all.entrySet()) {
            ExpansionBudget.chargeEntry(folder, each.getKey());
            String name = normalize(each.getKey());
            String text = each.getValue().toString();
            if (name.startsWith(ACTIVATE + "onprofile")) {
                // Each expression receives the profile from the name of the file.
                long expressions = text.chars().filter(c -> c == ',').count();
                ExpansionBudget.charge(expressions * (ExpansionBudget.ENTRY_BYTES + key.length()));
                for (String expression : text.split(",", -1)) {
                    onProfiles.add(expression.strip());
                }
            } else if (name.equals(ACTIVATE + "oncloudplatform")) {
                onPlatform = text;
            } else if (isOldProfiles(name)) {
                throw new MalformedFileException(
                        "spring.profiles is no longer supported; use spring.config.activate.on-profile");
            } else {
                properties.put(folder + each.getKey(), each.getValue());
            }
        }
        String profile = profile(key);
        if (profile != null) {
            onProfiles.replaceAll(expression -> "(" + expression + ") & " + profile);
            if (onProfiles.isEmpty()) {
                onProfiles.add(profile);
            }
        }
        for (String expression : onProfiles) {
            checkProfiles(expression);
        }
        ExpansionBudget.chargeEntry(key, key);
        String name = key + (number == 1 ? "" : " #" + number);
        return new PropertyDocument(name, properties, profile, List.copyOf(onProfiles), onPlatform);
    }

    private static void checkProfiles(String expression) throws MalformedFileException {
        if (expression.length() > EXPRESSION_LENGTH_MAX) {
            throw new MalformedFileException(
                    "a profile expression must not exceed " + EXPRESSION_LENGTH_MAX + " characters");
        }
        try {
            Profiles.of(expression);
        } catch (IllegalArgumentException e) {
            throw new MalformedFileException(
                    "invalid profile expression '" + expression + "'; use a form such as prod & (eu | us)");
        }
    }

    /** Returns whether the property is meaningful only within a file, because it controls activation. */
    static boolean isActivationProperty(String property) {
        String name = normalize(property);
        return name.startsWith(ACTIVATE) || isOldProfiles(name);
    }

    private static boolean isOldProfiles(String name) {
        return name.equals(PROFILES) || name.startsWith(PROFILES + "[");
    }

    /** Normalizes a name, because Spring Boot treats all spellings as equal. */
    private static String normalize(String property) {
        return property.replace("-", "").replace("_", "").toLowerCase(Locale.ROOT);
    }

    /** Returns the profile in a name such as {@code application-prod.yaml}, or null. */
    private static @Nullable String profile(String key) {
        String file = key.substring(key.lastIndexOf('/') + 1, key.lastIndexOf('.'));
        return file.startsWith(MAIN) && file.length() > MAIN.length() ? file.substring(MAIN.length()) : null;
    }
}
