package io.latchkey.cli.support;

import io.latchkey.server.config.ConfigKey;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * A key as people write it: {@code NAMESPACE/KEY}, where the key may have further levels.
 *
 * @param namespace what comes before the first slash
 * @param key       what comes behind it; empty for the namespace itself
 */
public record KeyName(String namespace, String key) {
    public static final String WHERE_TO_LOOK = "; see latchkey ls";

    /** People may also write the path of the znode. */
    private static final String ROOT = ConfigKey.ROOT + "/";

    /** Reads a key. A namespace alone is not enough. */
    public static KeyName parse(String text) {
        KeyName name = parsePrefix(text);
        if (name.key().isEmpty()) {
            throw wrong(text, "is missing the key; expected NAMESPACE/KEY, such as orders/pool.max");
        }
        if (name.key().endsWith("/")) {
            throw strayed(text);
        }
        String problem = new ConfigKey(name.namespace(), name.key()).problem();
        if (problem != null) {
            throw wrong(text, "is not a valid key: " + problem);
        }
        return name;
    }

    /** Reads a namespace, or a namespace and the beginning of keys. */
    public static KeyName parsePrefix(String text) {
        String path = text.startsWith(ROOT) ? text.substring(ROOT.length()) : text;
        int slash = path.indexOf('/');
        String namespace = slash < 0 ? path : path.substring(0, slash);
        if (path.contains("//") || path.startsWith("/")) {
            throw strayed(text);
        }
        String problem = ConfigKey.namespaceProblem(namespace);
        if (problem != null) {
            throw wrong(text, "is not a valid namespace: " + problem);
        }
        return new KeyName(namespace, slash < 0 ? "" : path.substring(slash + 1));
    }

    private static CliException strayed(String text) {
        String path = text.startsWith(ROOT) ? text.substring(ROOT.length()) : text;
        String clean = path.replaceAll("/+", "/").replaceAll("^/|/$", "");
        return wrong(text, "has an extra slash; use " + (clean.isEmpty() ? "NAMESPACE/KEY" : clean));
    }

    private static CliException wrong(String text, String why) {
        return new CliException(ExitCode.USAGE, "'" + text + "' " + why);
    }

    /** The path in the API below a collection of the namespace: {@code keys}, {@code history} or {@code rollback}. */
    public String in(String collection) {
        List<String> segments = new ArrayList<>();
        for (String segment : key.split("/", -1)) {
            segments.add(encode(segment));
        }
        return ofNamespace() + "/" + collection + "/" + String.join("/", segments);
    }

    /** The path of the namespace in the API. */
    public String ofNamespace() {
        return "/namespaces/" + encode(namespace);
    }

    /** A name as it is typed in a shell. */
    public static String typed(String name) {
        return name.matches("[\\w./:@%+,=-]+") ? name : "'" + name.replace("'", "'\\''") + "'";
    }

    /** Percent-encodes text as the API wants it in paths and headers. */
    public static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    @Override
    public String toString() {
        return key.isEmpty() ? namespace : namespace + "/" + key;
    }
}
