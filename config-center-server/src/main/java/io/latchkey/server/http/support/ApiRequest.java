package io.latchkey.server.http.support;

import io.latchkey.protocol.EntryName;
import io.latchkey.protocol.ZPath;
import io.latchkey.server.common.MemoryBudget;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigWrite.Condition;
import io.latchkey.server.config.SyntaxValidator;
import io.latchkey.server.lock.LeaseCredentials;
import io.latchkey.server.lock.LockInspector;
import io.latchkey.server.peer.EnsembleConfig;
import io.latchkey.server.security.authz.AccessPolicy.Decision;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.Identity;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.zab.tree.Submission.Note;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A request to the API, taken apart. Its address, parameters and body are checked here, and errors say clearly what is
 * wrong.
 */
public final class ApiRequest {
    /** Query parameters for clients that can't put a name with slashes into the path. */
    public static final String KEY = "key";

    public static final String LOCK = "lock";
    public static final String ELECTION = "election";
    public static final String AUTHOR = "Latchkey-Author";
    static final String COMMENT = "Latchkey-Comment";

    private static final int AUTHOR_MAX = 200;
    private static final int COMMENT_MAX = 2_000;

    /** A parsed JSON value takes up to about 100 bytes however short its text is. */
    private static final long JSON_VALUES_MAX = MemoryBudget.ofProcess().http() / 64;

    private static final Pattern TEXT_ALONE = Pattern.compile("(?i)\\s*text/plain\\s*(;[^,]*)?");

    private final RoutingContext context;
    private final Endpoint endpoint;
    private final Address address;

    /** @throws ProblemException if its address or a parameter is malformed */
    public ApiRequest(RoutingContext context, Endpoint endpoint) {
        this.context = context;
        this.endpoint = endpoint;
        this.address = new Address(context, endpoint);
        for (Map.Entry<String, String> parameter : context.queryParams()) {
            if (!endpoint.open() && !endpoint.query().contains(parameter.getKey())) {
                String known = endpoint.query().isEmpty()
                        ? "this endpoint has no query parameters"
                        : "supported parameters are "
                                + String.join(
                                        ", ", endpoint.query().stream().sorted().toList());
                throw ProblemException.badRequest("unknown query parameter '" + parameter.getKey() + "': " + known);
            }
        }
    }

    public RoutingContext context() {
        return context;
    }

    /** Who has sent it. */
    public AuthenticatedCaller visitor() {
        return AuthorizationHandler.visitor(context);
    }

    /** @throws ProblemException if the sender may not do that */
    public void require(Action verb, Resource target) {
        Decision decision = visitor().decide(verb, target);
        if (!decision.allowed()) {
            throw ProblemException.notAllowed(decision.because());
        }
    }

    /** What stands in the address for {@code {name}}. */
    public String part(String name) {
        return address.part(name);
    }

    /** The namespace that the address names. */
    public String namespace() {
        String namespace = address.part("namespace");
        String problem = ConfigKey.namespaceProblem(namespace);
        if (problem != null) {
            throw ProblemException.badName("invalid namespace name '" + namespace + "': " + problem);
        }
        return namespace;
    }

    /** The key that the address names, or its query. */
    public ConfigKey key() {
        ConfigKey key = new ConfigKey(namespace(), address.name(KEY));
        String problem = key.problem();
        if (problem != null) {
            throw ProblemException.badName("invalid key '" + key.key() + "': " + problem);
        }
        return key;
    }

    /** The lock or election that the address names, or its query. */
    public String queue(String parameter) {
        String name = address.name(parameter);
        String problem = LockName.problem(name);
        if (problem != null) {
            throw ProblemException.badName("invalid lock or election name '" + name + "': " + problem);
        }
        return name;
    }

    /** The lease that the address names. */
    public LeaseCredentials lease() {
        return lease(address.part("lease"));
    }

    public static LeaseCredentials lease(String text) {
        LeaseCredentials lease = LeaseCredentials.decode(text);
        if (lease == null) {
            // not repeated, since it may be a secret with a typing error
            throw ProblemException.badRequest(
                    "invalid lease ID: use the \"lease\" field of the response to POST /api/v1/leases");
        }
        return lease;
    }

    /** The command that the address names. */
    public String command() {
        return address.part("command");
    }

    /** The server that the address names. */
    public int serverId() {
        return number("the server ID", address.part("serverId"), 1, EnsembleConfig.SERVERS_MAX);
    }

    /** @param what stands in the address for {@code {name}}, as a number */
    public int number(String name, String what) {
        return number(what, address.part(name), 0, Integer.MAX_VALUE);
    }

    /** A query parameter; null if it is missing. */
    @Nullable
    public String query(String name) {
        List<String> values = context.queryParam(name);
        return values.isEmpty() ? null : values.get(0);
    }

