package io.latchkey.server.security.tls;

import io.latchkey.certificates.KeyStoreSource;
import io.latchkey.server.common.WallClock;
import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.cert.CRL;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.WeakHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/**
 * The CAs that a port trusts, and their CRLs. A changed file applies to new connections once it has been reloaded.
 * Thread-safe.
 */
final class CertificateTrustStore extends X509ExtendedTrustManager {
    private final KeyStoreSource file;
    private final @Nullable RevocationCheck revoked;
    private volatile LoadedAuthorities loaded;
    private volatile LoadedCrls lists = LoadedCrls.NOTHING;

    /** The last CRLs of removed and intermediate CAs, because a connection outlives the CA of its certificate. */
    private final List<RevocationLists.SignedCrl> retired = new CopyOnWriteArrayList<>();

    private record LoadedAuthorities(X509ExtendedTrustManager trust, Map<Path, String> contents) {}

    private record LoadedCrls(@Nullable RevocationLists lists, Map<Path, byte[]> contents) {
        static final LoadedCrls NOTHING = new LoadedCrls(null, Map.of());
    }

    private CertificateTrustStore(KeyStoreSource file, @Nullable RevocationCheck revoked, LoadedAuthorities loaded) {
        this.file = file;
        this.revoked = revoked;
        this.loaded = loaded;
    }

    /**
     * @param revoked the CRL settings, or null for none
     * @throws IOException if the file contains no usable certificate or the CRLs are invalid; the message gives the
     *     reason
     */
    static CertificateTrustStore of(KeyStoreSource file, @Nullable RevocationCheck revoked) throws IOException {
        CertificateTrustStore trust = new CertificateTrustStore(file, revoked, load(file, file.contents()));
        trust.refreshCrls();
        return trust;
    }

    /**
     * Reloads the CA file if it has changed.
     *
     * @return whether the file has changed
     * @throws IOException if the changed file is unusable, in which case the previous CAs stay trusted
     */
    boolean refresh() throws IOException {
        Map<Path, String> contents = file.contents();
        if (contents.equals(loaded.contents())) {
            return false;
        }
        LoadedAuthorities next = load(file, contents);
        RevocationLists known = lists.lists();
        X509Certificate[] remaining = next.trust().getAcceptedIssuers();
        if (known != null && !List.of(remaining).containsAll(List.of(getAcceptedIssuers()))) {
            known.lists().stream()
                    .filter(list -> !list.isSignedByOneOf(remaining))
                    .forEach(retired::add);
        }
        loaded = next;
        return true;
    }

    /**
     * Reloads the CRLs if they have changed.
     *
     * @return whether they have changed
     * @throws IOException if the changed CRLs are unusable, in which case the previous ones stay in use
     */
    boolean refreshCrls() throws IOException {
        if (revoked == null) {
            return false;
        }
        Map<Path, byte[]> contents = RevocationLists.contents(revoked.lists());
        if (RevocationLists.same(contents, lists.contents())) {
            return false;
        }
        lists = new LoadedCrls(RevocationLists.of(revoked.lists(), contents, getAcceptedIssuers()), contents);
        return true;
    }

    /** Returns when the last CA expires, after which no certificate is trusted. */
    Instant expires() {
        Instant last = Instant.MIN;
        for (X509Certificate authority : getAcceptedIssuers()) {
            Instant end = authority.getNotAfter().toInstant();
            last = end.isAfter(last) ? end : last;
        }
        return last;
    }

    /** Describes a CRL that is past its next update, or returns null if there is none. */
    @Nullable
    String outdatedCrl(Instant now) {
        RevocationLists known = lists.lists();
        return known == null ? null : known.outdated(now);
    }

    /** @throws CertificateException if a certificate is revoked, or its status is unknown in strict mode */
    void checkRevoked(X509Certificate[] chain) throws CertificateException {
        RevocationLists known = lists.lists();
        if (known != null) {
            X509Certificate[] authorities = getAcceptedIssuers();
            known.check(chain, authorities);
            for (X509Certificate shown : chain) {
                if (retired.stream().anyMatch(list -> list.crl.isRevoked(shown) && list.covers(shown, chain))
                        && known.signedBy(shown.getIssuerX500Principal(), chain, authorities).stream()
                                .noneMatch(list -> list.covers(shown, chain))) {
                    throw revocationOf(shown);
                }
            }
            if (revoked != null && revoked.strict()) {
                known.requireCurrent(chain, authorities, Instant.ofEpochMilli(WallClock.nowMs()));
            }
        }
    }

