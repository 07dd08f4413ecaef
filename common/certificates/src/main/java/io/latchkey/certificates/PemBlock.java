package io.latchkey.certificates;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One block of a PEM file. The JDK's {@code PEMDecoder} is still a preview API.
 *
 * @param label the type, as in the BEGIN line
 * @param body the headers and the data
 */
record PemBlock(String label, String body) {
    private static final String MARK = "-----BEGIN ";
    private static final Pattern BLOCK =
            Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----(.*?)-----END \\1-----", Pattern.DOTALL);
    private static final Pattern HEADERS_AND_SPACE = Pattern.compile("(?m)^.*:.*|\\s");
    private static final Pattern ENCRYPTION = Pattern.compile("DEK-Info:\\s*([^,\\s]*)\\s*,\\s*(\\S*)");

    /** File types that are commonly mistaken for a certificate or its key. */
    private static final Map<String, String> MISTAKEN_TYPES = Map.of(
            "CERTIFICATE REQUEST", "a certificate signing request (CSR)",
            "NEW CERTIFICATE REQUEST", "a certificate signing request (CSR)",
            "PUBLIC KEY", "a public key",
            "OPENSSH PRIVATE KEY", "an OpenSSH key; convert it with 'ssh-keygen -p -m PEM -f FILE'",
            "DSA PRIVATE KEY", "a DSA key, which TLS no longer supports",
            "X509 CRL", "a certificate revocation list (CRL)");

    /**
     * Returns the blocks, or none if the text is not in PEM format.
     *
     * @throws IOException if the text is truncated
     */
    static List<PemBlock> of(String text) throws IOException {
        List<PemBlock> blocks = new ArrayList<>();
        Matcher found = BLOCK.matcher(text);
        int end = 0;
        while (found.find()) {
            blocks.add(new PemBlock(found.group(1), found.group(2)));
            end = found.end();
        }
        int rest = text.indexOf(MARK, end);
        if (rest >= 0) {
            throw new IOException("the file is truncated: '"
                    + text.substring(rest).lines().findFirst().orElse("") + "' has no END line");
        }
        return blocks;
    }

    /** Returns the DER data, decrypted if the headers specify a cipher. */
    byte[] bytes(@Nullable String password) throws IOException {
        try {
            byte[] bytes =
                    Base64.getDecoder().decode(HEADERS_AND_SPACE.matcher(body).replaceAll(""));
            Matcher encryption = ENCRYPTION.matcher(body);
            return encryption.find()
                    ? PrivateKeyDecryptor.decryptTraditional(encryption.group(1), encryption.group(2), bytes, password)
                    : bytes;
        } catch (IllegalArgumentException e) {
            throw new IOException("the block '" + MARK + label + "-----' is corrupt: " + e.getMessage(), e);
        }
    }

    boolean isCertificate() {
        return label.endsWith("CERTIFICATE");
    }

    boolean isCertificateBundle() {
        return label.equals("PKCS7") || label.equals("CMS");
    }

    boolean isKey() {
        return label.endsWith("PRIVATE KEY") && !MISTAKEN_TYPES.containsKey(label);
    }

    /** Describes the block for a user who expected something else in the file. */
    @Override
    public String toString() {
        if (isCertificate()) {
            return "a certificate";
        }
        return isKey() ? "a private key" : MISTAKEN_TYPES.getOrDefault(label, "'" + label + "'");
    }
}