    /** Whether a query parameter is true; false if it is missing. */
    public boolean isTrue(String name) {
        String said = Objects.requireNonNullElse(query(name), "false");
        if (!said.equals("true") && !said.equals("false")) {
            throw ProblemException.badRequest(
                    "query parameter " + name + " must be true or false, but is '" + said + "'");
        }
        return said.equals("true");
    }

    /** A number from the query. */
    public int query(String name, int otherwise, int min, int max) {
        String text = query(name);
        return text == null ? otherwise : number("query parameter " + name, text, min, max);
    }

    /** @param is what the number in the query means */
    public long query(String name, long otherwise, String is) {
        String text = query(name);
        try {
            return text == null ? otherwise : Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw ProblemException.badRequest("query parameter " + name + " must be " + is + ", but is '" + text + "'");
        }
    }

    private static int number(String what, String text, int min, int max) {
        try {
            int number = Integer.parseInt(text);
            if (number >= min && number <= max) {
                return number;
            }
        } catch (NumberFormatException e) {
            // no number: the exception below tells it, as for a number out of range
        }
        throw ProblemException.badRequest(
                what + " must be a number from " + min + " to " + max + ", but is '" + text + "'");
    }

    /**
     * Whether the client wants the value alone, not within JSON: by {@code ?raw}, or because it accepts nothing else.
     *
     * @param name of the query parameter
     */
    public boolean wantsValueAlone(String name) {
        String asked = query(name);
        if (asked != null && !asked.isEmpty() && !asked.equals("true")) {
            throw ProblemException.badRequest(
                    "query parameter " + name + " must not have a value; remove '" + asked + "'");
        }
        return asked != null
                || TEXT_ALONE
                        .matcher(Objects.requireNonNullElse(header("Accept"), ""))
                        .matches();
    }

    /** The condition of a change, from the headers. */
    public Condition condition() {
        String match = list("If-Match");
        String noneMatch = list("If-None-Match");
        if (match != null && noneMatch != null) {
            throw ProblemException.badRequest("If-Match and If-None-Match are mutually exclusive");
        }
        if (noneMatch != null) {
            if (!noneMatch.trim().equals("*")) {
                throw ProblemException.badRequest(
                        "If-None-Match must be * on a write, which creates the key only if it does not exist");
            }
            return Condition.ABSENT;
        }
        if (match == null) {
            return Condition.NONE;
        }
        return match.trim().equals("*") ? Condition.PRESENT : Condition.anyOf(EntityTag.versions(match));
    }

    @Nullable
    public String header(String name) {
        return context.request().getHeader(name);
    }

    /** A header with a list, whose elements may come in several lines. */
    @Nullable
    public String list(String name) {
        List<String> lines = context.request().headers().getAll(name);
        return lines.isEmpty() ? null : String.join(",", lines);
    }

    /**
     * The author and the comment of a change, from the headers. The author includes the proved name, if there is one.
     */
    public Note note(int restores) {
        return signed(note(words(AUTHOR), words(COMMENT), restores));
    }

    public Note signed(Note note) {
        AuthenticatedCaller visitor = visitor();
        if (!visitor.isSignedIn()) {
            return note;
        }
        String proved = visitor.who().toString();
        boolean named =
                visitor.who().kind() == Identity.Kind.TOKEN && !note.author().isBlank();
        return new Note(named ? note.author() + " (" + proved + ")" : proved, note.comment(), note.restores());
    }

    public static Note note(String author, String comment, int restores) {
        if (author.length() > AUTHOR_MAX) {
            throw ProblemException.badRequest("the author must not exceed " + AUTHOR_MAX + " characters");
        }
        if (comment.length() > COMMENT_MAX) {
            throw ProblemException.badRequest("the comment must not exceed " + COMMENT_MAX + " characters");
        }
        return new Note(author, comment, restores);
    }

    private String words(String header) {
        String encoded = context.request().getHeader(header);
        String words = encoded == null ? "" : decoded(encoded);
        if (words == null) {
            throw ProblemException.badRequest("header " + header + " must be percent-encoded UTF-8");
        }
        return words;
    }

