package io.latchkey.testing.delivery;

import io.latchkey.testing.e2e.browser.Browser;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reads the instances of a namespace from the admin UI. */
final class ClientsPage implements AutoCloseable {
    private static final Map<String, String> STATES = Map.of(
            "applied", "applied",
            "on gray release", "gray",
            "pending", "pending",
            "rejected", "refused",
            "restart required", "restart",
            "overridden locally", "overridden",
            "offline", "offline");

    private final Browser browser = new Browser();
    private String server = "";

    /**
     * The current content of the page.
     *
     * @param sentence the summary above the list
     * @param states the states by instance name
     */
    record Shown(String sentence, Map<String, String> states) {}

    Shown read(String url) {
        if (!url.equals(server)) {
            browser.open(url + "/#/config/truth");
            server = url;
        }
        // the page queries the server each time it is opened
        List<?> shown = (List<?>) browser.run("""
                const seen = async look => {
                  for (let i = 0; i < 250 && !look(); i++) await new Promise(done => setTimeout(done, 20));
                };
                const texts = css => [...document.querySelectorAll('#panel-clients ' + css)].map(e => e.innerText.trim());
                location.hash = '#/config/truth';
                await seen(() => !document.querySelector('#panel-clients'));
                location.hash = '#/config/truth?tab=clients';
                await seen(() => texts('table.clients').length);
                const names = [...document.querySelectorAll('#panel-clients tbody th')].map(e => e.title);
                return [texts('strong')[0] ?? 'nothing', names, texts('td .state')];
                """);
        List<?> names = (List<?>) shown.get(1);
        List<?> words = (List<?>) shown.get(2);
        Map<String, String> states = new TreeMap<>();
        for (int i = 0; i < Math.min(names.size(), words.size()); i++) {
            String word = String.valueOf(words.get(i));
            states.put(String.valueOf(names.get(i)), STATES.getOrDefault(word, word));
        }
        return new Shown(String.valueOf(shown.get(0)), states);
    }

    @Override
    public void close() {
        browser.close();
    }
}
