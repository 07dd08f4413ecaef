package io.latchkey.zab.tree;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates and validates ACLs with the schemes {@code world}, {@code auth}, {@code digest}, {@code x509}, {@code sasl}
 * and {@code ip}.
 */
public final class AccessRules {
    private static final String WORLD = "world";
    private static final String AUTH = "auth";
    private static final String DIGEST = "digest";
    private static final String IP = "ip";
    private static final String X509 = "x509";
    private static final String SASL = "sasl";

    private AccessRules() {}

    /**
     * Returns whether {@code caller} has any of {@code perms} (bits of {@link Acl}).
     *
     * @param acl the ACL of the node being accessed
     */
    @SuppressWarnings("ReferenceEquality")
    public static boolean allows(List<Acl> acl, int perms, Caller caller) {
        if (caller.trusted() || acl == Acl.OPEN) {
            return true;
        }
        for (Acl entry : acl) {
            if ((entry.perms() & perms) != 0 && grantsTo(entry.id(), caller)) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether the ACL lets a client without credentials read, from any address. */
    public static boolean isWorldReadable(List<Acl> acl) {
        return allows(acl, Acl.READ, Caller.UNKNOWN);
    }

    private static boolean grantsTo(Id granted, Caller caller) {
        if (granted.equals(Id.ANYONE)) {
            return true;
        }
        for (Id id : caller.ids()) {
            if (id.scheme().equals(granted.scheme()) && matches(id, granted)) {
                return true;
            }
        }
        return false;
    }

    private static boolean matches(Id id, Id granted) {
        if (id.scheme().equals(IP)) {
            IpRange range = IpRange.parse(granted.id());
            return range != null && range.contains(id.id());
        }
        return id.id().equals(granted.id());
    }

    /**
     * Returns the list to store, with {@code auth} replaced by the caller's authenticated ids and duplicates removed.
     *
     * @return null if the list is empty or has an entry that can never grant access
     */
    static @Nullable List<Acl> resolve(List<Acl> acl, Caller caller) {
        if (acl.equals(Acl.OPEN)) {
            return Acl.OPEN;
        }
        Set<Acl> resolved = new LinkedHashSet<>();
        for (Acl entry : acl) {
            if (entry.id().scheme().equals(AUTH)) {
                List<Acl> own = expandAuth(entry.perms(), caller);
                if (own.isEmpty()) {
                    return null;
                }
                resolved.addAll(own);
            } else if (isValid(entry.id()) || (TimeToLive.isTimeToLive(entry) && !resolved.isEmpty())) {
                resolved.add(entry);
            } else {
                return null;
            }
        }
        return resolved.isEmpty() ? null : List.copyOf(resolved);
    }

    /** Expands {@code auth} to the caller's ids. An IP address is not an identity, so it is excluded. */
    private static List<Acl> expandAuth(int perms, Caller caller) {
        List<Acl> own = new ArrayList<>();
        for (Id id : caller.ids()) {
            if (List.of(DIGEST, X509, SASL).contains(id.scheme())) {
                own.add(new Acl(perms, id));
            }
        }
        return own;
    }

    private static boolean isValid(Id id) {
        return switch (id.scheme()) {
            case WORLD -> id.equals(Id.ANYONE);
            case DIGEST -> isUserAndHash(id.id());
            case X509, SASL -> !id.id().isBlank();
            case IP -> IpRange.parse(id.id()) != null;
            default -> false;
        };
    }

    private static boolean isUserAndHash(String id) {
        int colon = id.indexOf(':');
        return colon >= 0 && colon < id.length() - 1 && id.indexOf(':', colon + 1) < 0;
    }

    /**
     * A CIDR range such as {@code 10.0.0.0/8} or {@code fe80::/10}, or a single address. Never performs a DNS lookup.
     */
    static final class IpRange {
        private final byte[] address;
        private final int bits;

        private IpRange(byte[] address, int bits) {
            this.address = address;
            this.bits = bits;
        }

        /** Parses {@code address} or {@code address/bits}, or returns null if the text is invalid. */
        static @Nullable IpRange parse(String text) {
            int slash = text.indexOf('/');
            byte[] address = address(slash < 0 ? text : text.substring(0, slash));
            if (address == null) {
                return null;
            }
            int bits = slash < 0 ? address.length * 8 : parseNumber(text.substring(slash + 1), 10, address.length * 8);
            return bits < 0 ? null : new IpRange(address, bits);
        }

        boolean contains(String other) {
            byte[] b = address(other);
            if (b == null || b.length != address.length) {
                return false;
            }
            int whole = bits / 8;
            if (!Arrays.equals(b, 0, whole, address, 0, whole)) {
                return false;
            }
            int rest = bits % 8;
            return rest == 0 || ((b[whole] ^ address[whole]) & 0xff) >>> (8 - rest) == 0;
        }

        private static byte @Nullable [] address(String text) {
            int zone = text.indexOf('%');
            String plain = zone < 0 ? text : text.substring(0, zone);
            return plain.indexOf(':') < 0 ? four(plain) : sixteen(plain);
        }

        private static byte @Nullable [] four(String text) {
            String[] parts = text.split("\\.", -1);
            if (parts.length != 4) {
                return null;
            }
            byte[] bytes = new byte[4];
            for (int i = 0; i < 4; i++) {
                int value = parseNumber(parts[i], 10, 255);
                if (value < 0) {
                    return null;
                }
                bytes[i] = (byte) value;
            }
            return bytes;
        }

        private static byte @Nullable [] sixteen(String text) {
            int gap = text.indexOf("::");
            if (gap < 0) {
                byte[] all = parseGroups(text);
                return all == null || all.length != 16 ? null : all;
            }
            byte[] head = parseGroups(text.substring(0, gap));
            byte[] tail = parseGroups(text.substring(gap + 2));
            if (head == null || tail == null || head.length + tail.length > 14) {
                return null;
            }
            byte[] all = Arrays.copyOf(head, 16);
            System.arraycopy(tail, 0, all, 16 - tail.length, tail.length);
            return all;
        }

        /** Parses groups of four hexadecimal digits, of which the last two may be written as an IPv4 address. */
        private static byte @Nullable [] parseGroups(String text) {
            if (text.isEmpty()) {
                return new byte[0];
            }
            String[] parts = text.split(":", -1);
            if (parts.length > 8) {
                return null;
            }
            byte[] bytes = new byte[parts.length * 2 + 2];
            int at = 0;
            for (int i = 0; i < parts.length; i++) {
                boolean dotted = i == parts.length - 1 && parts[i].indexOf('.') >= 0;
                byte[] part = dotted ? four(parts[i]) : group(parts[i]);
                if (part == null) {
                    return null;
                }
                System.arraycopy(part, 0, bytes, at, part.length);
                at += part.length;
            }
            return Arrays.copyOf(bytes, at);
        }

        private static byte @Nullable [] group(String text) {
            int value = text.length() > 4 ? -1 : parseNumber(text, 16, 0xffff);
            return value < 0 ? null : new byte[] {(byte) (value >> 8), (byte) value};
        }

        /** Parses a number from 0 to {@code max}, or returns -1 if the text is invalid. */
        private static int parseNumber(String text, int radix, int max) {
            if (text.isEmpty() || text.length() > 5) {
                return -1;
            }
            int value = 0;
            for (int i = 0; i < text.length(); i++) {
                int digit = text.charAt(i) < 128 ? Character.digit(text.charAt(i), radix) : -1;
                if (digit < 0) {
                    return -1;
                }
                value = value * radix + digit;
            }
            return value <= max ? value : -1;
        }
    }
}