    private static CertificateException revocationOf(X509Certificate shown) {
        return new CertificateException("the certificate of " + shown.getSubjectX500Principal() + " with serial number "
                + shown.getSerialNumber().toString(16) + " is revoked");
    }

    private static LoadedAuthorities load(KeyStoreSource file, Map<Path, String> contents) throws IOException {
        try {
            TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init(file.trustStore(contents));
            for (TrustManager manager : factory.getTrustManagers()) {
                if (manager instanceof X509ExtendedTrustManager trust && trust.getAcceptedIssuers().length > 0) {
                    return new LoadedAuthorities(trust, contents);
                }
            }
        } catch (GeneralSecurityException e) {
            throw new IOException(file + ": " + e.getMessage(), e);
        }
        throw new IOException(file + " contains no trusted certificate");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return loaded.trust().getAcceptedIssuers();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        loaded.trust().checkClientTrusted(chain, authType);
        checkRevoked(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        loaded.trust().checkClientTrusted(chain, authType, socket);
        checkRevoked(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        try {
            loaded.trust().checkClientTrusted(chain, authType, engine);
            checkRevoked(chain);
        } catch (CertificateException e) {
            throw engine instanceof ReferenceCountedOpenSslEngine ? BoringSsl.withAlert(e) : e;
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        loaded.trust().checkServerTrusted(chain, authType);
        checkRevoked(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        loaded.trust().checkServerTrusted(chain, authType, socket);
        checkRevoked(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        try {
            loaded.trust().checkServerTrusted(chain, authType, engine);
            checkRevoked(chain);
        } catch (CertificateException e) {
            throw engine instanceof ReferenceCountedOpenSslEngine ? BoringSsl.withAlert(e) : e;
        }
    }

    /**
     * A snapshot of the certificate revocation lists (CRLs). Thread-safe.
     *
     * <p>Java's built-in check is unsuitable: once a CRL is out of date, it either accepts the listed certificates or
     * rejects all certificates.
     */
    record RevocationLists(Path location, List<SignedCrl> lists) {
        private static final long BYTES_MAX = 64L << 20;

        /**
         * Reads the file, or every file in the directory. Hidden files, which mounted secrets contain, are skipped.
         *
         * @throws IOException if there is no content, or too much
         */
        static Map<Path, byte[]> contents(Path location) throws IOException {
            Map<Path, byte[]> contents = new TreeMap<>();
            long bytes = 0;
            for (Path file : files(location)) {
                bytes += Files.size(file);
                if (bytes > BYTES_MAX) {
                    throw new IOException(location + ": the CRLs exceed the limit of " + (BYTES_MAX >> 20) + " MiB");
                }
                contents.put(file, Files.readAllBytes(file));
            }
            if (contents.isEmpty()) {
                throw new IOException(location + " contains no CRL file");
            }
            return contents;
        }

        private static List<Path> files(Path location) throws IOException {
            if (!Files.isDirectory(location)) {
                return List.of(location);
            }
            try (Stream<Path> files = Files.list(location)) {
                return files.filter(file -> !file.getFileName().toString().startsWith(".") && Files.isRegularFile(file))
                        .toList();
            }
        }

        static boolean same(Map<Path, byte[]> some, Map<Path, byte[]> others) {
            return some.keySet().equals(others.keySet())
                    && some.keySet().stream().allMatch(file -> Arrays.equals(some.get(file), others.get(file)));
        }

        /**
         * @param authorities the trusted CAs
         * @throws IOException if a file contains no CRL, or a trusted CA has signed none of the CRLs in its name
         */
        static RevocationLists of(Path location, Map<Path, byte[]> contents, X509Certificate[] authorities)
                throws IOException {
            List<SignedCrl> lists = new ArrayList<>();
            for (Map.Entry<Path, byte[]> file : contents.entrySet()) {
                for (X509CRL list : read(file.getKey(), file.getValue())) {
                    lists.add(new SignedCrl(file.getKey(), list));
                }
            }
            RevocationLists all = new RevocationLists(location, List.copyOf(lists));
            try {
                for (X509Certificate authority : authorities) {
                    all.signedBy(authority.getSubjectX500Principal(), new X509Certificate[0], authorities);
                }
            } catch (CertificateException e) {
                throw new IOException(e.getMessage(), e);
            }
            return all;
        }

        /**
         * Returns the issuer's CRLs. A new CA often has the subject of the CA that it replaces, whose CRL is skipped.
         *
         * @throws CertificateException if there are CRLs in the issuer's name, but it has signed none of them
         */
        private List<SignedCrl> signedBy(X500Principal issuer, X509Certificate[] chain, X509Certificate[] authorities)
                throws CertificateException {
            List<SignedCrl> named =
                    lists.stream().filter(list -> list.isOf(issuer)).toList();
            List<SignedCrl> signed = named.stream()
                    .filter(list -> list.isSignedByOneOf(authorities) || list.isSignedByOneOf(chain))
                    .toList();
            if (signed.isEmpty() && !named.isEmpty()) {
                throw new CertificateException(named.get(0) + " is not signed by that CA");
            }
            return signed;
        }

        private static List<X509CRL> read(Path file, byte[] bytes) throws IOException {
            List<X509CRL> lists = new ArrayList<>();
            try {
                Collection<? extends CRL> found =
                        CertificateFactory.getInstance("X.509").generateCRLs(new ByteArrayInputStream(bytes));
                found.forEach(list -> lists.add((X509CRL) list));
            } catch (GeneralSecurityException e) {
                throw new IOException("cannot read the CRL " + file + ": " + e.getMessage(), e);
            }
            if (lists.isEmpty()) {
                throw new IOException(file + " contains no CRL in PEM or DER format");
            }
            return lists;
        }

        /**
         * @param chain a presented chain that is otherwise trusted
         * @throws CertificateException if a certificate is revoked; the message identifies it
         */
        void check(X509Certificate[] chain, X509Certificate[] authorities) throws CertificateException {
            for (X509Certificate shown : chain) {
                for (SignedCrl list : signedBy(shown.getIssuerX500Principal(), chain, authorities)) {
                    if (list.crl.isRevoked(shown)) {
                        throw revocationOf(shown);
                    }
                }
            }
        }

        /**
         * Requires a current CRL for each issuer. CA certificates need none, because they are trusted directly.
         *
         * @param chain a chain that passed {@link #check}
         * @throws CertificateException if an issuer has no CRL, or only an outdated one
         */
        void requireCurrent(X509Certificate[] chain, X509Certificate[] authorities, Instant now)
                throws CertificateException {
            for (X509Certificate shown : chain) {
                X500Principal signer = shown.getIssuerX500Principal();
                if (!List.of(authorities).contains(shown)
                        && signedBy(signer, chain, authorities).stream()
                                .noneMatch(list -> !list.isOverdue(now) && list.covers(shown, chain))) {
                    throw new CertificateException(
                            "cannot determine whether the certificate of " + shown.getSubjectX500Principal()
                                    + " is revoked: " + location + " has no current CRL from " + signer);
                }
            }
        }

        /** Describes a CRL that is past its next update, or returns null if there is none. */
        @Nullable
        String outdated(Instant now) {
            for (SignedCrl list : lists) {
                if (list.isOverdue(now)) {
                    return list + " was due for an update at "
                            + list.crl.getNextUpdate().toInstant();
                }
            }
            return null;
        }

        @Override
        public String toString() {
            return location.toString();
        }

        /** A CRL that caches the key that signed it. */
        private static final class SignedCrl {
            private final Path file;
            private final X509CRL crl;
            private volatile @Nullable PublicKey signer;

            /** The keys of other CAs with the same name, because a verification costs milliseconds of an event loop. */
            private final Set<PublicKey> otherKeys =
                    Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

            SignedCrl(Path file, X509CRL crl) {
                this.file = file;
                this.crl = crl;
            }

            boolean isOverdue(Instant now) {
                return crl.getNextUpdate() != null
                        && crl.getNextUpdate().toInstant().isBefore(now);
            }

            boolean isOf(X500Principal authority) {
                return crl.getIssuerX500Principal().equals(authority);
            }

            boolean isSignedByOneOf(X509Certificate[] authorities) {
                for (X509Certificate authority : authorities) {
                    if (isOf(authority.getSubjectX500Principal()) && isSignedBy(authority.getPublicKey())) {
                        return true;
                    }
                }
                return false;
            }

            /** Returns whether the key that signed this CRL also signed the certificate. */
            boolean covers(X509Certificate certificate, X509Certificate[] chain) {
                if (signer == null && !isSignedByOneOf(chain)) {
                    return false;
                }
                try {
                    certificate.verify(Objects.requireNonNull(signer));
                    return true;
                } catch (GeneralSecurityException e) {
                    return false;
                }
            }

            private boolean isSignedBy(PublicKey key) {
                if (key.equals(signer)) {
                    return true;
                } else if (otherKeys.contains(key)) {
                    return false;
                }
                try {
                    crl.verify(key);
                    signer = key;
                    return true;
                } catch (GeneralSecurityException e) {
                    otherKeys.add(key);
                    return false;
                }
            }

            @Override
            public String toString() {
                return "the CRL of " + crl.getIssuerX500Principal() + " in " + file;
            }
        }
    }
}
