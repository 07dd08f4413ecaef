package io.latchkey.testing.e2e.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import java.io.IOException;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What somebody writes goes where the page says, is not lost, and what he looks for is found. */
@Tag("e2e")
class UnsavedEditsIT extends BrowserTestBase {
    UnsavedEditsIT() {
        super(1, "");
    }

    /** A file of so many lines, of which some are different. */
    private static String lines(String word, int... changed) {
        return IntStream.rangeClosed(1, 200)
                .mapToObj(i -> "line" + i + "=" + (IntStream.of(changed).anyMatch(c -> c == i) ? word : "same"))
                .collect(Collectors.joining("\n"));
    }

    @Test
    void who_stays_in_a_namespace_reads_its_name_and_publishes_there() throws Exception {
        others.publish("production", "pool", "10");
        others.publish("staging", "pool", "1");
        openKey("production", "pool");
        browser.append("0");
        browser.see("main .badge", "edited");
        browser.run("window.confirm = () => false;");
        browser.run("""
                const box = document.querySelector('#namespace');
                box.value = 'staging';
                box.dispatchEvent(new Event('change', { bubbles: true }));
                """);
        browser.await(
                "return location.hash.includes('production') && document.querySelector('#namespace').value === 'production'");
        browser.see("#publish", "Publish to production");
        browser.click("#publish");
        browser.see("dialog h2", "production/pool");
        browser.see("#publish-now", "Publish to production");
        browser.fill("dialog input[name=author]", "Ann");
        browser.click("#publish-now");
        browser.see("main .badge", "Version 2");
        assertThat(others.text("production", "pool")).isEqualTo("100");
        assertThat(others.text("staging", "pool")).isEqualTo("1");
    }

    /** Publishes from the dialog for conflicts, after another has changed the first line and many below. */
    private void meetConflict(String key) throws IOException, InterruptedException {
        others.publish("kept", key, lines("old"));
        openKey("kept", key);
        browser.seeWritten("line1=same");
        browser.run("""
                const editor = document.querySelector('code-editor');
                const text = editor.view.state.doc.line(1);
                editor.view.dispatch({ changes: { from: text.from, to: text.to, insert: 'line1=mine' }, userEvent: 'input' });
                """);
        browser.see("main .badge", "edited");
        browser.click("#publish");
        browser.fill("dialog input[name=author]", "Ann");
        browser.fill("dialog input[name=comment]", "Black Friday");
        others.publish("kept", key, lines("theirs", 1, 60, 120, 180));
        browser.see("dialog .banner", "version 2");
        browser.click("#publish-now");
        browser.see("#merge");
    }

    @Test
    void a_comparison_says_that_more_has_changed_below_and_leads_there() throws Exception {
        meetConflict("long.properties");
        browser.screenshot("conflict-below");
        browser.see(".conflict .below", "More changes below: ");
        for (int i = 0; i < 3; i++) {
            browser.run("document.querySelector('.conflict .below:not([hidden])')?.click();"
                    + "await new Promise(drawn => requestAnimationFrame(() => requestAnimationFrame(drawn)));");
        }
        browser.seeNoMore(".conflict .below", "");
        browser.await("return [...document.querySelectorAll('.conflict diff-view')][0].shadowRoot"
                + ".querySelector('.cm-merge-b').innerText.includes('line180=theirs')");
    }

    @Test
    void the_comment_is_kept_while_one_chooses_between_marks() throws Exception {
        meetConflict("marked.properties");
        browser.click("#merge");
        browser.seeNoMore("dialog", "");
        browser.seeWritten("<<<<<<<");
        browser.click("#publish");
        browser.see("dialog .banner", "conflict markers");
        assertThat(browser.run("return document.querySelector('dialog input[name=comment]').value"))
                .isEqualTo("Black Friday");
    }

    @Test
    void text_with_marks_of_an_unfinished_merge_is_published_by_those_alone_who_say_so() throws Exception {
        others.publish("kept", "half.txt", "a: 1");
        openKey("kept", "half.txt");
        browser.write("a: 2\n>>>>>>> main");
        browser.click("#publish");
        browser.fill("dialog input[name=author]", "Ann");
        browser.screenshot("marked");
        browser.click("#publish-now");
        browser.see("dialog input[name=marked]:focus");
        assertThat(others.text("kept", "half.txt")).isEqualTo("a: 1");
        browser.click("dialog input[name=marked]");
        browser.click("#publish-now");
        browser.see("main .badge", "Version 2");
    }

    @Test
    void a_name_that_turns_the_direction_of_writing_is_shown_as_what_it_is() throws Exception {
        others.publish("turned", "\u202Egnp.exe", "1");
        open("config/turned");
        browser.see("[role=treeitem]", "[U+202E]gnp.exe");
        browser.click("#keys a", "[U+202E]gnp.exe");
        browser.see("h1", "[U+202E]gnp.exe");
    }

    @Test
    void who_restores_later_than_somebody_publishes_is_told_and_sees_what_comes_back() throws Exception {
        others.publish("kept", "restored", "one");
        others.publish("kept", "restored", "two");
        openKey("kept", "restored");
        browser.click("#tab-history");
        browser.click(".versions button", "Version 1");
        browser.click("#restore");
        browser.seeDiff("two", "one");
        browser.fill("dialog input[name=author]", "Ann");
        others.publish("kept", "restored", "three");
        browser.click("#publish-now");
        browser.see("dialog .banner", "Later changes by another user");
        browser.seeDiff("three", "one");
        browser.screenshot("restore-late");
        assertThat(others.text("kept", "restored")).isEqualTo("three");
        browser.click("dialog input[name=overwrite]");
        browser.click("#publish-now");
        browser.see("main .badge", "Version 4");
        assertThat(others.text("kept", "restored")).isEqualTo("one");
    }

    @Test
    void a_lock_is_found_by_a_part_of_its_name_or_owner_in_any_case() throws Exception {
        ClientOptions.Builder options = ClientOptions.builder(cluster.server(1))
                .sessionTimeout(Duration.ofMinutes(2))
                .owner("Billing-7");
        try (LockClient client = LockClient.connect(options.build());
                LockLease orders = client.lock("orders/42").acquire();
                LockLease report = client.lock("report").acquire()) {
            open("locks");
            browser.see("#locks th", "orders/42");
            browser.fill("main input[type=search]", "ORDERS");
            browser.seeNoMore("#locks th", "report");
            browser.see("#locks th", "orders/42");
            browser.fill("main input[type=search]", "billing ");
            browser.see("#locks th", "report");
            browser.fill("main input[type=search]", "nobody");
            browser.see("main", "No lock name, holder, waiter or fencing token matches");
            browser.screenshot("locks-none");
            orders.ensureValid();
            report.ensureValid();
        }
    }
}
