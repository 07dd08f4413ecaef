package io.latchkey.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class BenchMainTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private int run(String... args) {
        List<String> line = new ArrayList<>(List.of("--jar", "missing.jar", "--jvm-options", "missing.options"));
        line.addAll(List.of(args));
        CommandLine tool =
                BenchMain.commandLine().setOut(new PrintWriter(out, true)).setErr(new PrintWriter(err, true));
        return tool.execute(line.toArray(String[]::new));
    }

    @Test
    void help_shows_examples() {
        assertThat(run("--help")).isZero();
        assertThat(out.toString()).contains("Examples:", "--versus-zookeeper --nodes 1,3", "Exit codes:");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
                    writes                                     | --target or --versus-zookeeper is required
                    --target a:1                               | a suite is required: reads, mixed
                    --target a:1 sings                         | unknown suite 'sings'
                    --target a writes                          | 'a' is not HOST:PORT
                    --target a:70000 writes                    | 'a:70000' is not HOST:PORT
                    --target a:1,,b:2 writes                   | '' is not HOST:PORT
                    --versus-zookeeper --target a:1 writes     | cannot be combined with --target
                    --versus-zookeeper --nodes 2 writes        | --nodes must be 1, 3 or 1,3, but is 2
                    --target a:1 --rounds 0 writes             | --rounds must be between 1 and 1000, but is 0
                    --target a:1 --seconds 60 writes           | --seconds must be between 0.1 and 10, but is 60
                    --target latchkey --dir /no/where writes   | --dir /no/where is not a directory
                    allocation --of etcd                       | --of must be latchkey or zookeeper, but is etcd
                    allocation --nodes 2                       | --nodes must be 1 or 3, but is 2
                    failover --kills 0 --freezes 0             | one of them must be positive
                    failover --of etcd                         | --of must be latchkey or zookeeper, but is etcd
                    sessions --count 0                         | --count must be at least 3, but is 0
                    sessions --seconds 0                       | --seconds must be at least 1, but is 0
                    sessions --of etcd                         | --of must be latchkey or zookeeper, but is etcd
                    tail --nodes 5                             | --nodes must be 1 or 3, but is 5
                    --target redis --nodes 3 waiting           | with redis, --nodes must be 1
                    failover --dir /no/where                   | --dir /no/where is not a directory
                    --target etcd writes delivery              | with etcd, the only suites are: delivery, waiting
                    --target a:1 --against etcd all            | with etcd, the only suites are: delivery, waiting
                    cli --rounds 0                             | --rounds must be between 1 and 1000, but is 0
                    cold --seconds 7                           | --seconds must be a positive multiple of 5, but is 7
                    comprae main                               | unknown command or suite 'comprae'
                    compare                                    | Missing required parameter: 'COMMIT'
                    growth cobol/                              | no case is named 'cobol/'
                    growth --scale 0                           | --scale must be above 0
                    nacos /no/where                            | must be an unpacked Nacos 3 distribution
                    nacos /no/where --nodes 2                  | --nodes must be 1 or 3, but is 2
                    push --rounds 0                            | --rounds must be between 1 and 1000, but is 0
                    redisson --warm-up -1                      | --warm-up must be between 0 and 600
                    --no-such-option writes                    | Unknown option
                    """)
    void invalid_arguments_print_a_one_line_usage_error(String args, String message) {
        assertThat(run(args.split(" "))).isEqualTo(2);
        assertThat(err.toString().lines()).singleElement().asString().contains(message);
    }

    /** The first user is created over HTTP. */
    @Test
    void baseline_for_a_server_with_users_has_http_enabled() {
        assertThat(ServerProcessLauncher.counterpartOf("latchkey-with-users", "latchkey"))
                .isEqualTo("latchkey-with-http");
        assertThat(ServerProcessLauncher.counterpartOf("latchkey", "latchkey-with-users"))
                .isEqualTo("latchkey-with-users");
        assertThat(ServerProcessLauncher.counterpartOf("zookeeper", "latchkey")).isEqualTo("latchkey");
    }

    @Test
    void unreachable_target_reports_a_connection_error() {
        assertThat(run("--target", "127.0.0.1:1", "reads")).isEqualTo(1);
        assertThat(err.toString()).startsWith("latchkey-bench: cannot connect to");
    }

    @Test
    void missing_etcd_binary_prints_installation_advice() {
        assertThat(run("--target", "etcd", "--etcd", "/no/etcd", "delivery")).isEqualTo(1);
        assertThat(err.toString()).contains("cannot run '/no/etcd'", "apt-get install etcd-server", "--etcd FILE");
    }

    @Test
    void missing_jar_prints_build_advice() {
        assertThat(run("--target", "latchkey", "reads")).isEqualTo(1);
        assertThat(err.toString()).contains("missing.jar", "build it with");
    }
}
