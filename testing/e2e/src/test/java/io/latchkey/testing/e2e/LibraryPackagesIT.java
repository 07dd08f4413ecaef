package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Repository;
import io.latchkey.client.testing.Tools;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the test suites of the Python and Node.js libraries, and uses their packages outside the checkout. */
@Tag("e2e")
class LibraryPackagesIT {
    private static final Path PYTHON = Repository.ROOT.resolve("integrations/python");
    private static final Path NODE = Repository.ROOT.resolve("integrations/node");

    @TempDir
    Path dir;

    private Program start(String name, String script, String api) {
        Stream.of("python3", "node", "npm").forEach(Tools::require);
        Map<String, String> environment = Map.of(
                "LATCHKEY_API",
                api,
                "PYTHONDONTWRITEBYTECODE",
                "1",
                "PYTHON",
                PYTHON.toString(),
                "NODE",
                NODE.toString(),
                "WORK",
                dir.toString());
        return Program.start(dir.resolve(name + ".out"), List.of("bash", "-euc", script), environment);
    }

    private static void assertSucceeds(Program program) throws InterruptedException {
        assertThat(program.awaitExit()).as(program.output()).isZero();
    }

    @Test
    void python_and_node_test_suites_pass() throws Exception {
        try (Cluster cluster = Cluster.started(dir, 1);
                Program python = start("python", "cd \"$PYTHON\"; python3 -m unittest discover tests", cluster.api(1));
                Program node = start("node", "cd \"$NODE\"; node --test test/*.test.mjs", cluster.api(1))) {
            assertSucceeds(python);
            assertSucceeds(node);
        }
    }

    @Test
    void token_file_test_suites_pass() throws Exception {
        try (Cluster cluster = Cluster.startedWithHttp(dir, 1, "adminKey: key-of-the-administrator");
                Program suites = start("token-file", """
                        export LATCHKEY_SECURED_API=$LATCHKEY_API LATCHKEY_SECURED_ADMIN_KEY=key-of-the-administrator
                        cd "$PYTHON"
                        python3 -m unittest discover tests -p test_credentials.py
                        node "$NODE/test/credentials.test.mjs"
                        """, cluster.api(1))) {
            assertSucceeds(suites);
        }
    }

    @Test
    void the_wheel_of_a_pre_release_is_a_typed_package_that_can_be_vendored() throws Exception {
        try (Program program = start("wheel", """
                cd "$WORK"
                PYTHONPATH=$PYTHON/backend python3 -c 'import latchkey_build; latchkey_build.build_sdist(".")'
                tar -xzf latchkey_client-*.tar.gz --one-top-level=sdist --strip-components=1
                PYTHONPATH=sdist/backend python3 -c 'import latchkey_build; latchkey_build.write_wheel(".", "1.0.0-rc.1")'
                python3 -m zipfile -e latchkey_client-1.0.0rc1-py3-none-any.whl .
                test -f latchkey/py.typed
                grep -q '^Requires-Dist: cryptography.*; extra == "cipher"$' latchkey_client-*.dist-info/METADATA
                python3 -c 'import latchkey; latchkey.AsyncClient()'
                mkdir vendor && mv latchkey vendor
                python3 -c 'from vendor import latchkey; latchkey.AsyncClient()'
                """, "")) {
            assertSucceeds(program);
        }
    }

    @Test
    void the_npm_package_exports_the_same_classes_to_import_and_require() throws Exception {
        try (Program program = start("npm", """
                cd "$WORK"
                mkdir -p node_modules/latchkey
                npm pack --silent --cache cache "$NODE"
                tar -xzf latchkey-*.tgz -C node_modules/latchkey --strip-components=1
                (cd node_modules/latchkey && ls README.md LICENSE latchkey.d.cts latchkey.d.mts)
                node -e 'import("latchkey").then((esm) => {
                  for (const path of ["latchkey", "./node_modules/latchkey/latchkey.cjs"]) {
                    assert.deepStrictEqual({ ...require(path) }, { ...esm });
                  }
                  new (require("latchkey").Client)().lock("report");
                })'
                """, "")) {
            assertSucceeds(program);
        }
    }
}
