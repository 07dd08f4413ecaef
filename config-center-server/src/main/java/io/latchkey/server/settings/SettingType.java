package io.latchkey.server.settings;

import io.latchkey.protocol.ZPath;
import io.latchkey.server.audit.AuditRetentionClass;
import io.latchkey.server.http.support.TrustedProxies;
import io.latchkey.server.membership.MemberSpec;
import io.latchkey.server.peer.PeerAddress;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The type of a setting: its syntax and parser.
 *
 * @param expected describes valid values, following the words "must be"
 * @param parser throws IllegalArgumentException for invalid text
 * @param allowsNone whether the word {@link #NONE} is also valid
 * @param range the range of an integer setting, otherwise null
 */
public record SettingType<T>(
        String expected,
        Form form,
        Function<String, T> parser,
        boolean allowsNone,
        @Nullable Range range) {
    /** Disables a setting that has a default. */
    static final String NONE = "none";

    /** The default limits, in the syntax of {@link #auditLimits}. */
    static final String AUDIT_LIMITS = AuditRetentionClass.defaultLimits().entrySet().stream()
            .map(limit -> limit.getKey().externalName() + "=" + limit.getValue())
            .collect(Collectors.joining(","));

    private static final int AUDIT_LIMIT_MAX = 1_000_000;

    SettingType(String expected, Form form, Function<String, T> parser) {
        this(expected, form, parser, false, null);
    }

    /** An inclusive range. */
    public record Range(long min, long max) {
        /**
         * Returns the nearest valid value to an integer of any length, or null if the text is in range or not an
         * integer.
         */
        @Nullable
        String nearest(String text) {
            if (!text.strip().matches("[+-]?\\d{1,100}")) {
                return null;
            }
            BigInteger number = new BigInteger(text.strip());
            BigInteger near = number.max(BigInteger.valueOf(min)).min(BigInteger.valueOf(max));
            return near.equals(number) ? null : near.toString();
        }
    }

    /** The YAML form of a value. */
    public enum Form {
        PLAIN,
        QUOTED,
        LIST,
        MAP
    }

    /** @throws IllegalArgumentException if the text is invalid */
    T parse(String text) {
        return parser.apply(text.strip());
    }

    /** Returns a type that also accepts {@link #NONE}. */
    SettingType<T> orNone() {
        return new SettingType<>(expected + ", or " + NONE, form, parser, true, range);
    }

    boolean isNone(String text) {
        return allowsNone && text.strip().equals(NONE);
    }

    static SettingType<Long> longRange(long min, long max) {
        Function<String, Long> parser = text -> {
            long value = Long.parseLong(text);
            if (value < min || value > max) {
                throw new IllegalArgumentException();
            }
            return value;
        };
        return new SettingType<>(
                "a whole number from " + min + " to " + max, Form.PLAIN, parser, false, new Range(min, max));
    }

    static SettingType<Integer> intRange(int min, int max) {
        SettingType<Long> whole = longRange(min, max);
        return new SettingType<>(
                whole.expected, Form.PLAIN, text -> Math.toIntExact(whole.parse(text)), false, whole.range);
    }

    public static SettingType<Integer> port() {
        return intRange(0, 65_535);
    }

    static SettingType<Boolean> flag() {
        return new SettingType<>("true or false", Form.PLAIN, text -> switch (text.toLowerCase(Locale.ROOT)) {
            case "true" -> true;
            case "false" -> false;
            default -> throw new IllegalArgumentException();
        });
    }

    static SettingType<String> host() {
        return new SettingType<>(
                "a host name or address, without a port",
                Form.QUOTED,
                text -> validateHost(new PeerAddress(PeerAddress.withoutBrackets(text), 1).host()));
    }

    /**
     * Rejects only obvious mistakes in a host name: quotes, a port, a URL or a second server. A hosts file or DNS
     * server may define names with any other character.
     */
    private static String validateHost(String host) {
        boolean name = host.indexOf(':') < 0;
        if (!host.matches(name ? "[^\"'`/=;\\[\\]]+" : "[0-9A-Fa-f.]*(:[0-9A-Fa-f.]*){2,}(%\\S+)?")) {
            throw new IllegalArgumentException();
        }
        return host;
    }

    static SettingType<PeerAddress> hostAndPort() {
        return new SettingType<>("a host and port, such as siem.example:6514", Form.QUOTED, PeerAddress::parse);
    }

    /** Also accepts the URL form that proxy environment variables use. */
    static SettingType<PeerAddress> httpProxy() {
        return new SettingType<>("a host and port, such as proxy.example:3128", Form.QUOTED, text -> {
            PeerAddress address = PeerAddress.parse(text.replaceAll("(?i)^http://|/$", ""));
            validateHost(address.host());
            return address;
        });
    }

    /** Host names in lower case. A leading {@code .} or {@code *.} is optional. */
    static SettingType<Set<String>> domains() {
        return new SettingType<>(
                "a list of host names, domains and IP addresses, such as corp.example or 10.0.0.7",
                Form.LIST,
                text -> parts(text.toLowerCase(Locale.ROOT)).stream()
                        .filter(part -> !part.isEmpty())
                        .map(part -> validateHost(PeerAddress.withoutBrackets(part.replaceAll("^\\*?\\.|\\.$", ""))))
                        .collect(Collectors.toUnmodifiableSet()));
    }

    /** @param charsMin the minimum length */
    static SettingType<String> text(int charsMin, int charsMax) {
        return text(
                "a string of " + charsMin + " to " + charsMax + " characters",
                Form.QUOTED,
                text -> text.length() >= charsMin && text.length() <= charsMax);
    }

    /** A name that is safe for display, logs and file systems. */
    static SettingType<String> name(int charsMax) {
        return text(
                "1 to " + charsMax + " letters, digits, dots, hyphens or underscores",
                Form.QUOTED,
                text -> text.length() <= charsMax && text.matches("[A-Za-z0-9._-]+"));
    }

    /** An ID in the format of ZooKeeper's digest ACL scheme. */
    static SettingType<String> digest() {
        return text(
                "user:digest, where the digest is 28 to 88 characters of Base64",
                Form.QUOTED,
                text -> text.matches(
                        "[^:\\s]+:(?=.{28,88}$)([A-Za-z0-9+/]{4})+([A-Za-z0-9+/]{3}=|[A-Za-z0-9+/]{2}==)?"));
    }

    static SettingType<String> oneOf(String... words) {
        return text("one of " + String.join(", ", words), Form.PLAIN, List.of(words)::contains);
    }

    private static SettingType<String> text(String expected, Form form, Predicate<String> right) {
        return new SettingType<>(expected, form, text -> {
            if (!right.test(text)) {
                throw new IllegalArgumentException();
            }
            return text;
        });
    }

    public static SettingType<Path> path() {
        return new SettingType<>("a file or directory path", Form.QUOTED, text -> {
            if (text.isEmpty()) {
                throw new IllegalArgumentException();
            }
            try {
                return Path.of(text).toAbsolutePath().normalize();
            } catch (InvalidPathException e) {
                throw new IllegalArgumentException(e);
            }
        });
    }

    static SettingType<Set<String>> words() {
        return new SettingType<>("a list of four-letter commands, or *", Form.LIST, text -> {
            Set<String> words = new LinkedHashSet<>();
            for (String word : text.isEmpty() ? new String[0] : text.split("\\s*,\\s*", -1)) {
                if (!word.matches("[a-z]{4}|\\*")) {
                    throw new IllegalArgumentException();
                }
                words.add(word);
            }
            return Set.copyOf(words);
        });
    }

    static SettingType<Set<String>> znodePaths() {
        return new SettingType<>("a list of znode paths, such as /locks/orders", Form.LIST, text -> {
            List<String> paths =
                    text.isBlank() ? List.of() : List.of(text.strip().split("\\s*,\\s*", -1));
            if (!paths.stream().allMatch(ZPath::isZnodePath)) {
                throw new IllegalArgumentException();
            }
            return Set.copyOf(paths);
        });
    }

    static SettingType<Set<String>> proxies() {
        return new SettingType<>(
                "a list of IP addresses and CIDR ranges, such as 10.0.0.5 or 10.0.0.0/8", Form.LIST, text -> {
                    Set<String> networks = text.isBlank()
                            ? Set.of()
                            : Set.copyOf(List.of(text.strip().split("\\s*,\\s*")));
                    TrustedProxies.of(networks); // Throws for an invalid address or network.
                    return networks;
                });
    }

    /** A possibly empty list of these values, each written as its name. */
    public static <E> SettingType<Set<E>> subsetOf(List<E> values, Function<E, String> name) {
        String names = values.stream().map(name).collect(Collectors.joining(", "));
        return new SettingType<>(
                "a list of " + names,
                Form.LIST,
                text -> (text.isBlank() ? List.<String>of() : parts(text))
                        .stream()
                                .map(word -> values.stream()
                                        .filter(value -> name.apply(value).equals(word))
                                        .findFirst()
                                        .orElseThrow(
                                                () -> new InvalidPartException("\"" + word + "\" is not one of them")))
                                .collect(Collectors.toUnmodifiableSet()));
    }

    /** Overrides of the audit log limits in {@link #AUDIT_LIMITS}. */
    static SettingType<Map<AuditRetentionClass, Integer>> auditLimits() {
        return new SettingType<>(
                "a list of KIND=COUNT pairs such as administration=50000, with counts up to " + AUDIT_LIMIT_MAX
                        + " and these kinds: " + AuditRetentionClass.allNames(),
                Form.MAP,
                text -> {
                    Map<AuditRetentionClass, Integer> limits = AuditRetentionClass.defaultLimits();
                    parts(text).forEach(part -> addLimit(part, limits));
                    return limits;
                });
    }

    private static void addLimit(String part, Map<AuditRetentionClass, Integer> limits) {
        String[] sides = part.split("\\s*=\\s*", 2);
        AuditRetentionClass kind = AuditRetentionClass.of(sides[0]);
        if (kind == null) {
            throw new InvalidPartException("\"" + sides[0] + "\" is not one of them");
        } else if (sides.length < 2 || !sides[1].matches("\\d{1,7}") || Integer.parseInt(sides[1]) > AUDIT_LIMIT_MAX) {
            throw new InvalidPartException("\"" + part + "\" has no valid count");
        }
        limits.put(kind, Integer.parseInt(sides[1]));
    }

    static SettingType<SortedMap<String, URI>> addresses() {
        return new SettingType<>(
                "a list of NAME=URL pairs, such as staging=https://latchkey.staging.example:8080", Form.MAP, text -> {
                    SortedMap<String, URI> addresses = new TreeMap<>();
                    parts(text).forEach(part -> addAddress(part, addresses));
                    return addresses;
                });
    }

    private static void addAddress(String part, SortedMap<String, URI> addresses) {
        String[] sides = part.split("\\s*=\\s*", 2);
        if (sides.length < 2 || !sides[0].matches("[A-Za-z0-9][A-Za-z0-9._-]{0,39}")) {
            throw new InvalidPartException(
                    "\"" + part
                            + "\" must start with a name of 1 to 40 letters, digits, dots, hyphens or underscores, followed by =");
        } else if (addresses.put(sides[0], address(sides[1])) != null) {
            throw new InvalidPartException("duplicate cluster name " + sides[0]);
        }
    }

    private static URI address(String text) {
        try {
            URI address = URI.create(text.replaceAll("/+$", ""));
            boolean web = "https".equals(address.getScheme()) || "http".equals(address.getScheme());
            if (web && address.getHost() != null && address.toString().matches("[^@?#]+")) {
                return address;
            }
        } catch (IllegalArgumentException e) {
            throw new InvalidPartException("\"" + text + "\" is not a valid URL: " + e.getMessage());
        }
        throw new InvalidPartException("\"" + text
                + "\" must be an http:// or https:// URL with a host and without user info, query or fragment");
    }

    /** A server list such as {@code 1=host:port, 2=host:port observer}. */
    static SettingType<SortedMap<Integer, MemberSpec>> servers() {
        return new SettingType<>(
                "a comma-separated list of servers with unique IDs from 1 to 254, each with " + MemberSpec.FORM
                        + "; for example 1=host1:2888,2=host2:2888",
                Form.MAP,
                SettingType::parseServers);
    }

    private static SortedMap<Integer, MemberSpec> parseServers(String text) {
        SortedMap<Integer, MemberSpec> servers = new TreeMap<>();
        for (String entry : text.split("\\s*,\\s*", -1)) {
            int equals = entry.indexOf('=');
            int id = serverId(entry, equals);
            MemberSpec server = server(id, entry.substring(equals + 1));
            MemberSpec other = servers.put(id, server);
            // Identical duplicates are harmless, so a server can append itself to a list unconditionally.
            if (other != null && !other.equals(server)) {
                throw new InvalidPartException("duplicate server ID " + id);
            }
        }
        if (servers.values().stream().allMatch(MemberSpec::observer)) {
            throw new InvalidPartException("all servers are observers; at least one must be a voter");
        }
        return servers;
    }

    private static int serverId(String entry, int equals) {
        try {
            int id = Integer.parseInt(entry.substring(0, Math.max(0, equals)).strip());
            if (id < 1 || id > 254) {
                throw new InvalidPartException("ID " + id + " is not between 1 and 254");
            }
            return id;
        } catch (NumberFormatException e) {
            throw new InvalidPartException("\"" + entry.strip() + "\" must start with a server ID and =");
        }
    }

    private static MemberSpec server(int id, String text) {
        try {
            MemberSpec server = MemberSpec.parse(text);
            validateHost(server.peers().host());
            if (!server.address().clientHost().isEmpty()) {
                validateHost(server.address().clientHost());
            }
            return server;
        } catch (IllegalArgumentException e) {
            throw new InvalidPartException("server " + id + " has the invalid address \"" + text.strip() + "\"");
        }
    }

    /** Splits a LIST or MAP value. */
    static List<String> parts(String text) {
        return Arrays.asList(text.strip().split("\\s*,\\s*", -1));
    }
}
