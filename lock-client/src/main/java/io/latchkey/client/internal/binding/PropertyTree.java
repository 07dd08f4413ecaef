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
 * Texts at levels, as keys have them by their names, and documents by their form. In the names of levels neither the
 * case of letters nor dashes and underscores count. One thread; afterwards, when nothing is added any more, any thread.
 */
public final class PropertyTree {
    private static final Pattern LEVELS = Pattern.compile("[./\\[\\]]+");

    private final String place;
    /** By the names as they are written. */
    final Map<String, PropertyTree> below = new LinkedHashMap<>();

    private @Nullable String text;
    private @Nullable String fault;
    private boolean secret;

    /** @param place what messages call it */
    public PropertyTree(String place) {
        this.place = place;
    }

    /** The names of the levels of a key: {@code servers[0].host} has three. */
    public static List<String> levels(String key) {
        List<String> levels = new ArrayList<>(List.of(LEVELS.split(key)));
        levels.removeIf(String::isEmpty);
        return levels;
    }

    /** What counts of the name of a level. */
    static String uniform(String level) {
        return level.replace("-", "").replace("_", "").toLowerCase(Locale.ROOT);
    }

    /** Whether these levels of a key are those of the prefix, or below them. */
    public static boolean isBelow(List<String> levels, List<String> prefix) {
        if (levels.size() < prefix.size()) {
            return false;
        }
        for (int i = 0; i < prefix.size(); i++) {
            if (!uniform(levels.get(i)).equals(uniform(prefix.get(i)))) {
                return false;
            }
        }
        return true;
    }

    /** The place of that name below this one; it is made if there is none. */
    public PropertyTree at(String level, String itsPlace) {
        return below.computeIfAbsent(level, name -> new PropertyTree(itsPlace));
    }

    /** The place that many levels below this one; it is made if there is none. */
    public PropertyTree at(List<String> levels, String itsPlace) {
        PropertyTree found = this;
        for (String level : levels) {
            found = found.at(level, itsPlace);
        }
        return found;
    }

    /** Gives it a text. */
    public void set(String value) {
        text = value;
    }

    /** Keeps its text out of messages. */
    public void hide() {
        secret = true;
    }

    boolean isSecret() {
        return secret;
    }

    /** Decrypts what is encrypted here and below. */
    public void decrypt(ConfigCipher cipher) {
        eachText((name, leaf) -> {
            String encrypted = leaf.text;
            if (encrypted == null || leaf.secret || !EncryptedValues.is(encrypted)) {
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

    /** Says why it has no text. */
    public void spoil(String reason) {
        fault = reason;
    }

    /** What messages call it. */
    public String place() {
        return place;
    }

    /** Null if there is none here, but perhaps some below. */
    public @Nullable String text() throws ValueConversionException {
        if (fault != null) {
            throw new ValueConversionException(place, fault);
        }
        return text;
    }

    String textOrNothing() {
        return text == null ? "" : text;
    }

    boolean isMissing() {
        return text == null && fault == null && below.isEmpty();
    }

    boolean hasBelow() {
        return !below.isEmpty();
    }

    /** In the order of their numbers. */
    Collection<PropertyTree> items() throws ValueConversionException {
        Map<Integer, PropertyTree> byNumber = new TreeMap<>();
        for (Map.Entry<String, PropertyTree> each : below.entrySet()) {
            if (!(ScalarConverter.parse(each.getKey(), Integer.class) instanceof Integer number)) {
                throw new ValueConversionException(
                        each.getValue().place, "is not a list item; list indexes must be numbers");
            }
            byNumber.put(number, each.getValue());
        }
        return byNumber.values();
    }

    /**
     * Finds a place by a name, however that is written.
     *
     * @return null if there is none
     * @throws ValueConversionException if two have this name
     */
    public @Nullable PropertyTree find(String level) throws ValueConversionException {
        String wanted = uniform(level);
        PropertyTree found = null;
        for (Map.Entry<String, PropertyTree> each : below.entrySet()) {
            if (!uniform(each.getKey()).equals(wanted)) {
                continue;
            }
            if (found != null) {
                throw new ValueConversionException(
                        each.getValue().place,
                        "conflicts with " + found.place + ", which binds to the same property; remove one");
            }
            found = each.getValue();
        }
        return found;
    }

    /** All texts, with the names of the levels below this one, joined by dots. */
    public void eachText(BiConsumer<String, PropertyTree> visitor) {
        below.forEach((name, child) -> {
            if (child.text != null || child.fault != null) {
                visitor.accept(name, child);
            }
            child.eachText((rest, leaf) -> visitor.accept(name + "." + rest, leaf));
        });
    }
}
