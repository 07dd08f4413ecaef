package io.latchkey.protocol;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One listing of an election that Curator's {@code LeaderLatch} may share.
 *
 * <p>Curator names its entries {@code _c_UUID-latch-SEQUENCE} and sorts all children by the text after {@code latch-}.
 * The servers and all other candidates recognize only names that end in {@code lock-SEQUENCE}. A candidate's entry
 * therefore has both marks, as in {@code _c_UUID-latch-0000000007-candidate-lock-0000000009}. The first number is its
 * <em>rank</em>: the highest Curator sequence number or rank that precedes it, so that Curator sorts the entry after
 * all earlier entries and before all later ones.
 */
public final class CuratorLatches {
    /** The rank of an entry that no Curator entry precedes. */
    public static final String FIRST_RANK = "0000000000";

    private static final String MARK = "latch-";
    private static final Pattern LATCH = Pattern.compile(MARK + "(\\d{10}|-\\d{9,10})$");
    private static final Pattern RANK = Pattern.compile(MARK + "(\\d{10})");

    private record Candidate(String name, int sequence, boolean curator) {}

    /** In creation order. */
    private final List<Candidate> candidates = new ArrayList<>();

    /** @param children the names of the election's children, in any order */
    public CuratorLatches(Collection<String> children) {
        for (String child : children) {
            EntryName entry = EntryName.parse(child);
            if (entry != null) {
                candidates.add(new Candidate(child, entry.sequence(), false));
            } else if (isLatch(child)) {
                String number = child.substring(child.lastIndexOf(MARK) + MARK.length());
                candidates.add(new Candidate(child, (int) Long.parseLong(number), true));
            }
        }
        if (!candidates.isEmpty()) {
            int pivot = candidates.get(0).sequence(); // The order survives an overflow of the counter.
            candidates.sort(Comparator.comparingInt(candidate -> candidate.sequence() - pivot));
        }
    }

    /** Returns whether a child of an election is the entry of a Curator latch. */
    public static boolean isLatch(String child) {
        return child.contains(MARK) && LATCH.matcher(child).find();
    }

    /** Returns whether a name or path is that of a candidate with the first rank. */
    public static boolean hasFirstRank(String entry) {
        return entry.contains(MARK + FIRST_RANK + "-" + EntryName.CANDIDATE);
    }

    /** Returns an entry's name prefix, which ends with its kind, as that of a candidate with the first rank. */
    public static String withFirstRank(String prefix) {
        EntryKind kind = Objects.requireNonNull(EntryKind.endingAt(prefix, prefix.length()));
        return prefix.substring(0, prefix.length() - kind.mark().length())
                + mark(FIRST_RANK)
                + EntryName.CANDIDATE
                + kind.mark();
    }

    /** Returns the part of an entry's name that carries the rank. */
    public static String mark(String rank) {
        return MARK + rank + "-";
    }

    /** Returns the entries of all candidates. The first one leads. */
    public List<String> names() {
        return candidates.stream().map(Candidate::name).toList();
    }

    /** @param entry an entry in this listing, or null for an entry that is about to be created */
    public String rankFor(@Nullable String entry) {
        String rank = FIRST_RANK;
        for (Candidate earlier : before(entry)) {
            Matcher number = RANK.matcher(earlier.name());
            if (number.find() && number.group(1).compareTo(rank) > 0) {
                rank = number.group(1);
            }
        }
        return rank;
    }

    /** Returns the nearest Curator entry that precedes the given entry, or null. */
    public @Nullable String latchBefore(String entry) {
        return before(entry).stream()
                .filter(Candidate::curator)
                .map(Candidate::name)
                .reduce((earlier, later) -> later)
                .orElse(null);
    }

    private List<Candidate> before(@Nullable String entry) {
        return candidates.stream()
                .takeWhile(candidate -> !candidate.name().equals(entry))
                .toList();
    }
}
