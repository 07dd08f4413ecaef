package io.latchkey.server.http.support;

import io.latchkey.protocol.EntryName;
import io.latchkey.protocol.StrictText;
import io.latchkey.protocol.ZPath;
import io.latchkey.server.api.MessageReader;
import io.latchkey.server.common.Cursor;
import io.latchkey.server.common.ExpansionBudget;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.write.WriteCondition;
import io.latchkey.server.lock.LeaseCredentials;
import io.latchkey.server.lock.LockInspector;
import io.latchkey.server.peer.EnsembleConfig;
import io.latchkey.server.security.authz.AccessDecision;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.Authentication;
import io.latchkey.server.security.authz.Identity;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Submission.Note;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A parsed API request. Validates the path, parameters and body, and reports precise errors. */
public final class ApiRequest {
    /** Query parameters for clients that cannot put a name with slashes in the path. */
    public static final String KEY = "key";

    public static final String LOCK = "lock";
    public static final String ELECTION = "election";
    public static final String AUTHOR = "Latchkey-Author";
    static final String COMMENT = "Latchkey-Comment";

    private static final int AUTHOR_MAX = 200;
    private static final int COMMENT_MAX = 2_000;
    private static final int SMALL_BODY_BYTES_MAX = 4_096;

    private static final Pattern RAW_TEXT = Pattern.compile("(?i)\\s*text/plain\\s*(;[^,]*)?");

    private final RoutingContext context;
    private final Endpoint endpoint;
    private final RequestPath address;

    /** @throws ProblemException if its address or a parameter is malformed */
    public ApiRequest(RoutingContext context, Endpoint endpoint) {
        this.context = context;
        this.endpoint = endpoint;
        this.address = new RequestPath(context, endpoint);
        for (Map.Entry<String, String> parameter : context.queryParams()) {
            if (!endpoint.lenientQuery() && !endpoint.query().contains(parameter.getKey())) {
                String known = endpoint.query().isEmpty()
                        ? "this endpoint has no query parameters"
                        : "supported parameters are "
                                + String.join(
                                        ", ", endpoint.query().stream().sorted().toList());
                throw ProblemException.badRequest("unknown query parameter '" + parameter.getKey() + "': " + known);
            }
        }
    }

    /**
     * Binds the request to a credential that the operation has verified itself, and returns the resulting caller.
     *
     * @throws ProblemException if the credential has been revoked
     */
    public AuthenticatedCaller authenticatedAs(Authentication credential, AccessPolicy policy) {
        RequestCredential binding = RequestCredential.of(context);
        binding.bind(credential);
        binding.requireValid();
        return caller().with(credential, policy);
    }

    public RoutingContext context() {
        return context;
    }

    /** Returns the caller. */
    public AuthenticatedCaller caller() {
        return AuthorizationHandler.caller(context);
    }

    /** Returns the event loop that serves the request. */
    public HttpLoopContext loop() {
        return AuthorizationHandler.loop(context);
    }

    /**
     * Call before a read from a tree that may be newer than the request's authorization, such as after a sync.
     *
     * @throws ProblemException if the caller has lost a permission since then
     */
    public void requireStillAuthorized(DataTree tree) {
        if (caller().losesRuleIn(loop().policy(tree))) {
            throw ProblemException.notServing("the caller's permissions changed during the request; retry");
        }
    }

    boolean needsSync() {
        return ReadBarrier.needsSync(context, endpoint);
    }

    /** Gives {@link #caller} its current permissions, for the response to a write, which must no longer fail. */
    public void refreshPermissions() {
        AuthorizationHandler.setPolicy(context, loop().policy(loop().view().tree()));
    }

    /** @throws ProblemException if the sender may not do that */
    public void require(Action verb, Resource target) {
        AccessDecision decision = caller().decide(verb, target);
        if (!decision.allowed()) {
            AttemptedWrite.set(context, endpoint, target);
            throw ProblemException.notAllowed(decision.reason());
        }
    }

    /** Returns the path parameter {@code {name}}. */
    public String pathParam(String name) {
        return address.pathParam(name);
    }

    /** Returns the namespace from the path. */
    public String namespace() {
        String namespace = address.pathParam("namespace");
        String problem = ConfigKey.namespaceValidationError(namespace);
        if (problem != null) {
            throw ProblemException.badName("invalid namespace name '" + namespace + "': " + problem);
        }
        return namespace;
    }

    /** Returns the key from the path or the query. */
    public ConfigKey key() {
        ConfigKey key = new ConfigKey(namespace(), address.name(KEY));
        String problem = key.validationError();
        if (problem != null) {
            throw ProblemException.badName("invalid key '" + key.key() + "': " + problem);
        }
        return key;
    }

    /** Returns the lock or election name from the path or the query. */
    public String queue(String parameter) {
        String name = address.name(parameter);
        String problem = LockName.validationError(name);
        if (problem != null) {
            throw ProblemException.badName("invalid lock or election name '" + name + "': " + problem);
        }
        return name;
    }

    /** Returns the lease from the path. */
    public LeaseCredentials lease() {
        return lease(address.pathParam("lease"));
    }

