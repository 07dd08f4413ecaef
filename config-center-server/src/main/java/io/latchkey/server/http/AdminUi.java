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
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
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
    private volatile @Nullable UiFiles loaded;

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
        UiFiles files = loaded;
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
        CompletableFuture<UiFiles> started = new CompletableFuture<>();
        CompletableFuture<UiFiles> running = loading.compareAndExchange(null, started);
        if (running != null) {
            return running;
        }
        vertx.executeBlocking(() -> UiFiles.read(page), false)
                .onSuccess(read -> {
                    loaded = read;
                    started.complete(read);
                })
                .onFailure(e -> {
                    loading.set(null); // The next request tries again.
                    started.completeExceptionally(e);
                });
        return started;
    }

    private static void respond(RoutingContext context, UiFiles files) {
        HttpServerRequest request = context.request();
        UiFiles.UiFile file = files.at(request.path());
        if (file == null) {
            context.fail(404);
            return;
        }
        boolean immutable = files.isImmutable(request.path());
        HttpServerResponse response = request.response()
                .putHeader("ETag", file.tag())
                .putHeader("Cache-Control", immutable ? "max-age=31536000, immutable" : "no-cache")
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
        private static final Pattern ASSET_URL_START = Pattern.compile("(?<= (?:src|href)=\")(?=[a-z])");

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
                UiFile index = file(
                        PAGE,
                        ASSET_URL_START
                                .matcher(text)
                                .replaceAll(prefix.substring(1))
                                .getBytes(StandardCharsets.UTF_8));
                files.put("/", index);
                files.put("/" + PAGE, index);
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
}
