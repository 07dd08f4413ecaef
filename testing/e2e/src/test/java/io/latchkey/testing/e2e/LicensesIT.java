package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Repository;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The executable jar lists the license of every bundled artifact, and contains the license texts. */
@Tag("e2e")
class LicensesIT {
    private static final String LIST = "META-INF/licenses/README.txt";
    private static final Pattern ENTRY = Pattern.compile("(?m)^([a-z][\\w.-]+):([\\w*-]+) +([^(\\n]+)");

    private static JarFile program;

    /** @param directory the path of an artifact or a group in the local repository */
    private record Entry(String directory, List<String> licences) {
        boolean isOf(String jar) {
            return jar.contains("/" + directory + "/");
        }
    }

    @BeforeAll
    static void open() throws IOException {
        program = new JarFile(Program.JAR.toFile());
    }

    @AfterAll
    static void close() throws IOException {
        program.close();
    }

    private static String text(String name) throws IOException {
        JarEntry entry = program.getJarEntry(name);
        assertThat(entry).as(name).isNotNull();
        try (InputStream in = program.getInputStream(entry)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static List<Entry> entries() throws IOException {
        List<Entry> entries = new ArrayList<>();
        Matcher matcher = ENTRY.matcher(text(LIST));
        while (matcher.find()) {
            String group = matcher.group(1).replace('.', '/');
            String artifact = matcher.group(2);
            List<String> licences = List.of(matcher.group(3).strip().split(", "));
            entries.add(new Entry(artifact.equals("*") ? group : group + "/" + artifact, licences));
        }
        return entries;
    }

    /** Returns the third-party jars whose classes are in the executable jar. */
    private static List<String> bundled() throws IOException {
        List<String> bundled = new ArrayList<>();
        for (String element : System.getProperty("java.class.path").split(File.pathSeparator)) {
            boolean own =
                    element.contains("/io/latchkey/") || Path.of(element).startsWith(Repository.ROOT.toRealPath());
            if (element.endsWith(".jar") && !own && isBundled(element)) {
                bundled.add(element);
            }
        }
        return bundled;
    }

    private static boolean isBundled(String path) throws IOException {
        try (JarFile jar = new JarFile(path)) {
            return jar.stream()
                    .map(JarEntry::getName)
                    .filter(name -> name.endsWith(".class") && !name.endsWith("module-info.class"))
                    .anyMatch(name -> program.getJarEntry(name) != null);
        }
    }

    @Test
    void license_list_matches_the_bundled_artifacts_exactly() throws IOException {
        List<Entry> entries = entries();
        TreeSet<String> used = new TreeSet<>();
        List<String> bundled = bundled();
        assertThat(bundled).hasSizeGreaterThan(20);
        for (String jar : bundled) {
            assertThat(entries).as(jar + " in " + LIST).anyMatch(entry -> entry.isOf(jar));
            entries.stream().filter(entry -> entry.isOf(jar)).forEach(entry -> used.add(entry.directory()));
        }
        assertThat(entries).extracting(Entry::directory).allMatch(used::contains);
    }

    @Test
    void every_listed_license_has_its_text() throws IOException {
        assertThat(text("META-INF/LICENSE")).contains("Apache License", "END OF TERMS AND CONDITIONS");
        for (Entry entry : entries()) {
            for (String licence : entry.licences()) {
                if (!licence.equals("Apache-2.0")) {
                    assertThat(text("META-INF/licenses/" + licence + ".txt")).hasSizeGreaterThan(1_000);
                }
            }
        }
    }

    /** Apache-2.0 requires the NOTICE files of bundled artifacts to be redistributed. */
    @Test
    void copyright_notices_of_bundled_artifacts_are_included() throws IOException {
        String own = text("META-INF/NOTICE");
        for (String jar : bundled()) {
            for (String line : notice(jar).lines().toList()) {
                if (line.startsWith("Copyright")) {
                    assertThat(own).as("the notice of " + jar).contains(line);
                }
            }
        }
    }

    private static String notice(String path) throws IOException {
        try (JarFile jar = new JarFile(path)) {
            StringBuilder text = new StringBuilder();
            for (JarEntry entry : jar.stream().toList()) {
                if (entry.getName().startsWith("META-INF/NOTICE")) {
                    text.append(new String(jar.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8));
                }
            }
            return text.toString();
        }
    }
}
