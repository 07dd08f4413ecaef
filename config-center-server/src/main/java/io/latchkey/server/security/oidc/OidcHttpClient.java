package io.latchkey.server.security.oidc;

import com.nimbusds.jose.util.Resource;
import com.nimbusds.jose.util.ResourceRetriever;
import io.latchkey.certificates.TlsHandshakeDiagnostics;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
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

/** Sends requests to the provider. All methods block; any thread. */
final class OidcHttpClient implements ResourceRetriever {
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    /** Somebody may be in ten thousand groups. */
    private static final int BYTES_MAX = 4 << 20;

    private static final int WORDS_MAX = 400;

    private final HttpClient http;

    /** @param status of HTTP */
    record Answer(int status, String body) {
        boolean isOk() {
            return status == 200;
        }

        JsonObject json() throws OidcProvider.Refused {
            try {
                return new JsonObject(body);
            } catch (DecodeException e) {
                throw OidcProvider.Refused.setUpWrongly("the identity provider's response is not valid JSON");
            }
        }

        /** The error that it names, with its reason, in one line; or the status. */
        String error() {
            try {
                JsonObject json = new JsonObject(body);
                if (json.getValue("error") instanceof String error) {
                    return words(error, json.getString("error_description"));
                }
            } catch (DecodeException | ClassCastException e) {
                return "status " + status; // a page for people
            }
            return "status " + status;
        }
    }

    /** @param tls tells whom to trust; null for those whom Java trusts */
    OidcHttpClient(@Nullable SSLContext tls) {
        HttpClient.Builder builder = HttpClient.newBuilder().connectTimeout(PATIENCE);
        http = (tls == null ? builder : builder.sslContext(tls)).build();
    }

    /** An error of OAuth, for a log and for people. */
    static String words(String error, @Nullable String description) {
        String text = description == null ? error : error + ": " + description;
        String line = text.replaceAll("[\\p{Cntrl}\\s]+", " ").strip();
        return line.length() > WORDS_MAX ? line.substring(0, WORDS_MAX) + "..." : line;
    }

    static HttpRequest.Builder to(String address) throws OidcProvider.Refused {
        try {
            return HttpRequest.newBuilder(URI.create(address));
        } catch (IllegalArgumentException e) {
            throw OidcProvider.Refused.setUpWrongly("invalid identity provider URL '" + address + "'");
        }
    }

    Answer ask(HttpRequest.Builder request) throws OidcProvider.Refused {
        URI address = request.build().uri();
        try {
            return send(request);
        } catch (SSLException e) {
            throw OidcProvider.Refused.unreachable(
                    "TLS handshake with " + address.getHost() + " failed: " + TlsHandshakeDiagnostics.why(e)
                            + "; set http.oidcAuthority to the CA that signed its certificate",
                    e);
        } catch (IOException e) {
            throw OidcProvider.Refused.unreachable(address.getHost() + " is not responding: " + reason(e), e);
        }
    }

    private static String reason(IOException e) {
        return e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
    }

    private Answer send(HttpRequest.Builder request) throws IOException {
        try {
            HttpResponse<InputStream> answer =
                    http.send(request.timeout(PATIENCE).build(), BodyHandlers.ofInputStream());
            try (InputStream body = answer.body()) {
                byte[] bytes = body.readNBytes(BYTES_MAX + 1);
                if (bytes.length > BYTES_MAX) {
                    throw new IOException("the response exceeds " + (BYTES_MAX >> 20) + " MiB");
                }
                return new Answer(answer.statusCode(), new String(bytes, StandardCharsets.UTF_8));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    /** For the provider's keys, which may take as long as all else. */
    @Override
    public Resource retrieveResource(URL url) throws IOException {
        Answer answer = send(HttpRequest.newBuilder(URI.create(url.toString())));
        if (!answer.isOk()) {
            throw new IOException(url + " returned status " + answer.status());
        }
        return new Resource(answer.body(), "application/json");
    }
}
