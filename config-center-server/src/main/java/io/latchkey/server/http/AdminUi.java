package io.latchkey.server.http;

import io.latchkey.protocol.Sha256;
import io.latchkey.server.http.support.EntityTag;
import io.latchkey.server.http.support.Responses;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Serves the admin UI, loading its files from the class path on first request. Only the names found there are served,
 * so no URL can reach other files. Thread-safe.
 */
final class AdminUi {
    static final String CONTENT_SECURITY_POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; "
            + "img-src 'self' data:; font-src 'self'; connect-src 'self'; base-uri 'none'; form-action 'self'; "
            + "frame-ancestors 'none'; require-trusted-types-for 'script'";

    private final URL page;
    private final AtomicReference<@Nullable CompletableFuture<UiFiles>> loading = new AtomicReference<>();
    private volatile @Nullable UiFiles known;

    private AdminUi(URL page) {
        this.page = page;
    }

    /** @throws IOException if the UI is not on the class path */
    static AdminUi find() throws IOException {
        URL page = AdminUi.class.getClassLoader().getResource(UiFiles.FOLDER + UiFiles.PAGE);
        if (page == null) {
            throw new IOException(
                    "the admin UI is not on the classpath: " + UiFiles.FOLDER + UiFiles.PAGE + " is missing");
        }
        return new AdminUi(page);
    }

    /** Serves a file, or fails the request with 404. */
    void serve(RoutingContext context) {
        UiFiles files = known;
        if (files != null) {
            respond(context, files);
        } else {
            Future.fromCompletionStage(load(context.vertx()), context.vertx().getOrCreateContext())
                    .onSuccess(read -> respond(context, read))
                    .onFailure(context::fail);
        }
    }

    /** Concurrent first requests share one load, because one load each could occupy all workers for minutes. */
    private CompletableFuture<UiFiles> load(Vertx vertx) {
        CompletableFuture<UiFiles> mine = new CompletableFuture<>();
        CompletableFuture<UiFiles> running = loading.compareAndExchange(null, mine);
        if (running != null) {
            return running;
        }
        vertx.executeBlocking(() -> UiFiles.read(page), false)
                .onSuccess(read -> {
                    known = read;
                    mine.complete(read);
                })
                .onFailure(e -> {
                    loading.set(null); // The next request tries again.
                    mine.completeExceptionally(e);
                });
        return mine;
    }

    private static void respond(RoutingContext context, UiFiles files) {
        HttpServerRequest request = context.request();
        UiFiles.UiFile file = files.at(request.path());
        if (file == null) {
            context.fail(404);
            return;
        }
        boolean fixed = files.isImmutable(request.path());
        HttpServerResponse response = request.response()
                .putHeader("ETag", file.tag())
                .putHeader("Cache-Control", fixed ? "max-age=31536000, immutable" : "no-cache")
                .putHeader("Vary", "Accept-Encoding");
        if (EntityTag.matchesIfNoneMatch(request.getHeader("If-None-Match"), file.tag())) {
            response.setStatusCode(304).end();
            return;
        }
        boolean zip = acceptsGzip(request.getHeader("Accept-Encoding"));
        if (zip) {
            response.putHeader("Content-Encoding", "gzip");
        }
        response.putHeader("Content-Type", file.type());
        Responses.end(context, zip ? file.zipped() : file.plain());
    }

    private static boolean acceptsGzip(@Nullable String acceptEncoding) {
        return acceptEncoding != null
                && acceptEncoding.contains("gzip")
                && !acceptEncoding.replace(" ", "").contains("gzip;q=0");
    }

    /**
     * The admin UI's files in memory. Each is served at its path and also under a content-hash prefix. The page uses
     * the prefixed paths, so that browsers can cache them without revalidation.
     */
    private static final class UiFiles {
        static final String FOLDER = "admin-ui/";
        static final String PAGE = "index.html";

        /** The start of the prefix, which ends with a digest of all files. */
        private static final String PREFIX = "/as-of-";

        /** Matches the page's references to its own files. */
        private static final Pattern NAMED = Pattern.compile("(?<= (?:src|href)=\")(?=[a-z])");

        /** The entry scripts of the page and its worker. */
        private static final List<String> ENTRY_SCRIPTS = List.of("js/app.js", "js/stream/worker.js");

        /** Match the page's style sheet links, as a group and individually. */
        private static final Pattern STYLES = Pattern.compile("(?:<link rel=\"stylesheet\" href=\"[^\"]+\">\\s*)+");

