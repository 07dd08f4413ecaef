package io.latchkey.cli.support;

import io.latchkey.server.config.ConfigKey;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * A key as written on the command line: {@code NAMESPACE/KEY}, where the key may have several levels.
 *
 * @param namespace the part before the first slash
 * @param key the part after it, or empty for the namespace itself
 */
public record KeyName(String namespace, String key) {
    public static final String WHERE_TO_LOOK = "; see latchkey ls";

    /** The znode path is also accepted. */
    private static final String ROOT = ConfigKey.ROOT + "/";

    /** Parses a key. A namespace alone is rejected. */
    public static KeyName parse(String text) {
        KeyName name = parsePrefix(text);
        if (name.key().isEmpty()) {
            throw invalid(text, "is missing the key; expected NAMESPACE/KEY, such as orders/pool.max");
        }
        if (name.key().endsWith("/")) {
            throw strayed(text);
        }
        String problem = new ConfigKey(name.namespace(), name.key()).validationError();
        if (problem != null) {
            throw invalid(text, "is not a valid key: " + problem);
        }
        return name;
    }

    /** Parses a namespace, optionally with a key prefix. */
    public static KeyName parsePrefix(String text) {
        String path = text.startsWith(ROOT) ? text.substring(ROOT.length()) : text;
        int slash = path.indexOf('/');
        String namespace = slash < 0 ? path : path.substring(0, slash);
        if (path.contains("//") || path.startsWith("/")) {
            throw strayed(text);
        }
        String problem = ConfigKey.namespaceValidationError(namespace);
        if (problem != null) {
            throw invalid(text, "is not a valid namespace: " + problem);
        }
        return new KeyName(namespace, slash < 0 ? "" : path.substring(slash + 1));
    }

    private static CliException strayed(String text) {
        String path = text.startsWith(ROOT) ? text.substring(ROOT.length()) : text;
        String clean = path.replaceAll("/+", "/").replaceAll("^/|/$", "");
        return invalid(text, "has an extra slash; use " + (clean.isEmpty() ? "NAMESPACE/KEY" : clean));
    }

    private static CliException invalid(String text, String reason) {
        return new CliException(ExitCode.USAGE, "'" + text + "' " + reason);
    }

    /**
     * Returns the key's API path in a collection of the namespace: {@code keys}, {@code history} or {@code rollback}.
     */
    public String apiPath(String collection) {
        List<String> segments = new ArrayList<>();
        for (String segment : key.split("/", -1)) {
            segments.add(encode(segment));
        }
        return namespaceApiPath() + "/" + collection + "/" + String.join("/", segments);
    }

    /** Returns the namespace's API path. */
    public String namespaceApiPath() {
        return "/namespaces/" + encode(namespace);
    }

    /** Quotes a name for a shell. */
    public static String shellQuote(String name) {
        return name.matches("[\\w./:@%+,=-]+") ? name : "'" + name.replace("'", "'\\''") + "'";
    }

    /** Percent-encodes text for the API's paths and headers. */
    public static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    @Override
    public String toString() {
        return key.isEmpty() ? namespace : namespace + "/" + key;
    }
}
