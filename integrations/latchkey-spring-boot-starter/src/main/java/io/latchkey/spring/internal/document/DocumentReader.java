package io.latchkey.spring.internal.document;

import io.latchkey.client.AesCipher;
import io.latchkey.client.ConfigCipher;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.env.PropertiesPropertySourceLoader;
import org.springframework.boot.env.PropertySourceLoader;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.boot.origin.Origin;
import org.springframework.boot.origin.OriginTrackedValue;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.ByteArrayResource;

/**
 * Parses a key that is a file, with Spring Boot's own loaders. The empty key stands for an import of a single file.
 *
 * @param location the import, for example {@code latchkey:orders}
 * @param configNames the base names of files that can have a {@code -PROFILE} suffix
 * @param cipher decrypts values that start with {@code {cipher}}
 */
record DocumentReader(String location, Set<String> configNames, ConfigCipher cipher) {
    private static final ConfigurationPropertyName PROFILES = ConfigurationPropertyName.of("spring.profiles");
    /** Includes preceding backslashes, because the last one may escape the character. */
    private static final Pattern NOT_ASCII = Pattern.compile("(\\\\*)([^\\x00-\\x7f])");

    /** Returns the full name of a key, for messages. */
    String nameOf(String key) {
        return key.isEmpty() ? location : location + "/" + key;
    }

    /** Returns null if the key is not a file. */
    private @Nullable PropertySourceLoader format(String key) {
        String name = nameOf(key);
        if (name.endsWith(".yaml") || name.endsWith(".yml")) {
            return new YamlPropertySourceLoader();
        }
        return name.endsWith(".properties") ? new PropertiesPropertySourceLoader() : null;
    }

    boolean isFile(String key) {
        return format(key) != null;
    }

    /**
     * Returns the documents of a file, in file order.
     *
     * @throws RuntimeException if the file is malformed
     */
    List<PropertyDocument> read(String key, String text) throws IOException {
        PropertySourceLoader format = format(key);
        if (format == null) {
            throw new IllegalArgumentException(key + " is not a file");
        }
        String name = nameOf(key);
        String source = format instanceof PropertiesPropertySourceLoader ? inAscii(text) : text;
        List<PropertyDocument> documents = new ArrayList<>();
        for (PropertySource<?> part : format.load(name, new KeyResource(name, source))) {
            if (part.getSource() instanceof Map<?, ?> values) {
                String suffix = documents.isEmpty() && !key.isEmpty() ? "" : " #" + (documents.size() + 1);
                documents.add(document(name + suffix, key, part, values));
            }
        }
        return documents;
    }

    private PropertyDocument document(String name, String key, PropertySource<?> part, Map<?, ?> values) {
        String profile = key.isEmpty() ? null : profile(key);
        ActivationCondition own = ActivationCondition.of(part);
        ActivationCondition activation = profile == null ? own : own.and(profile);
        String folder = key.substring(0, key.lastIndexOf('/') + 1).replace('/', '.');
        Map<String, Object> properties = new LinkedHashMap<>(activation.properties());
        values.forEach((each, value) -> {
            ConfigurationPropertyName property = ConfigurationPropertyName.adapt(each.toString(), '.');
            checkProfiles(property, !activation.profiles().isEmpty());
            if (!ActivationCondition.isNamed(property)) {
                properties.put(folder + each, decrypted(property, value));
            }
        });
        return new PropertyDocument(name, key, Collections.unmodifiableMap(properties), activation, profile);
    }

    private Object decrypted(ConfigurationPropertyName property, Object value) {
        Object text = value instanceof OriginTrackedValue tracked ? tracked.getValue() : value;
        if (!text.toString().startsWith(AesCipher.PREFIX)) {
            return value;
        }
        try {
            String clear = cipher.decrypt(text.toString().substring(AesCipher.PREFIX.length()));
            return OriginTrackedValue.of(clear, Origin.from(value));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(property + " cannot be decrypted: " + e.getMessage(), e);
        }
    }

    /** Returns whether a property controls the activation of its document, in current or legacy syntax. */
    static boolean belongsInFile(ConfigurationPropertyName property) {
        return ActivationCondition.isNamed(property) || isOldProfiles(property);
    }

    private static boolean isOldProfiles(ConfigurationPropertyName property) {
        return PROFILES.equals(property.isLastElementIndexed() ? property.getParent() : property);
    }

    /** Spring Boot rejects these too, but only during startup. */
    private static void checkProfiles(ConfigurationPropertyName property, boolean forProfiles) {
        if (isOldProfiles(property)) {
            throw new IllegalArgumentException(
                    "spring.profiles is no longer supported; use spring.config.activate.on-profile");
        }
        if (forProfiles && PROFILES.isAncestorOf(property)) {
            throw new IllegalArgumentException(property + " must not be set in a profile-specific document");
        }
    }

    /** Returns the profile in a name such as {@code application-prod.yaml}, or null. */
    private @Nullable String profile(String key) {
        String file = key.substring(key.lastIndexOf('/') + 1, key.lastIndexOf('.'));
        for (String name : configNames) {
            if (file.startsWith(name + "-") && file.length() > name.length() + 1) {
                return file.substring(name.length() + 1);
            }
        }
        return null;
    }

    /** Identifies the key in Spring Boot's binding errors. */
    private static final class KeyResource extends ByteArrayResource {
        private final String name;

        KeyResource(String name, String text) {
            super(text.getBytes(StandardCharsets.UTF_8));
            this.name = name;
        }

        @Override
        public String getDescription() {
            return name;
        }
    }

    /**
     * Escapes all non-ASCII characters, because Spring Boot reads {@code .properties} files as ISO 8859-1.
     */
    private static String inAscii(String text) {
        return NOT_ASCII.matcher(text).replaceAll(found -> {
            String before = found.group(1);
            StringBuilder escaped = new StringBuilder(before.substring(before.length() % 2));
            found.group(2).chars().forEach(c -> escaped.append(String.format("\\u%04x", c)));
            return Matcher.quoteReplacement(escaped.toString());
        });
    }
}
