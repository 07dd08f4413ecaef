package io.latchkey.server.security.oidc;

import com.nimbusds.jose.util.Resource;
import com.nimbusds.jose.util.ResourceRetriever;
import io.latchkey.certificates.TlsHandshakeDiagnostics;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** The HTTP client for the identity provider. Thread-safe; all methods block. */
final class OidcHttpClient implements ResourceRetriever {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    /** A user may be in 10,000 groups. */
    private static final int BYTES_MAX = 4 << 20;

    private static final int ERROR_LENGTH_MAX = 400;

    private final HttpClient http;

    /** @param tls the trust configuration, or null for the JVM truststore */
    OidcHttpClient(@Nullable SSLContext tls) {
        HttpClient.Builder builder = HttpClient.newBuilder().connectTimeout(TIMEOUT);
        http = (tls == null ? builder : builder.sslContext(tls)).build();
    }

    /** Formats an OAuth error for logs and users. */
    static String formatError(String error, @Nullable String description) {
        String text = description == null ? error : error + ": " + description;
        String line = text.replaceAll("[\\p{Cntrl}\\s]+", " ").strip();
        return line.length() > ERROR_LENGTH_MAX ? line.substring(0, ERROR_LENGTH_MAX) + "..." : line;
    }

    static HttpRequest.Builder requestTo(String address) throws OidcSignInException {
        try {
            return HttpRequest.newBuilder(URI.create(address));
        } catch (IllegalArgumentException e) {
            throw OidcSignInException.misconfigured("invalid identity provider URL '" + address + "'");
        }
    }

    ProviderResponse fetch(HttpRequest.Builder request) throws OidcSignInException {
        URI address = request.build().uri();
        try {
            return send(request);
        } catch (SSLException e) {
            throw OidcSignInException.unreachable(
                    "TLS handshake with " + address.getHost() + " failed: " + TlsHandshakeDiagnostics.describe(e)
                            + "; set http.oidcCa to the CA that signed its certificate",
                    e);
        } catch (IOException e) {
            throw OidcSignInException.unreachable(address.getHost() + " is not responding: " + reason(e), e);
        }
    }

    private static String reason(IOException e) {
        return e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
    }

    private ProviderResponse send(HttpRequest.Builder request) throws IOException {
        try {
            HttpResponse<InputStream> response =
                    http.send(request.timeout(TIMEOUT).build(), BodyHandlers.ofInputStream());
            try (InputStream body = response.body()) {
                byte[] bytes = body.readNBytes(BYTES_MAX + 1);
                if (bytes.length > BYTES_MAX) {
                    throw new IOException("the response exceeds " + (BYTES_MAX >> 20) + " MiB");
                }
                return new ProviderResponse(response.statusCode(), new String(bytes, StandardCharsets.UTF_8));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    /** Fetches the provider's keys, with the same timeout as other requests. */
    @Override
    public Resource retrieveResource(URL url) throws IOException {
        ProviderResponse response = send(HttpRequest.newBuilder(URI.create(url.toString())));
        if (!response.isOk()) {
            throw new IOException(url + " returned status " + response.status());
        }
        return new Resource(response.body(), "application/json");
    }
}
