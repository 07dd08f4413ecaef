package io.latchkey.server.config.split;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The rules by which the Spring Boot starter and the adapters derive properties from keys. */
final class PropertyNames {
    private static final Pattern LIST_INDEX = Pattern.compile("\\[\\d+]");
    private static final Pattern ACTIVATION =
            Pattern.compile("spring\\.config\\.activate\\..*|spring\\.profiles(\\[.*)?");
    private static final Pattern PROFILE_FILE = Pattern.compile("application-(.+)\\.(?:properties|ya?ml)");

    private PropertyNames() {}

    static String ofKey(String key) {
        return key.replace('/', '.');
    }

    /** Returns whether applications read the properties in the key's value, instead of the key as one property. */
    static boolean isFile(String key) {
        return key.endsWith(".properties") || key.endsWith(".yaml") || key.endsWith(".yml");
    }

    /** Returns the profile of a file such as {@code application-prod.yaml}, or null. */
    static @Nullable String profileOf(String path) {
        Matcher file = PROFILE_FILE.matcher(path.substring(path.lastIndexOf('/') + 1));
        return file.matches() ? file.group(1) : null;
    }

    /**
     * Returns the outermost list that contains the property, or the property itself. Spring Boot reads such a unit from
     * one source only.
     */
    static String unit(String name) {
        Matcher index = LIST_INDEX.matcher(name);
        return index.find() ? name.substring(0, index.start()) : name;
    }

    /** Returns a form that is equal for all spellings that Spring Boot binds to one property. */
    static String relaxed(String name) {
        int verbatim = name.contains("[") ? name.indexOf('[') : name.length();
        return name.substring(0, verbatim).replace("-", "").replace("_", "").toLowerCase(Locale.ROOT)
                + name.substring(verbatim);
    }

    static boolean isActivation(String name) {
        return ACTIVATION.matcher(relaxed(name)).matches();
    }
}