        private static final Pattern STYLE = Pattern.compile("href=\"([^\"]+)\"");
        /** Placed next to the style sheets, which refer to other files by relative path. */
        private static final String ALL_STYLES = "css/all.css";

        private static final Map<String, String> TYPES = Map.of(
                "html", "text/html; charset=utf-8",
                "js", "text/javascript; charset=utf-8",
                "css", "text/css; charset=utf-8",
                "json", "application/json",
                "svg", "image/svg+xml",
                "txt", "text/plain; charset=utf-8",
                "woff2", "font/woff2");

        private final Map<String, UiFile> byPath;
        private final String prefix;

        /** @param tag the {@code ETag} value */
        record UiFile(String type, String tag, Buffer plain, Buffer zipped) {}

        private UiFiles(Map<String, UiFile> byPath, String prefix) {
            this.byPath = byPath;
            this.prefix = prefix;
        }

        /**
         * Reads all files. Blocks.
         *
         * @param page the class path location of the page, next to the other files
         */
        static UiFiles read(URL page) throws IOException {
            SortedMap<String, byte[]> bytes = new TreeMap<>();
            URLConnection connection = page.openConnection();
            if (connection instanceof JarURLConnection jar) {
                jar.setUseCaches(false);
                try (JarFile file = jar.getJarFile()) {
                    for (JarEntry entry :
                            file.stream().filter(UiFiles::isFirstParty).toList()) {
                        try (InputStream in = file.getInputStream(entry)) {
                            bytes.put(entry.getName().substring(FOLDER.length()), in.readAllBytes());
                        }
                    }
                }
            } else {
                addFolder(bytes, page);
            }
            return of(bytes);
        }

        private static boolean isFirstParty(JarEntry entry) {
            return !entry.isDirectory() && entry.getName().startsWith(FOLDER);
        }

