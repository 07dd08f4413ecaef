package io.latchkey.certificates;

import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.Certificate;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Explains TLS handshake failures, for which Java often reports only that a check failed. */
public final class TlsHandshakeDiagnostics {
    /** What went wrong, for callers that add advice. */
    public enum Kind {
        /** The peer must replace its certificate. */
        PEER_CERTIFICATE_EXPIRED,
        LOCAL_CERTIFICATE_REJECTED,
        /** The peer ended the handshake with an alert that does not name the certificate. */
        OTHER_ALERT,
        OTHER
    }

    /** @param reason one line, which never echoes data sent by the peer */
    public record Diagnosis(Kind kind, String reason) {}

    private static final String LOCAL_CERTIFICATE = "the certificate presented to it";

    private static final String ALERT = "Received fatal alert: ";

    /** Java's error when OpenSSL rejects a certificate in TLS 1.3, because OpenSSL does not encrypt that alert. */
    private static final String UNENCRYPTED_ALERT = "Insufficient buffer remaining for AEAD cipher fragment (2)";

    private static final Diagnosis ABORTED = new Diagnosis(
            Kind.LOCAL_CERTIFICATE_REJECTED,
            "the peer aborted the handshake, probably because it timed out or does not trust " + LOCAL_CERTIFICATE);

    private static final String NO_CERTIFICATE = "the peer presented no certificate from a trusted CA";

    /** Precedes the name of the error in BoringSSL's messages. */
    private static final String BORINGSSL = ":OPENSSL_internal:";

    private TlsHandshakeDiagnostics() {}

    /** Returns a one-line reason, which never echoes data sent by the peer. */
    public static String describe(Throwable failure) {
        return diagnose(failure).reason();
    }

    /** Java and BoringSSL report alerts only as text, which is decoded here. */
    @SuppressWarnings("ReferenceEquality")
    public static Diagnosis diagnose(Throwable failure) {
        Throwable last = failure;
        X509Certificate judged = null;
        for (Throwable each = failure; each != null && (each == failure || each != last); each = each.getCause()) {
            last = each;
            if (each instanceof CertPathValidatorException invalid) {
                judged = judged(invalid);
            } else if (each instanceof CertificateExpiredException) {
                return new Diagnosis(
                        Kind.PEER_CERTIFICATE_EXPIRED,
                        "the certificate" + of(judged) + " presented by the peer has expired: "
                                + (judged == null
                                        ? each.getMessage()
                                        : "it expired at "
                                                + judged.getNotAfter().toInstant()));
            } else if (each instanceof CertificateNotYetValidException) {
                return other("the certificate" + of(judged)
                        + " presented by the peer is not valid yet, or the local clock is wrong: "
                        + (judged == null
                                ? each.getMessage()
                                : "it is valid from " + judged.getNotBefore().toInstant()));
            } else if (each instanceof CertPathBuilderException) {
                return other("the peer's certificate is not signed by a trusted CA");
            }
        }
        String text = last.getMessage() == null ? last.toString() : last.getMessage();
        if (text.contains(BORINGSSL)) {
            return describeBoringSsl(text.substring(text.indexOf(BORINGSSL) + BORINGSSL.length()));
        }
        text = text.replaceFirst("^\\([a-z_]+\\) ", ""); // The JDK starts with the name of the alert.
        if (text.startsWith(ALERT)) {
            return describeAlert(text.substring(ALERT.length()));
        }
        if (text.startsWith(UNENCRYPTED_ALERT)) {
            return ABORTED;
        }
        return other(text.equals("Empty client certificate chain") ? NO_CERTIFICATE : text);
    }

    private static Diagnosis other(String reason) {
        return new Diagnosis(Kind.OTHER, reason);
    }

    /** @param error a name such as TLSV1_ALERT_UNKNOWN_CA */
    private static Diagnosis describeBoringSsl(String error) {
        String name = error.toLowerCase(Locale.ROOT);
        String alert = name.replaceFirst("^(sslv3|tlsv1)_(alert_)?", "");
        if (!alert.equals(name)) {
            return describeAlert(alert);
        }
        return switch (name) {
            case "peer_did_not_return_a_certificate" ->
                other(NO_CERTIFICATE
                        + "; if its key is not RSA, ECDSA P-256 or ECDSA P-384, set engine.nativeTls to auto");
            case "bad_packet_length" -> ABORTED; // OpenSSL's unencrypted alert.
            case "no_shared_cipher", "wrong_curve" -> other("no cipher suites or curves in common");
            default -> other(name.replace('_', ' '));
        };
    }

    private static @Nullable X509Certificate judged(CertPathValidatorException invalid) {
        int index = invalid.getIndex();
        if (invalid.getCertPath() == null || index < 0) {
            return null;
        }
        Certificate found = invalid.getCertPath().getCertificates().get(index);
        return found instanceof X509Certificate certificate ? certificate : null;
    }

    private static String of(@Nullable X509Certificate certificate) {
        return certificate == null
                ? ""
                : " of " + certificate.getSubjectX500Principal().getName();
    }

    /** Explains an alert received from the peer. */
    private static Diagnosis describeAlert(String name) {
        String rejection = switch (name) {
            case "certificate_expired" -> "reports that " + LOCAL_CERTIFICATE + " has expired";
            case "certificate_revoked" -> "reports that " + LOCAL_CERTIFICATE + " is revoked";
            case "unknown_ca", "certificate_unknown", "bad_certificate" -> "does not trust " + LOCAL_CERTIFICATE;
            // A client withholds a certificate whose CA the server does not list.
            case "certificate_required" -> "requires a client certificate, or does not trust " + LOCAL_CERTIFICATE;
            default -> null;
        };
        return rejection == null
                ? new Diagnosis(Kind.OTHER_ALERT, ALERT + name)
                : new Diagnosis(Kind.LOCAL_CERTIFICATE_REJECTED, "the peer " + rejection + " (" + ALERT + name + ")");
    }
}
