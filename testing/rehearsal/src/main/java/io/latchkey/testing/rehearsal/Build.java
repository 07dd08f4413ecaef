package io.latchkey.testing.rehearsal;

import io.latchkey.testing.faults.cluster.Distribution;
import io.latchkey.zab.disk.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * One version of Latchkey.
 *
 * @param sources a built clone, which provides the client libraries and the Spring Boot sample
 * @param archive its unpacked release archive
 */
record Build(Path sources, Path archive, Distribution servers) {
    /** The commit from which the rehearsal upgrades, and to which it downgrades. */
    static final String RELEASED = "1f6f61ef4";

    /** Nine processes share this machine, so they do without the optimizing compiler. */
    static final String JVM_OPTION = "-XX:TieredStopAtLevel=1";

    static Build unpack(Path sources, Path archive) throws IOException, InterruptedException {
        Files.createDirectories(archive);
        sh(
                "tar -xzf \"$1\"/distribution/target/latchkey-*.tar.gz --no-same-owner --strip-components=1 -C \"$2\"",
                sources,
                archive);
        // Commands and servers each need an AOT cache, which takes seconds on one core.
        // The training run of the earlier release hangs if the common pool has only one worker. That release
        // rejects the option, but only after it has created the cache.
        sh("""
                LATCHKEY_COMMAND_JAVA_OPTS=-XX:ActiveProcessorCount=4 "$2/bin/latchkey" --create-cache &
                "$2/bin/latchkey" server --create-cache &
                wait
                """, sources, archive);
        return new Build(sources, archive, Distribution.unmodified(archive, "-Xmx1g " + JVM_OPTION));
    }

    /** Builds {@link #RELEASED} from the history of the clone, unless an earlier run has, and returns its sources. */
    static Path released(Path home) throws IOException, InterruptedException {
        Path sources = Files.createDirectories(home.resolve("target/rehearsal").resolve(RELEASED));
        if (!Files.exists(sources.resolve("built"))) {
            // In a user namespace, Maven would look for its repository in root's home directory.
            sh("""
                    cd "$2"
                    git -C "$1" archive -o "$2/sources.tar" "${2##*/}"
                    tar -xf sources.tar --no-same-owner
                    MAVEN_OPTS="-Duser.home=$HOME $MAVEN_OPTS" mvn -B -ntp -q -Dquick -DskipTests -Djdeb.skip \\
                      -pl distribution,samples/spring-boot -am package
                    touch built
                    """, home, sources);
        }
        return sources;
    }

    private static void sh(String script, Path first, Path second) throws IOException, InterruptedException {
        Shell.run("sh", "-ec", script, "sh", first.toString(), second.toString());
    }
}