        private static void addFolder(Map<String, byte[]> bytes, URL page) throws IOException {
            Path folder;
            try {
                folder = Path.of(page.toURI()).resolveSibling("");
            } catch (URISyntaxException e) {
                throw new IOException("cannot read the admin UI from " + page, e);
            }
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    bytes.put(folder.relativize(file).toString().replace('\\', '/'), Files.readAllBytes(file));
                }
            }
        }

        private static UiFiles of(SortedMap<String, byte[]> bytes) throws IOException {
            MessageDigest all = Sha256.newDigest();
            bytes.forEach((name, content) -> {
                all.update(name.getBytes(StandardCharsets.UTF_8));
                all.update(content);
            });
            link(bytes);
            joinStyles(bytes);
            String prefix = PREFIX + HexFormat.of().formatHex(all.digest(), 0, 8) + "/";
            Map<String, UiFile> files = new HashMap<>();
            for (Map.Entry<String, byte[]> file : bytes.entrySet()) {
                files.put("/" + file.getKey(), file(file.getKey(), file.getValue()));
            }
            byte[] page = bytes.get(PAGE);
            if (page != null) {
                String text = new String(page, StandardCharsets.UTF_8);
                UiFile requested = file(
                        PAGE,
                        NAMED.matcher(text).replaceAll(prefix.substring(1)).getBytes(StandardCharsets.UTF_8));
                files.put("/", requested);
                files.put("/" + PAGE, requested);
            }
            return new UiFiles(Map.copyOf(files), prefix);
        }

        /** Bundles the files that the page would otherwise request sequentially. */
        private static void link(SortedMap<String, byte[]> bytes) {
            if (!bytes.keySet().containsAll(ENTRY_SCRIPTS)) {
                return; // Tests use only part of the UI.
            }
            Map<String, String> scripts = new HashMap<>();
            bytes.forEach((name, content) -> {
                if (name.endsWith(".js") && name.startsWith("js/")) {
                    scripts.put(name, new String(content, StandardCharsets.UTF_8));
                }
            });
            ModuleBundler.link(scripts, ENTRY_SCRIPTS)
                    .forEach((name, linked) -> bytes.put(name, linked.getBytes(StandardCharsets.UTF_8)));
        }

        /** Combines the style sheets into one request. */
        private static void joinStyles(SortedMap<String, byte[]> bytes) {
            String page = new String(bytes.getOrDefault(PAGE, new byte[0]), StandardCharsets.UTF_8);
            Matcher links = STYLES.matcher(page);
            if (links.find()) {
                Buffer all = Buffer.buffer();
                STYLE.matcher(links.group())
                        .results()
                        .forEach(link -> all.appendBytes(bytes.getOrDefault(link.group(1), new byte[0])));
                bytes.put(ALL_STYLES, all.getBytes());
                String one = "<link rel=\"stylesheet\" href=\"" + ALL_STYLES + "\">\n";
                bytes.put(PAGE, links.replaceFirst(one).getBytes(StandardCharsets.UTF_8));
            }
        }

        private static UiFile file(String name, byte[] bytes) throws IOException {
            String type = TYPES.getOrDefault(name.substring(name.lastIndexOf('.') + 1), "application/octet-stream");
            ByteArrayOutputStream zipped = new ByteArrayOutputStream();
            try (GZIPOutputStream gzip = new GZIPOutputStream(zipped)) {
                gzip.write(bytes);
            }
            String tag = "\"" + HexFormat.of().formatHex(Sha256.newDigest().digest(bytes), 0, 12) + "\"";
            return new UiFile(type, tag, Buffer.buffer(bytes), Buffer.buffer(zipped.toByteArray()));
        }

        /** Accepts any prefix, because during a rolling upgrade one server's page may request files from another. */
        @Nullable
        UiFile at(String path) {
            int end = path.startsWith(PREFIX) ? path.indexOf('/', 1) : 0;
            return end < 0 ? null : byPath.get(path.substring(end));
        }

        /** Returns whether the content at the path is immutable. */
        boolean isImmutable(String path) {
            return path.startsWith(prefix);
        }
    }

    /**
     * Bundles the admin UI's modules, so that a page needs a few requests instead of a hundred. The sources remain
     * plain modules that a browser can load directly. The initial modules form one bundle, and each dynamic import's
     * additional modules form another.
     *
     * <p>Only the import and export forms that the UI's sources use are supported, each at the start of a line.
     */
    static final class ModuleBundler {
        private static final String OURS = "js/";
        /** The registry in which later bundles find the modules that are already loaded. */
        private static final String REGISTRY = "$modules";

        private static final Pattern IMPORT =
                Pattern.compile("(?m)^import (?:(\\* as \\w+|\\{[^}]*}) from )?'([^']+)';$");
        private static final Pattern RE_EXPORT = Pattern.compile("(?m)^export (\\*|\\{[^}]*}) from '([^']+)';$");
        private static final Pattern EXPORT =
                Pattern.compile("(?m)^export (?=(?:const|class|function|async function) (\\w+))");
        private static final Pattern DYNAMIC = Pattern.compile("\\bimport\\('([^']+)'\\)");
        private static final Pattern COMMENT = Pattern.compile("(?m)^\\s*//.*\\n|(?s)(?m)^\\s*/\\*\\*.*?\\*/\\n");

        private final SortedMap<String, String> sources;

        private ModuleBundler(SortedMap<String, String> sources) {
            this.sources = sources;
        }

        /**
         * @param sources the sources by path, including third-party ones
         * @param firsts the entry scripts of pages and workers
         * @return the bundles, under the paths of their entry modules
         */
        static Map<String, String> link(Map<String, String> sources, List<String> firsts) {
            ModuleBundler modules = new ModuleBundler(new TreeMap<>(sources));
            Map<String, String> linked = new LinkedHashMap<>();
            for (String first : firsts) {
                Set<String> there = modules.dependencies(first);
                linked.put(first, modules.bundle(first, there, false));
                modules.lazyModules(there).forEach((later, known) -> {
                    Set<String> more = modules.dependencies(later);
                    more.removeAll(known);
                    linked.put(later, modules.bundle(later, more, true));
                });
            }
            return linked;
        }

        private String source(String path) {
            String source = sources.get(path);
            if (source == null) {
                throw new IllegalStateException("the admin UI has no module " + path);
            }
            return source;
        }

        /** Returns a module and its transitive imports, in dependency order. */
        private Set<String> dependencies(String path) {
            Set<String> found = new LinkedHashSet<>();
            collect(path, new ArrayList<>(), found);
            return found;
        }

        private void collect(String path, List<String> way, Set<String> found) {
            if (way.contains(path)) {
                throw new IllegalStateException("circular import between admin UI modules: " + way + " " + path);
            } else if (found.contains(path) || !path.startsWith(OURS)) {
                return;
            }
            way.add(path);
            for (Pattern kind : List.of(IMPORT, RE_EXPORT)) {
                kind.matcher(source(path))
                        .results()
                        .forEach(imported -> collect(resolve(path, from(imported)), way, found));
            }
            way.remove(path);
            found.add(path);
        }

        private static String from(MatchResult found) {
            return found.group(2);
        }

        /** Returns the dynamically imported modules, each with the modules already loaded by then. */
        private Map<String, Set<String>> lazyModules(Set<String> begun) {
            Map<String, Set<String>> there = new LinkedHashMap<>();
            Deque<Set<String>> open = new ArrayDeque<>(List.of(begun));
            while (!open.isEmpty()) {
                Set<String> now = open.remove();
                for (String later : dynamicImportsOf(now)) {
                    Set<String> known = there.get(later);
                    Set<String> surely = new LinkedHashSet<>(now);
                    if (known != null) {
                        surely.retainAll(known);
                    }
                    if (!surely.equals(known)) {
                        there.put(later, surely);
                        Set<String> then = new LinkedHashSet<>(surely);
                        then.addAll(dependencies(later));
                        open.add(then);
                    }
                }
            }
            return there;
        }

        /** Returns the UI's own modules that these modules import dynamically. */
        private Set<String> dynamicImportsOf(Set<String> there) {
            Set<String> later = new LinkedHashSet<>();
            for (String path : there) {
                DYNAMIC.matcher(source(path))
                        .results()
                        .map(found -> resolve(path, found.group(1)))
                        .forEach(later::add);
            }
            later.removeIf(path -> !path.startsWith(OURS) || there.contains(path));
            return later;
        }

        private String bundle(String entry, Set<String> paths, boolean exports) {
            Map<String, String> others = new LinkedHashMap<>();
            StringBuilder pack = new StringBuilder("const " + REGISTRY + " = globalThis." + REGISTRY + " ??= {};\n");
            for (String path : paths) {
                List<String> names = new ArrayList<>();
                String text = rewriteForBundle(entry, path, others, names);
                // The entry module may use await, which is allowed only at the top level.
                pack.append(
                        path.equals(entry) && !exports
                                ? text
                                : place(path, others) + " ??= (() => {\n" + text + "return { "
                                        + String.join(", ", names) + " };\n})();\n");
            }
            if (exports) {
                List<String> names = EXPORT.matcher(source(entry))
                        .results()
                        .map(found -> found.group(1))
                        .toList();
                pack.append("export const { " + String.join(", ", names) + " } = " + place(entry, others) + ";\n");
            }
            StringBuilder imports = new StringBuilder();
            others.forEach(
                    (path, name) -> imports.append("import * as " + name + " from '" + relative(entry, path) + "';\n"));
            return imports.append(pack).toString();
        }

        /** Returns a module's source with its imports rewritten for a bundle. */
        private String rewriteForBundle(String entry, String path, Map<String, String> others, List<String> exported) {
            String text = COMMENT.matcher(source(path)).replaceAll("");
            text = IMPORT.matcher(text).replaceAll(found -> {
                String place = place(resolve(path, from(found)), others);
                String what = found.group(1);
                String names = what == null
                        ? ""
                        : what.startsWith("*") ? what.substring("* as ".length()) : what.replace(" as ", ": ");
                return Matcher.quoteReplacement(what == null ? "" : "const " + names + " = " + place + ";");
            });
            text = RE_EXPORT.matcher(text).replaceAll(found -> {
                String place = place(resolve(path, from(found)), others);
                String what = found.group(1);
                if (what.equals("*")) {
                    exported.add("..." + place);
                } else {
                    for (String name : what.substring(1, what.length() - 1).split(",", -1)) {
                        exported.add(name.strip() + ": " + place + "." + name.strip());
                    }
                }
                return "";
            });
            text = EXPORT.matcher(text).replaceAll(found -> {
                exported.add(found.group(1));
                return "";
            });
            text = DYNAMIC.matcher(text)
                    .replaceAll(found -> Matcher.quoteReplacement(
                            "import('" + relative(entry, resolve(path, found.group(1))) + "')"));
            return text.replace("import.meta.url", "new URL('" + relative(entry, path) + "', import.meta.url).href");
        }

        private static String place(String path, Map<String, String> others) {
            return path.startsWith(OURS)
                    ? REGISTRY + "['" + path + "']"
                    : others.computeIfAbsent(path, other -> "$" + others.size());
        }

        private static String resolve(String from, String name) {
            List<String> parts = new ArrayList<>(List.of(from.split("/", -1)));
            parts.remove(parts.size() - 1);
            for (String part : name.split("/", -1)) {
                if (part.equals("..")) {
                    parts.remove(parts.size() - 1);
                } else if (!part.equals(".")) {
                    parts.add(part);
                }
            }
            return String.join("/", parts);
        }

        private static String relative(String from, String to) {
            return "./" + "../".repeat((int) from.chars().filter(c -> c == '/').count()) + to;
        }
    }
}