    /**
     * Percent-encoded UTF-8. Null if an escape is incomplete, the bytes are no UTF-8, or there is a character that is
     * not ASCII.
     */
    private static @Nullable String decoded(String encoded) {
        if (encoded.chars().anyMatch(c -> c >= 0x80)) {
            return null;
        }
        try {
            // first a character for each byte, since Java would replace what is no UTF-8
            String bytes = URLDecoder.decode(encoded.replace("+", "%2B"), StandardCharsets.ISO_8859_1);
            return SyntaxValidator.utf8(bytes.getBytes(StandardCharsets.ISO_8859_1));
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    byte[] bytes() {
        Buffer body = context.body().buffer();
        return body == null ? new byte[0] : body.getBytes();
    }

    /** The body, which is the value. */
    public byte[] value() {
        byte[] value = bytes();
        String type = header("Content-Type");
        if (type != null && type.toLowerCase(Locale.ROOT).startsWith("text/") && SyntaxValidator.utf8(value) == null) {
            throw ProblemException.badRequest(
                    "the body is not valid UTF-8; send binary values with Content-Type: application/octet-stream");
        }
        return value;
    }

    /** The body as a JSON object. */
    public JsonObject json() {
        byte[] body = bytes();
        if (jsonValues(body) > JSON_VALUES_MAX) {
            throw ProblemException.tooLarge("the body must not contain more than " + JSON_VALUES_MAX
                    + " JSON values; split it into several requests");
        }
        try {
            return new JsonObject(Buffer.buffer(body));
        } catch (DecodeException e) {
            throw ProblemException.badRequest("the body must be a JSON object");
        }
    }

    /** Counts the separators outside strings, without building the values. */
    private static int jsonValues(byte[] json) {
        int values = 0;
        boolean inString = false;
        boolean escaped = false;
        for (byte b : json) {
            inString ^= b == '"' && !escaped;
            escaped = inString && b == '\\' && !escaped;
            values += !inString && (b == ',' || b == '[' || b == '{') ? 1 : 0;
        }
        return values;
    }

    /** The body as a JSON object with these fields at most. */
    public JsonObject json(Set<String> known) {
        JsonObject body = json();
        BodyFields.checkFields(body, known);
        return body;
    }

    /** Sends the reply when it is there, or the problem that came instead. */
    public void answer(Future<ApiResponse> reply) {
        reply.onComplete(this::answer, this::fail);
    }

    public void answer(ApiResponse reply) {
        HttpServerResponse response = context.response();
        if (response.ended() || response.closed()) {
            return;
        }
        response.setStatusCode(reply.status());
        reply.headers().forEach(response::putHeader);
        Buffer body = reply.body();
        if (body == null) {
            response.end();
        } else {
            if (!response.headers().contains("Content-Type")) {
                response.putHeader("Content-Type", RequestBodyType.JSON_TYPE);
            }
            Responses.end(context, body, endpoint.writes() || endpoint.essential());
        }
    }

    void fail(Throwable failure) {
        RequestTrace.of(context).during(() -> Responses.fail(context, ProblemException.of(failure, endpoint.writes())));
    }

    /** What the name of a lock or an election may be. */
    private static final class LockName {
        private static final int NAME_CHARACTERS_MAX = 512;
        /** How many levels a name may have: as many as one request can make. */
        private static final int LEVELS_MAX = 32;

        private LockName() {}

        /** Why this can't be the name of a lock; null if it can. */
        static @Nullable String problem(String name) {
            if (name.length() > NAME_CHARACTERS_MAX) {
                return "must not exceed " + NAME_CHARACTERS_MAX + " characters";
            }
            String[] levels = name.split("/", -1);
            if (levels.length > LEVELS_MAX) {
                return "must not have more than " + LEVELS_MAX + " path segments";
            }
            for (String level : levels) {
                if (EntryName.parse(level) != null) {
                    return "'" + level + "' is reserved because it matches the name of a queue entry";
                }
            }
            return ZPath.problem(LockInspector.ELECTIONS + name); // the longest path
        }
    }

    /** The address of a request, taken apart by the template of its {@link Endpoint}. */
    private static final class Address {
        private static final Set<String> NO_LEVELS = Set.of("", ".", "..");

        private final RoutingContext context;
        private final List<String> template;
        private final List<String> parts;

        /** @throws ProblemException if it is malformed */
        Address(RoutingContext context, Endpoint endpoint) {
            this.context = context;
            this.template = split(endpoint.template());
            this.parts =
                    split(context.request().path()).stream().map(Address::level).toList();
        }

        private static List<String> split(String path) {
            return List.of(path.substring(1).split("/", -1));
        }

        private static String level(String part) {
            String decoded = ApiRequest.decoded(part);
            if (decoded == null) {
                throw ProblemException.badRequest("'" + part + "' in the URL must be percent-encoded UTF-8");
            }
            if (Arrays.stream(decoded.split("/", -1)).anyMatch(NO_LEVELS::contains)) {
                throw ProblemException.badName((decoded.indexOf('/') < 0 ? "the URL path" : "'" + decoded + "'")
                        + " must not contain //, /./ or /../, and must not end with a slash");
            }
            return decoded;
        }

        /** What stands for {@code {name}}. */
        String part(String name) {
            return parts.get(position(name));
        }

        /**
         * The name of a key or lock: the rest of the address from {@code {of}} on, with its slashes. If the template
         * has no such part, it is a query parameter.
         */
        String name(String of) {
            int position = position(of);
            if (position >= 0) {
                return String.join("/", parts.subList(position, parts.size()));
            }
            List<String> names = context.queryParam(of);
            if (names.size() != 1) {
                throw ProblemException.badRequest(
                        "exactly one " + of + " query parameter is required, for example ?" + of + "=a/b");
            }
            return names.get(0);
        }

        private int position(String name) {
            return template.indexOf("{" + name + "}");
        }
    }
}
