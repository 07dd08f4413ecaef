package io.latchkey.client.testing;

import java.nio.file.Files;
import java.nio.file.Path;

/** Locates files of the source tree, whichever module a test runs in. */
public final class Repository {
    public static final Path ROOT = findRoot();
    public static final Path DISTRIBUTION = ROOT.resolve("distribution");

    private Repository() {}

    private static Path findRoot() {
        Path start = Path.of("").toAbsolutePath();
        for (Path dir = start; dir != null; dir = dir.getParent()) {
            if (Files.isRegularFile(dir.resolve("zab-engine/pom.xml"))) {
                return dir;
            }
        }
        throw new IllegalStateException(start + " is not inside the Latchkey source tree");
    }
}
