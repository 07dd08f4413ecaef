package io.latchkey.certificates;

import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.Certificate;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import org.jspecify.annotations.Nullable;

/** Explains TLS handshake failures, for which Java often reports only that a check failed. */
public final class TlsHandshakeDiagnostics {
    /** Part of the reason when the peer must replace its certificate. */
    public static final String PEER_CERTIFICATE_EXPIRED = "presented by the peer has expired";

    /** Part of the reason when the peer rejects the local certificate. */
    public static final String LOCAL_CERTIFICATE_REJECTED = "the certificate presented to it";

    private static final String ALERT = "Received fatal alert: ";

    /** Java's error when OpenSSL rejects a certificate in TLS 1.3, because OpenSSL does not encrypt that alert. */
    private static final String UNENCRYPTED_ALERT = "Insufficient buffer remaining for AEAD cipher fragment (2)";

    private TlsHandshakeDiagnostics() {}

    /** Returns a one-line reason, which never echoes data sent by the peer. */
    public static String describe(Throwable failure) {
        Throwable last = failure;
        X509Certificate judged = null;
        for (Throwable each = failure; each != null && (each == failure || each != last); each = each.getCause()) {
            last = each;
            if (each instanceof CertPathValidatorException invalid) {
                judged = judged(invalid);
            } else if (each instanceof CertificateExpiredException) {
                return "the certificate" + of(judged) + " " + PEER_CERTIFICATE_EXPIRED + ": "
                        + (judged == null
                                ? each.getMessage()
                                : "it expired at " + judged.getNotAfter().toInstant());
            } else if (each instanceof CertificateNotYetValidException) {
                return "the certificate" + of(judged)
                        + " presented by the peer is not valid yet, or the local clock is wrong: "
                        + (judged == null
                                ? each.getMessage()
                                : "it is valid from " + judged.getNotBefore().toInstant());
            } else if (each instanceof CertPathBuilderException) {
                return "the peer's certificate is not signed by a trusted CA";
            }
        }
        String text = last.getMessage() == null ? last.toString() : last.getMessage();
        if (text.startsWith(ALERT)) {
            return describeAlert(text.substring(ALERT.length()));
        }
        if (text.startsWith(UNENCRYPTED_ALERT)) {
            return "the peer aborted the handshake, probably because it timed out or does not trust "
                    + LOCAL_CERTIFICATE_REJECTED;
        }
        return text.equals("Empty client certificate chain")
                ? "the peer presented no certificate from a trusted CA"
                : text;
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
    private static String describeAlert(String name) {
        return switch (name) {
            case "certificate_expired" ->
                "the peer reports that " + LOCAL_CERTIFICATE_REJECTED + " has expired (" + ALERT + name + ")";
            case "certificate_revoked" ->
                "the peer reports that " + LOCAL_CERTIFICATE_REJECTED + " is revoked (" + ALERT + name + ")";
            case "unknown_ca", "certificate_unknown", "bad_certificate" ->
                "the peer does not trust " + LOCAL_CERTIFICATE_REJECTED + " (" + ALERT + name + ")";
            case "certificate_required" -> "the peer requires a client certificate (" + ALERT + name + ")";
            default -> ALERT + name;
        };
    }
}