    public static LeaseCredentials lease(String text) {
        LeaseCredentials lease = LeaseCredentials.decode(text);
        if (lease == null) {
            // Do not echo the value, which may be a mistyped secret.
            throw ProblemException.badRequest(
                    "invalid lease ID: use the \"lease\" field of the response to POST /api/v1/leases");
        }
        return lease;
    }

    /** Returns the command from the path. */
    public String command() {
        return address.pathParam("command");
    }

    /** Returns the server ID from the path. */
    public int serverId() {
        return number("the server ID", address.pathParam("serverId"), 1, EnsembleConfig.SERVERS_MAX);
    }

    /** @param what a description of the numeric path parameter {@code {name}} */
    public int number(String name, String what) {
        return number(what, address.pathParam(name), 0, Integer.MAX_VALUE);
    }

    /** Returns a query parameter, or null if it is absent. */
    @Nullable
    public String query(String name) {
        List<String> values = context.queryParam(name);
        return values.isEmpty() ? null : values.get(0);
    }

    /** Returns a boolean query parameter, which defaults to false. */
    public boolean isTrue(String name) {
        return parseBoolean("query parameter " + name, query(name));
    }

    /** Returns a boolean header, which defaults to false. */
    public boolean isHeaderTrue(String name) {
        return parseBoolean("header " + name, header(name));
    }

    private static boolean parseBoolean(String what, @Nullable String text) {
        String value = Objects.requireNonNullElse(text, "false");
        if (!value.equals("true") && !value.equals("false")) {
            throw ProblemException.badRequest(what + " must be true or false, but is '" + value + "'");
        }
        return value.equals("true");
    }

    /** Returns a numeric query parameter. */
    public int query(String name, int otherwise, int min, int max) {
        String text = query(name);
        return text == null ? otherwise : number("query parameter " + name, text, min, max);
    }

    /** @param is a description of the number, for the error message */
    public long query(String name, long otherwise, String is) {
        String text = query(name);
        try {
            return text == null ? otherwise : Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw ProblemException.badRequest("query parameter " + name + " must be " + is + ", but is '" + text + "'");
        }
    }

    /** Returns the position after which a page starts, or null for the first page. */
    public @Nullable Cursor after() {
        String text = query("after");
        try {
            return text == null || text.isEmpty() ? null : Cursor.parse(text);
        } catch (NumberFormatException e) {
            throw ProblemException.badRequest(
                    "query parameter after must be the \"next\" value of the previous page, but is '" + text + "'");
        }
    }

    private static int number(String what, String text, int min, int max) {
        try {
            int number = Integer.parseInt(text);
            if (number >= min && number <= max) {
                return number;
            }
        } catch (NumberFormatException e) {
            // Not a number; reported below like an out-of-range value.
        }
        throw ProblemException.badRequest(
                what + " must be a number from " + min + " to " + max + ", but is '" + text + "'");
    }

    /**
     * Returns whether the client wants the raw value instead of JSON, through {@code ?raw} or its Accept header.
     *
     * @param name the query parameter
     */
    public boolean wantsRawValue(String name) {
        String requested = query(name);
        if (requested != null && !requested.isEmpty() && !requested.equals("true")) {
            throw ProblemException.badRequest(
                    "query parameter " + name + " must not have a value; remove '" + requested + "'");
        }
        return requested != null
                || RAW_TEXT.matcher(Objects.requireNonNullElse(header("Accept"), ""))
                        .matches();
    }

    /** Returns the write precondition from the headers. */
    public WriteCondition condition() {
        String match = listHeader("If-Match");
        String noneMatch = listHeader("If-None-Match");
        if (match != null && noneMatch != null) {
            throw ProblemException.badRequest("If-Match and If-None-Match are mutually exclusive");
        }
        if (noneMatch != null) {
            if (!noneMatch.trim().equals("*")) {
                throw ProblemException.badRequest(
                        "If-None-Match must be * on a write, which creates the key only if it does not exist");
            }
            return WriteCondition.ABSENT;
        }
        if (match == null) {
            return WriteCondition.NONE;
        }
        return match.trim().equals("*") ? WriteCondition.PRESENT : WriteCondition.anyOf(EntityTag.versions(match));
    }

    @Nullable
    public String header(String name) {
        return context.request().getHeader(name);
    }

    /** Returns a list-valued header, which may span several header lines. */
    @Nullable
    public String listHeader(String name) {
        List<String> lines = context.request().headers().getAll(name);
        return lines.isEmpty() ? null : String.join(",", lines);
    }

    /** Returns the author and comment from the headers. The author includes the authenticated name, if any. */
    public Note note(int restores) {
        return signed(note(words(AUTHOR), words(COMMENT), restores));
    }

    public Note signed(Note note) {
        AuthenticatedCaller caller = caller();
        if (!caller.isAuthenticated()) {
            return note;
        }
        String proved = caller.identity().toString();
        boolean named = caller.identity().kind() == Identity.IdentityType.TOKEN
                && !note.author().isBlank();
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
        String words = encoded == null ? "" : percentDecode(encoded);
        if (words == null) {
            throw ProblemException.badRequest("header " + header + " must be percent-encoded UTF-8");
        }
        return words;
    }

