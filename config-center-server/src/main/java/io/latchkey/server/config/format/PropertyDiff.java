package io.latchkey.server.config.format;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.common.ExpansionBudget;
import io.latchkey.server.config.format.PropertyParser.Document;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The properties that differ between two values of a key, prepared for display: secrets are masked, and long lists and
 * texts are shortened. Depends only on its arguments, so it reveals nothing that its caller does not have.
 *
 * @param overridden how many of the differences have no effect, because another key overrides the property
 * @param changes at most {@value #LISTED_MAX} of each kind, removals first, and overridden properties first in each kind
 * @param problem why the values cannot be compared, or null
 */
public record PropertyDiff(
        int removed,
        int changed,
        int added,
        @JsonField(omitEmpty = true) int overridden,
        List<Change> changes,
        @Nullable String problem) {
    static final int LISTED_MAX = 100;
    private static final int TEXT_MAX = 200;
    private static final int CONTEXT = 40;

    /** How much of a text after the first difference is masked. Masking can shorten it to what is shown. */
    private static final int MASKED_MAX = 2_000;

    private static final Pattern ACTIVATION = Pattern.compile(
            "(?i)spring\\.(?:config\\.activate\\.(on[-_]?(?:profile|cloud[-_]?platform))|profiles)(?:\\[\\d+])?");

    /** The keys that take precedence over the compared key. */
    public interface Overrides {
        Overrides NONE = name -> null;

        /** Returns the key that overrides a property, or null. */
        @Nullable
        String keyOf(String name);
    }

    /**
     * @param condition when its document applies, such as {@code profile prod}; empty if it always does
     * @param before null if the property is added
     * @param after null if the property is removed
     * @param overriddenBy the key that overrides the property, or null
     */
    public record Change(
            String name,
            String condition,
            @Nullable String before,
            @Nullable String after,
            @Nullable String overriddenBy) {
        Change(String name, String condition, @Nullable String before, @Nullable String after) {
            this(name, condition, before, after, null);
        }
    }

    private record Slot(String condition, String name) implements Comparable<Slot> {
        @Override
        public int compareTo(Slot other) {
            return name.equals(other.name) ? condition.compareTo(other.condition) : name.compareTo(other.name);
        }
    }

    public PropertyDiff {
        changes = List.copyOf(changes);
    }

    /** Compares two values, either of which may be absent. Returns null if the format has no properties. */
    public static @Nullable PropertyDiff between(
            String key, ValueFormat format, byte @Nullable [] before, byte @Nullable [] after) {
        return between(key, format, before, after, Overrides.NONE);
    }

    /** Like {@link #between(String, ValueFormat, byte[], byte[])}, and marks the differences that have no effect. */
    public static @Nullable PropertyDiff between(
            String key, ValueFormat format, byte @Nullable [] before, byte @Nullable [] after, Overrides overrides) {
        if (!PropertyParser.supports(format)) {
            return null;
        } else if (PropertyParser.isEncrypted(before) || PropertyParser.isEncrypted(after)) {
            return unknown("the value is encrypted");
        }
        CpuBudget cpu = new CpuBudget(CpuBudget.PER_REQUEST);
        cpu.start();
        try {
            return ExpansionBudget.temporary(() -> compare(format, before, after, overrides, new SecretMask(key), cpu));
        } catch (ExpansionBudget.ExceededException e) {
            return unknown(String.valueOf(e.getMessage()));
        } catch (CpuBudget.ExceededException e) {
            return unknown(
                    "the comparison exceeded the limit of " + CpuBudget.PER_REQUEST.toMillis() + " ms of CPU time");
        }
    }

    private static PropertyDiff compare(
            ValueFormat format,
            byte @Nullable [] before,
            byte @Nullable [] after,
            Overrides overrides,
            SecretMask mask,
            CpuBudget cpu) {
        String side = "new";
        try {
            Map<Slot, String> next = ExpansionBudget.temporary(() -> effective(format, after, mask, cpu));
            next.forEach((slot, value) -> ExpansionBudget.chargeEntry(slot.name(), value));
            side = "old";
            return compare(effective(format, before, mask, cpu), next, overrides, mask, cpu);
        } catch (MalformedValueException e) {
            // The parser's message may quote a secret.
            return unknown("the " + side + " value is malformed or too large at line "
                    + e.fault().line());
        }
    }

    public static PropertyDiff unknown(String problem) {
        return new PropertyDiff(0, 0, 0, 0, List.of(), problem);
    }

    /** Prepares the two texts of a key without properties for display, like those of a property. */
    public static Change ofTexts(String key, @Nullable String before, @Nullable String after) {
        return change(new Slot("", key), before, after, null, new SecretMask(key));
    }

    /** Omits a property that a later document overrides whenever its own document applies. */
    private static Map<Slot, String> effective(
            ValueFormat format, byte @Nullable [] value, SecretMask mask, CpuBudget cpu)
            throws MalformedValueException {
        List<Document> documents = value == null ? List.of() : PropertyParser.parse(format, value);
        Map<Slot, String> effective = new TreeMap<>();
        for (int i = documents.size() - 1; i >= 0; i--) {
            ExpansionBudget.charge((long) ExpansionBudget.ENTRY_BYTES
                    * documents.get(i).properties().size());
            Map<String, String> values = documents.get(i).values();
            mask.scan(values, cpu);
            String condition = condition(values);
            values.forEach((name, text) -> {
                if (!ACTIVATION.matcher(name).matches() && !effective.containsKey(new Slot("", name))) {
                    effective.putIfAbsent(new Slot(condition, name), text);
                }
            });
        }
        return effective;
    }

    private static String condition(Map<String, String> document) {
        Set<String> parts = new TreeSet<>();
        document.forEach((name, value) -> {
            Matcher activation = ACTIVATION.matcher(name);
            if (activation.matches()) {
                String kind = name.toLowerCase(Locale.ROOT).contains("platform") ? "platform" : "profile";
                parts.add((activation.group(1) == null ? "spring.profiles" : kind) + " " + value);
            }
        });
        String all = String.join(", ", parts);
        return all.length() <= TEXT_MAX ? all : excerpt(all, 0) + Integer.toHexString(all.hashCode());
    }

    private static PropertyDiff compare(
            Map<Slot, String> before, Map<Slot, String> after, Overrides overrides, SecretMask mask, CpuBudget cpu) {
        List<Slot> removed = before.keySet().stream()
                .filter(slot -> !after.containsKey(slot))
                .toList();
        List<Slot> changed = before.keySet().stream()
                .filter(slot -> after.containsKey(slot) && !Objects.equals(before.get(slot), after.get(slot)))
                .toList();
        List<Slot> added = after.keySet().stream()
                .filter(slot -> !before.containsKey(slot))
                .toList();
        Map<Slot, String> overriding = new TreeMap<>();
        Stream.of(removed, changed, added).flatMap(List::stream).forEach(slot -> {
            cpu.check();
            String key = overrides.keyOf(slot.name());
            if (key != null) {
                overriding.put(slot, key);
            }
        });
        List<Change> listed = Stream.of(removed, changed, added)
                .flatMap(slots -> slots.stream()
                        .sorted(Comparator.comparing(slot -> !overriding.containsKey(slot)))
                        .limit(LISTED_MAX))
                .map(slot -> {
                    cpu.check();
                    return change(slot, before.get(slot), after.get(slot), overriding.get(slot), mask);
                })
                .toList();
        return new PropertyDiff(removed.size(), changed.size(), added.size(), overriding.size(), listed, null);
    }

    private static Change change(
            Slot slot,
            @Nullable String before,
            @Nullable String after,
            @Nullable String overriddenBy,
            SecretMask mask) {
        int length = MASKED_MAX + (before == null || after == null ? 0 : mismatch(before, after));
        String old = before == null ? "" : mask.apply(slot.name(), before, length);
        String next = after == null ? "" : mask.apply(slot.name(), after, length);
        int difference = old.equals(next) ? 0 : mismatch(old, next);
        int from = difference > TEXT_MAX - CONTEXT ? difference - CONTEXT : 0;
        return new Change(
                excerpt(SecretMask.applyInside(slot.name(), MASKED_MAX), 0),
                slot.condition(),
                before == null ? null : excerpt(old, from),
                after == null ? null : excerpt(next, from),
                overriddenBy);
    }

    private static int mismatch(String one, String other) {
        int index = 0;
        while (index < one.length() && index < other.length() && one.charAt(index) == other.charAt(index)) {
            index++;
        }
        return index;
    }

    private static String excerpt(String text, int from) {
        int to = Math.min(text.length(), from + TEXT_MAX);
        return (from > 0 ? "..." : "")
                + text.substring(boundary(text, from), boundary(text, to))
                + (to < text.length() ? "..." : "");
    }

    private static int boundary(String text, int index) {
        return index > 0 && Character.isHighSurrogate(text.charAt(index - 1)) ? index - 1 : index;
    }

    /** Returns the number of changes that are not listed. */
    public int omitted() {
        return removed + changed + added - changes.size();
    }
}
