package io.latchkey.testing.rehearsal;

import io.latchkey.certificates.CertificateFile;
import java.io.Closeable;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Scrapes all servers periodically, with the access token of a monitoring system. */
final class Scraper implements Closeable {
    static final String TOKEN_FILE = "metrics.token";

    private static final long INTERVAL_SECONDS = 3;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final Deployment cluster;
    private final Transcript transcript;
    private final String token;
    private final HttpClient http;
    private final List<Scrape> scrapes = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final Future<?> periodic;

    Scraper(Deployment cluster, Transcript transcript) throws IOException {
        this.cluster = cluster;
        this.transcript = transcript;
        token = Files.readString(cluster.directory.resolve(TOKEN_FILE)).strip();
        http = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(trusting(Files.readAllBytes(cluster.directory.resolve("ca.crt"))))
                .build();
        periodic = thread.scheduleWithFixedDelay(this::scrapeAll, 0, INTERVAL_SECONDS, TimeUnit.SECONDS);
    }

    private static SSLContext trusting(byte[] ca) throws IOException {
        try {
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(new CertificateFile("ca.crt", ca).trustStore(null));
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot load the CA certificate: " + e, e);
        }
    }

    /** Scrapes now, in addition to the schedule. */
    Scrape scrape() throws IOException, InterruptedException {
        try {
            if (periodic.isDone()) {
                periodic.get(); // Throws the failure that ended the schedule.
            }
            return thread.submit(this::scrapeAll).get();
        } catch (ExecutionException e) {
            throw new IOException("cannot scrape the servers: " + e.getCause(), e);
        }
    }

    /** Returns the last scrape before the given time and all later ones, ending with a new one. */
    List<Scrape> since(long time) throws IOException, InterruptedException {
        scrape();
        long earlier = scrapes.stream().filter(one -> one.time() < time).count();
        return scrapes.stream().skip(Math.max(0, earlier - 1)).toList();
    }

    private Scrape scrapeAll() {
        long time = transcript.now();
        Map<Integer, Map<String, Double>> servers = new HashMap<>();
        for (int id : Deployment.SERVERS) {
            HttpRequest request = HttpRequest.newBuilder(URI.create(cluster.url(id) + "/metrics"))
                    .header("Authorization", "Bearer " + token)
                    .timeout(TIMEOUT)
                    .build();
            try {
                HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
                servers.put(id, response.statusCode() == 200 ? parse(response.body()) : Map.of());
            } catch (IOException e) {
                transcript.note("cannot scrape server " + id + ": " + e);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                break;
            }
        }
        Scrape scrape = new Scrape(time, servers);
        scrapes.add(scrape);
        return scrape;
    }

    private static Map<String, Double> parse(String text) {
        return text.lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .collect(Collectors.toMap(
                        line -> line.substring(0, line.lastIndexOf(' ')),
                        line -> Double.valueOf(line.substring(line.lastIndexOf(' ') + 1))));
    }

    @Override
    public void close() {
        thread.shutdownNow();
        http.shutdownNow();
    }
}
