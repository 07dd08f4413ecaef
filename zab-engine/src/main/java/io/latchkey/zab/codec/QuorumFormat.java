package io.latchkey.zab.codec;

import io.latchkey.zab.core.Member;
import io.latchkey.zab.core.QuorumConfig;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * The text format of a configuration, with one line per server:
 *
 * <pre>
 * members 1
 * server 3 voter weight 1 disk 0 at 10.0.0.3:2888
 * server 4 observer weight 0 disk 0 at
 * outgoing 3 voter weight 1 disk 77 at 10.0.0.3:2888
 * </pre>
 *
 * <p>The first line holds the format version. {@code outgoing} lines are present only during a membership change.
 */
public final class QuorumFormat {
    private static final String HEADER = "members 1";
    private static final String MEMBER = "server";
    private static final String OUTGOING = "outgoing";
    private static final int WORDS = 9;

    private QuorumFormat() {}

    public static byte[] encode(QuorumConfig config) {
        StringBuilder text = new StringBuilder(HEADER).append('\n');
        config.members().forEach(m -> append(text, MEMBER, m));
        config.outgoing().forEach(m -> append(text, OUTGOING, m));
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }

    private static void append(StringBuilder text, String what, Member m) {
        text.append(what)
                .append(' ')
                .append(m.id())
                .append(m.isVoter() ? " voter weight " : " observer weight ")
                .append(m.weight())
                .append(" disk ")
                .append(m.disk())
                .append(" at ")
                .append(m.address())
                .append('\n');
    }

    /** @throws FormatException if the bytes are malformed or have an unsupported version */
    public static QuorumConfig decode(byte[] bytes) {
        String[] lines = new String(bytes, StandardCharsets.UTF_8).split("\n", -1);
        if (!lines[0].equals(HEADER)) {
            throw new FormatException(
                    "a configuration must start with \"" + HEADER + "\", but starts with \"" + lines[0] + '"');
        }
        if (!lines[lines.length - 1].isEmpty()) {
            throw new FormatException("the configuration is truncated in the line \"" + lines[lines.length - 1] + '"');
        }
        List<Member> members = new ArrayList<>();
        List<Member> outgoing = new ArrayList<>();
        for (int i = 1; i < lines.length - 1; i++) {
            String[] words = lines[i].split(" ", WORDS);
            if (words.length != WORDS || !(words[0].equals(MEMBER) || words[0].equals(OUTGOING))) {
                throw new FormatException("invalid server line \"" + lines[i] + '"');
            }
            (words[0].equals(MEMBER) ? members : outgoing).add(member(words));
        }
        try {
            return outgoing.isEmpty() ? QuorumConfig.of(members) : QuorumConfig.joint(members, outgoing);
        } catch (IllegalArgumentException e) {
            throw new FormatException("invalid configuration: " + e.getMessage());
        }
    }

    private static Member member(String[] words) {
        try {
            Member.MemberType kind = switch (words[2]) {
                case "voter" -> Member.MemberType.VOTER;
                case "observer" -> Member.MemberType.OBSERVER;
                default -> throw new FormatException("unknown member kind " + words[2]);
            };
            return new Member(
                    Integer.parseInt(words[1]), kind, Integer.parseInt(words[4]), Long.parseLong(words[6]), words[8]);
        } catch (IllegalArgumentException e) {
            throw new FormatException("invalid member \"" + String.join(" ", words) + "\": " + e.getMessage());
        }
    }
}
