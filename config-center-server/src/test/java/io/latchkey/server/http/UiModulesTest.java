package io.latchkey.server.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Which modules go into which bundle. The admin UI's tests run the bundles. */
class UiModulesTest {
    private static final List<String> ENTRY_POINTS = List.of("js/app.js");

    private static Map<String, String> link(String app, String... others) {
        Map<String, String> sources = new HashMap<>(Map.of("js/app.js", app));
        for (int i = 0; i < others.length; i += 2) {
            sources.put(others[i], others[i + 1]);
        }
        return ModuleBundler.link(sources, ENTRY_POINTS);
    }

    @Test
    void bundle_orders_each_module_after_its_dependencies() {
        Map<String, String> linked = link(
                """
                // the page
                import { html } from '../vendor/ui.js';
                import { a as first } from './parts/a.js';
                import './parts/b.js';
                await first(html);
                """,
                "js/parts/a.js",
                "import * as b from './b.js';\nexport const a = () => b.b;\n",
                "js/parts/b.js",
                "/** Says so. */\nexport function b() { return new URL('x', import.meta.url); }\n");
        assertThat(linked).containsOnlyKeys("js/app.js");
        assertThat(linked.get("js/app.js"))
                .startsWith("import * as $0 from './../vendor/ui.js';")
                .doesNotContain("the page", "Says so")
                .contains("const { a: first } = $modules['js/parts/a.js'];", "const { html } = $0;")
                .contains("new URL('./../js/parts/b.js', import.meta.url).href")
                .containsSubsequence(
                        "$modules['js/parts/b.js'] ??=", "$modules['js/parts/a.js'] ??=", "await first(html);");
    }

    @Test
    void dynamic_import_gets_its_own_bundle_without_already_loaded_modules() {
        Map<String, String> linked = link(
                "import { a } from './a.js';\nimport('./page.js').then(a);\n",
                "js/a.js",
                "export const a = 1;\n",
                "js/page.js",
                "import { a } from './a.js';\nimport { c } from './c.js';\nexport const page = () => import('./more.js');\n",
                "js/c.js",
                "export const c = 3;\n",
                "js/more.js",
                "import { c } from './c.js';\nimport { d } from './d.js';\nexport const more = c + d;\n",
                "js/d.js",
                "export const d = 4;\n");
        assertThat(linked).containsOnlyKeys("js/app.js", "js/page.js", "js/more.js");
        assertThat(linked.get("js/app.js")).doesNotContain("c = 3");
        assertThat(linked.get("js/page.js"))
                .contains("c = 3", "export const { page } = $modules['js/page.js'];")
                .doesNotContain("a = 1");
        assertThat(linked.get("js/more.js")).contains("d = 4").doesNotContain("c = 3");
    }

    @Test
    void re_exports_are_bundled() {
        assertThat(link(
                                "import { a } from './all.js';\n",
                                "js/all.js",
                                "export * from './a.js';\nexport { b } from './b.js';\n",
                                "js/a.js",
                                "export const a = 1;\n",
                                "js/b.js",
                                "export const b = 2;\n")
                        .get("js/app.js"))
                .contains("return { ...$modules['js/a.js'], b: $modules['js/b.js'].b };");
    }

    @Test
    void import_cycle_and_missing_module_are_reported_by_name() {
        assertThatThrownBy(() -> link("import './a.js';\n", "js/a.js", "import './app.js';\n"))
                .hasMessageContaining("js/app.js, js/a.js");
        assertThatThrownBy(() -> link("import './none.js';\n")).hasMessageContaining("js/none.js");
    }
}