    /** Decodes percent-encoded UTF-8. Returns null for an incomplete escape, invalid UTF-8 or a non-ASCII character. */
    private static @Nullable String percentDecode(String encoded) {
        for (int i = 0; i < encoded.length(); i++) {
            if (encoded.charAt(i) >= 0x80) {
                return null;
            }
        }
        if (encoded.indexOf('%') < 0) {
            return encoded;
        }
        try {
            // Decode to one character per byte first, because Java would replace invalid UTF-8.
            String bytes = URLDecoder.decode(encoded.replace("+", "%2B"), StandardCharsets.ISO_8859_1);
            return StrictText.utf8(bytes.getBytes(StandardCharsets.ISO_8859_1));
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    byte[] bytes() {
        Buffer body = context.body().buffer();
        return body == null ? new byte[0] : body.getBytes();
    }

    /** Returns the body as the value. */
    public byte[] value() {
        byte[] value = bytes();
        String type = header("Content-Type");
        if (type != null && type.toLowerCase(Locale.ROOT).startsWith("text/") && StrictText.utf8(value) == null) {
            throw ProblemException.badRequest(
                    "the body is not valid UTF-8; send binary values with Content-Type: application/octet-stream");
        }
        return value;
    }

    /** Returns the JSON body as a record of {@code io.latchkey.server.api}. */
    public <T extends Record> T body(Class<T> type) {
        Buffer body = Objects.requireNonNullElseGet(context.body().buffer(), Buffer::buffer);
        // A body that is declared as JSON was checked when it arrived. A task has less memory left while it holds the
        // values.
        if (!endpoint.content().isJson() || ExpansionBudget.isActive()) {
            ExpansionBudget.charge(JsonBody.parsedBytes(body) + 2L * body.length());
        }
        return MessageReader.request(JsonBody.parse(body).getMap(), type);
    }

    /** Like {@link #body}, for a body without values or long lists. */
    public <T extends Record> T smallBody(Class<T> type) {
        if (context.body().length() > SMALL_BODY_BYTES_MAX) {
            throw ProblemException.tooLarge("request body exceeds the limit of " + SMALL_BODY_BYTES_MAX + " bytes");
        }
        return body(type);
    }

    /** Sends the reply when it completes, or the problem if it fails. */
    public void respond(Future<ApiResponse> reply) {
        reply.onComplete(this::respond, this::fail);
    }

    public void respond(ApiResponse reply) {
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
            Responses.end(context, reply.start(), body, endpoint.changesData() || endpoint.essential());
        }
    }

    void fail(Throwable failure) {
        RequestTrace.of(context)
                .runWith(() -> Responses.fail(context, ProblemException.of(failure, endpoint.changesData())));
    }

    /** Validates lock and election names. */
    private static final class LockName {
        private static final int NAME_CHARACTERS_MAX = 512;
        /** The maximum number of levels, which is as many as one request can create. */
        private static final int LEVELS_MAX = 32;

        private LockName() {}

        /** Returns why the name is invalid, or null if it is valid. */
        static @Nullable String validationError(String name) {
            if (name.length() > NAME_CHARACTERS_MAX) {
                return "must not exceed " + NAME_CHARACTERS_MAX + " characters";
            }
            String[] levels = name.split("/", -1);
            if (levels.length > LEVELS_MAX) {
                return "must not have more than " + LEVELS_MAX + " path segments";
            }
            for (String level : levels) {
                if (EntryName.isReserved(level)) {
                    return "'" + level + "' is reserved because it matches the name of a queue entry; add a suffix";
                }
            }
            return ZPath.problem(LockInspector.ELECTIONS + name); // Check the longest resulting path.
        }
    }

    /** A request path, parsed with the template of its {@link Endpoint}. */
    private static final class RequestPath {
        private static final Set<String> NO_LEVELS = Set.of("", ".", "..");

        private final RoutingContext context;
        private final List<String> template;
        private final List<String> parts;

        /** @throws ProblemException if it is malformed */
        RequestPath(RoutingContext context, Endpoint endpoint) {
            this.context = context;
            this.template = split(endpoint.template());
            this.parts = split(context.request().path()).stream()
                    .map(RequestPath::level)
                    .toList();
        }

        private static List<String> split(String path) {
            return List.of(path.substring(1).split("/", -1));
        }

        private static String level(String part) {
            String decoded = ApiRequest.percentDecode(part);
            if (decoded == null) {
                throw ProblemException.badRequest("'" + part + "' in the URL must be percent-encoded UTF-8");
            }
            if (!Collections.disjoint(NO_LEVELS, Arrays.asList(decoded.split("/", -1)))) {
                throw ProblemException.badName((decoded.indexOf('/') < 0 ? "the URL path" : "'" + decoded + "'")
                        + " must not contain //, /./ or /../, and must not end with a slash");
            }
            return decoded;
        }

        /** Returns the path parameter {@code {name}}. */
        String pathParam(String name) {
            return parts.get(position(name));
        }

        /**
         * Returns a key or lock name: the rest of the path starting at {@code {of}}, including slashes, or a query
         * parameter if the template has no such part.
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
