package io.latchkey.cli.cluster;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class EncryptedSpoolTest {
    @Test
    @Tag("access-70")
    void the_file_is_private_holds_no_plaintext_and_is_deleted() throws Exception {
        Path file;
        try (EncryptedSpool spool = new EncryptedSpool()) {
            file = spool.path();
            for (String content : new String[] {"a longer first attempt", "db.password=secret"}) {
                try (OutputStream out = spool.write()) {
                    out.write(content.getBytes(ISO_8859_1));
                }
            }
            try (InputStream in = spool.read()) {
                assertThat(new String(in.readAllBytes(), ISO_8859_1)).isEqualTo("db.password=secret");
            }
            assertThat(Files.readString(file, ISO_8859_1)).doesNotContain("secret");
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                    .isEqualTo("rw-------");
            assertThat(file).hasParent(Path.of(System.getProperty("java.io.tmpdir")));
        }
        assertThat(file).doesNotExist();
    }
}
