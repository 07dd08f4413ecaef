package io.latchkey.client.internal.binding;

import io.latchkey.client.ConfigCipher;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A tree of text values, built from key names or a document's structure. Level names ignore case, dashes and
 * underscores. Built by one thread, and then safe for concurrent reads.
 */
public final class PropertyTree {
    private static final Pattern LEVELS = Pattern.compile("[./\\[\\]]+");

    private final String location;
    /** The children, by their original names. */
    final Map<String, PropertyTree> children = new LinkedHashMap<>();

    private @Nullable String text;
    private @Nullable String fault;
    private boolean secret;
    private volatile boolean read;

    /** @param location the location for error messages */
    public PropertyTree(String location) {
        this.location = location;
    }

    /** Splits a key into levels. {@code servers[0].host} has three. */
    public static List<String> levels(String key) {
        List<String> levels = new ArrayList<>(List.of(LEVELS.split(key)));
        levels.removeIf(String::isEmpty);
        return levels;
    }

    /** Normalizes a level name. */
    static String normalize(String level) {
        return level.replace("-", "").replace("_", "").toLowerCase(Locale.ROOT);
    }

    /** Returns whether the levels start with the prefix. */
    public static boolean startsWith(List<String> levels, List<String> prefix) {
        if (levels.size() < prefix.size()) {
            return false;
        }
        for (int i = 0; i < prefix.size(); i++) {
            if (!normalize(levels.get(i)).equals(normalize(prefix.get(i)))) {
                return false;
            }
        }
        return true;
    }

    /** Returns the named child, creating it if necessary. */
    public PropertyTree getOrCreate(String level, String itsPlace) {
        return children.computeIfAbsent(level, name -> new PropertyTree(itsPlace));
    }

    /** Returns the descendant at the given levels, creating it if necessary. */
    public PropertyTree getOrCreate(List<String> levels, String itsPlace) {
        PropertyTree found = this;
        for (String level : levels) {
            found = found.getOrCreate(level, itsPlace);
        }
        return found;
    }

    /** Sets the text. */
    public void set(String value) {
        text = value;
    }

    /** Omits the text from messages. */
    public void markSecret() {
        secret = true;
    }

    boolean isSecret() {
        return secret;
    }

    /** Decrypts the encrypted values in this subtree. */
    public void decrypt(ConfigCipher cipher) {
        forEachText((name, leaf) -> {
            String encrypted = leaf.text;
            if (encrypted == null || leaf.secret || !EncryptedValues.isEncrypted(encrypted)) {
                return;
            }
            leaf.secret = true;
            try {
                leaf.text = EncryptedValues.decrypt(encrypted, cipher);
            } catch (ValueConversionException e) {
                leaf.fault = e.getMessage();
            }
        });
    }

    /** Records why this node has no text. */
    public void markInvalid(String reason) {
        fault = reason;
    }

    /** Returns the location for error messages. */
    public String location() {
        return location;
    }

    /** Returns the text, or null if this node has none. Descendants may still have one. */
    public @Nullable String text() throws ValueConversionException {
        read = true;
        if (fault != null) {
            throw new ValueConversionException(location, fault);
        }
        return text;
    }

    /** Returns whether {@link #text} has been called. */
    public boolean wasRead() {
        return read;
    }

    String textOrNothing() {
        return text == null ? "" : text;
    }

    boolean isMissing() {
        return text == null && fault == null && children.isEmpty();
    }

    boolean hasChildren() {
        return !children.isEmpty();
    }

    /** Returns the children in index order. */
    Collection<PropertyTree> items() throws ValueConversionException {
        Map<Integer, PropertyTree> byNumber = new TreeMap<>();
        for (Map.Entry<String, PropertyTree> each : children.entrySet()) {
            if (!(ScalarConverter.parse(each.getKey(), Integer.class) instanceof Integer number)) {
                throw new ValueConversionException(
                        each.getValue().location, "is not a list item; list indexes must be numbers");
            }
            byNumber.put(number, each.getValue());
        }
        return byNumber.values();
    }

    /**
     * Finds a child by normalized name.
     *
     * @return null if there is none
     * @throws ValueConversionException if the name is ambiguous
     */
    public @Nullable PropertyTree find(String level) throws ValueConversionException {
        String wanted = normalize(level);
        PropertyTree found = null;
        for (Map.Entry<String, PropertyTree> each : children.entrySet()) {
            if (!normalize(each.getKey()).equals(wanted)) {
                continue;
            }
            if (found != null) {
                throw new ValueConversionException(
                        each.getValue().location,
                        "conflicts with " + found.location + ", which binds to the same property; remove one");
            }
            found = each.getValue();
        }
        return found;
    }

    /** Visits all texts with their relative paths, joined by dots. */
    public void forEachText(BiConsumer<String, PropertyTree> visitor) {
        children.forEach((name, child) -> {
            if (child.text != null || child.fault != null) {
                visitor.accept(name, child);
            }
            child.forEachText((rest, leaf) -> visitor.accept(name + "." + rest, leaf));
        });
    }
}
