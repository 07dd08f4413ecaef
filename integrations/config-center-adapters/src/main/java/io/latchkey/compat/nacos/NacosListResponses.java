package io.latchkey.compat.nacos;

import io.latchkey.compat.common.ClientDescriptor;
import io.latchkey.compat.common.ClientNamespaceView;
import io.latchkey.compat.common.ConfigContentService;
import io.latchkey.server.config.ChangeType;
import io.latchkey.server.config.ConfigKeyEntry;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.KeyChange;
import io.latchkey.server.config.Revision;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Lists configurations and their history in the format of the Nacos HTTP API. The ID of a history entry ({@code nid})
 * is the version that it created. Thread-safe.
 */
record NacosListResponses(ConfigContentService contents) {

    private static final int SIZE_MAX = 500;
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern(
                    "yyyy-MM-dd'T'HH:mm:ss.SSSxxx", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    /**
     * The requested page.
     *
     * @param number the page number, starting at 1
     */
    record Page(int number, int size) {
        /** Parses the parameters, which may be absent. */
        static Page of(String number, String size) {
            return new Page(positive(number, 1, Integer.MAX_VALUE), positive(size, 100, SIZE_MAX));
        }

        private static int positive(String text, int otherwise, int most) {
            return text.matches("\\d{1,9}") && Integer.parseInt(text) > 0
                    ? Math.min(Integer.parseInt(text), most)
                    : otherwise;
        }

        <T> List<T> of(List<T> all) {
            int from = (int) Math.min(all.size(), (number - 1L) * size);
            return all.subList(from, Math.min(all.size(), from + size));
        }

        JsonObject json(int total, JsonArray items) {
            return new JsonObject()
                    .put("totalCount", total)
                    .put("pageNumber", number)
                    .put("pagesAvailable", (total + size - 1) / size)
                    .put("pageItems", items);
        }
    }

    /**
     * Search criteria. An empty criterion matches everything.
     *
     * @param exactly whether {@code *} is literal rather than a wildcard
     * @param content a substring of the value
     * @param types comma-separated types
     */
    record Search(String dataId, String group, boolean exactly, String content, String types) {
        private boolean matches(NacosKey key) {
            return matches(dataId, key.dataId()) && matches(group, key.group());
        }

        private boolean matches(String wanted, String name) {
            if (wanted.isBlank() || wanted.equals(name)) {
                return true;
            }
            String[] parts = wanted.split("\\*", -1);
            if (exactly || parts.length == 1 || !name.startsWith(parts[0])) {
                return false;
            }
            int at = parts[0].length();
            for (int i = 1;
                    i < parts.length - 1;
                    i++) { // Avoid a regular expression, which would backtrack excessively with many wildcards.
                int found = name.indexOf(parts[i], at);
                if (found < 0) {
                    return false;
                }
                at = found + parts[i].length();
            }
            return name.substring(at).endsWith(parts[parts.length - 1]);
        }

        private boolean matchesValue(String type, String text) {
            return (types.isBlank() || List.of(types.split(",")).contains(type))
                    && text.contains(content.replaceAll("^\\*+|(?<!\\*)\\*++$", ""));
        }
    }

    /** Returns the matching configurations of a namespace, with their values. */
    JsonObject search(DataTree tree, ClientDescriptor requester, NacosKey place, Search search, Page page) {
        ClientNamespaceView namespace = contents.namespace(tree, place.namespace(), requester);
        SortedMap<String, byte[]> values = namespace == null ? new TreeMap<>() : namespace.values();
        List<Map.Entry<String, byte[]>> found = new ArrayList<>();
        for (Map.Entry<String, byte[]> each : values.entrySet()) {
            NacosKey key = NacosKey.fromKeyName(each.getKey(), place.tenant());
            boolean byValue = !search.types().isBlank() || !search.content().isBlank();
            if (key != null
                    && search.matches(key)
                    && (!byValue
                            || search.matchesValue(
                                    NacosConfigService.type(tree, key.toConfigKey()),
                                    new String(each.getValue(), StandardCharsets.UTF_8)))) {
                found.add(each);
            }
        }
        JsonArray items = new JsonArray();
        long bytes = 0;
        for (Map.Entry<String, byte[]> each : page.of(found)) {
            bytes += each.getValue().length;
            if (bytes > contents.pageBytesMax()) {
                throw ProblemException.tooLarge(
                        "the values of this page exceed " + contents.pageBytesMax() + " bytes; use a smaller pageSize");
            }
            NacosKey key = NacosKey.fromKeyName(each.getKey(), place.tenant());
            if (key != null) {
                items.add(configuration(tree, key, each.getValue()));
            }
        }
        return page.json(found.size(), items);
    }

    private JsonObject configuration(DataTree tree, NacosKey key, byte[] value) {
        return identified(tree, key)
                .put("content", new String(value, StandardCharsets.UTF_8))
                .put("encryptedDataKey", "");
    }

    /** Returns the details of one configuration. */
    JsonObject detail(DataTree tree, ClientDescriptor requester, NacosKey key, byte[] value) {
        ConfigKeyEntry live = new ConfigTree(tree).get(key.toConfigKey());
        List<Revision> history = new ConfigTree(tree).history(key.toConfigKey());
        long changed = live == null ? 0 : live.newest().timeMs();
        return configuration(tree, key, value)
                .put("md5", contents.md5(value))
                .put(
                        "createTime",
                        history.isEmpty() ? changed : history.getLast().timeMs())
                .put("modifyTime", changed)
                .put("createUser", live == null ? "" : live.newest().author())
                .put("createIp", requester.address())
                .put("desc", live == null ? "" : live.newest().comment());
    }

    private static JsonObject identified(DataTree tree, NacosKey key) {
        ZNode node = tree.node(key.toConfigKey().path());
        return key.json()
                .put("id", Long.toString(node == null ? 0 : node.czxid()))
                .put("appName", "")
                .put("type", NacosConfigService.type(tree, key.toConfigKey()));
    }

    /** Returns the names that the client may read in a namespace. */
    JsonArray names(DataTree tree, ClientDescriptor requester, NacosKey place) {
        ClientNamespaceView namespace = contents.namespace(tree, place.namespace(), requester);
        List<NacosKey> keys = new ArrayList<>();
        for (String each :
                namespace == null ? List.<String>of() : namespace.values().keySet()) {
            NacosKey key = NacosKey.fromKeyName(each, place.tenant());
            if (key != null) {
                keys.add(key);
            }
        }
        // This list has no pages, so each JSON object exists only while it is encoded.
        return new JsonArray(new AbstractList<JsonObject>() {
            @Override
            public JsonObject get(int index) {
                return identified(tree, keys.get(index));
            }

            @Override
            public int size() {
                return keys.size();
            }
        });
    }

    // History.

    /** Returns a configuration's history, newest first. */
    JsonObject history(DataTree tree, ClientDescriptor requester, NacosKey key, Page page) {
        List<Revision> all = readable(tree, requester, key);
        JsonArray items = new JsonArray();
        page.of(all).forEach(each -> items.add(change(tree, key, each, null)));
        return page.json(all.size(), items);
    }

    /** Returns one change with the value that it replaced or, for the first change, the value that it set. */
    JsonObject change(DataTree tree, ClientDescriptor requester, NacosKey key, String nid) {
        for (Revision each : readable(tree, requester, key)) {
            if (nid.isEmpty() || nid.equals(Integer.toString(each.version()))) {
                KeyChange before = withValue(tree, key, each.version() - 1);
                KeyChange shown = before == null ? withValue(tree, key, each.version()) : before;
                byte[] value =
                        shown == null ? null : contents.reader(tree, requester).value(shown);
                return change(tree, key, each, value == null ? "" : new String(value, StandardCharsets.UTF_8));
            }
        }
        throw ProblemException.notFound("history entry " + nid + " of '" + key.name() + "' in '" + key.namespace()
                + "' does not exist or is no longer retained");
    }

    private List<Revision> readable(DataTree tree, ClientDescriptor requester, NacosKey key) {
        contents.reader(tree, requester).require(key.toConfigKey());
        return new ConfigTree(tree).history(key.toConfigKey());
    }

    private static @Nullable KeyChange withValue(DataTree tree, NacosKey key, int version) {
        KeyChange stored = version < 1 ? null : new ConfigTree(tree).revision(key.toConfigKey(), version);
        return stored == null || stored.isDeletion() ? null : stored;
    }

    private JsonObject change(DataTree tree, NacosKey key, Revision change, @Nullable String content) {
        String time = TIME.format(Instant.ofEpochMilli(change.timeMs()));
        String kind = change.kind() == ChangeType.DELETE
                ? "D"
                : withValue(tree, key, change.version() - 1) == null ? "I" : "U";
        return key.json()
                .put("id", Integer.toString(change.version()))
                .put("lastId", -1)
                .put("appName", "")
                .put("content", content)
                .put("md5", content == null ? null : contents.md5(content.getBytes(StandardCharsets.UTF_8)))
                .put("srcIp", "")
                .put("srcUser", change.author())
                .put("opType", kind)
                .put("createdTime", time)
                .put("lastModifiedTime", time);
    }
}
