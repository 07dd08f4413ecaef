package io.latchkey.testing.e2e.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Ports;
import io.latchkey.client.testing.Repository;
import io.latchkey.client.testing.Tools;
import io.latchkey.testing.e2e.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.logging.Level;
import org.openqa.selenium.By;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.JavascriptException;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.ScriptTimeoutException;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.WindowType;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.logging.LoggingPreferences;
import org.openqa.selenium.support.ui.WebDriverWait;

/** Drives a headless Chromium with user-level actions. */
public final class Browser implements AutoCloseable {
    private static final Path SCREENSHOTS = Path.of("target", "screenshots");
    /** The headless build. The wrapper script on the PATH would leave it running after the test. */
    private static final Path HEADLESS_SHELL = Path.of("/usr/lib/chromium/chromium-headless-shell");

    /** {@code -Dbrowser.timeout=SECONDS} makes a test that is being written fail sooner. */
    private static final Duration TIMEOUT =
            Duration.ofSeconds(Long.getLong("browser.timeout", Waiting.DEADLINE.toSeconds()));

    private static final int PRESSES_MAX = 20;
    /** For conditions that are not polled inside the page. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(40);

    /** A script that tests whether an element is visible and contains a text. */
    private static final String SHOWS = """
            const shows = (e, text) =>
              e.checkVisibility({ visibilityProperty: true }) && (!text || e.innerText.includes(text));
            """;

    private static final int TABS_MAX = 80;

    private final ChromeDriver driver;
    private int clicks;

    /** Starts a browser without windows. */
    public Browser() {
        this(Files.exists(HEADLESS_SHELL) ? HEADLESS_SHELL : Tools.require("chromium"));
    }

    /** Starts a browser in which only the active tab is visible. */
    static Browser withWindows() {
        return new Browser(Tools.require("chromium"));
    }

    private Browser(Path chromium) {
        LoggingPreferences console = new LoggingPreferences();
        console.enable(LogType.BROWSER, Level.ALL);
        ChromeOptions options = new ChromeOptions();
        options.setBinary(chromium.toFile());
        options.setAcceptInsecureCerts(true); // test certificates are self-signed
        options.addArguments(
                "--headless=new",
                "--no-sandbox",
                "--disable-gpu",
                "--disable-quic",
                "--disable-dev-shm-usage",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--disable-ipc-flooding-protection", // it ignores navigations beyond 200 in ten seconds
                "--renderer-process-limit=1", // tabs start sooner
                "--lang=en-US");
        options.setExperimentalOption("prefs", Map.of("intl.accept_languages", "en-US,en"));
        options.setCapability("goog:loggingPrefs", console);
        ChromeDriverService service = new ChromeDriverService.Builder()
                .usingDriverExecutable(Tools.require("chromedriver").toFile())
                .usingPort(Ports.free()) // an outgoing connection could take the driver's default choice
                .withTimeout(TIMEOUT)
                .build();
        this.driver = new ChromeDriver(service, options);
        driver.manage().timeouts().scriptTimeout(TIMEOUT).pageLoadTimeout(TIMEOUT);
        driver.manage().window().setSize(new Dimension(1366, 768));
    }

    /** Loads a page and moves the mouse, which the page counts as user activity. */
    public void open(String url) {
        openUntouched(url);
        moveMouse();
    }

    /** Loads a page without any user activity. */
    void openUntouched(String url) {
        driver.get(url);
    }

    void reload() {
        driver.navigate().refresh();
        moveMouse();
    }

    private void moveMouse() {
        new Actions(driver).moveToLocation(2, 2).moveToLocation(3, 3).perform();
    }

    /** Waits for a visible element. */
    WebElement see(String css) {
        return see(css, "");
    }

    /** Waits for a visible element that contains the text, and returns the first. */
    public WebElement see(String css, String text) {
        return (WebElement) await(
                () -> "no '" + text + "' in " + css + ", but: " + textsOf(css),
                "return [...document.querySelectorAll(args[0])].find(e => shows(e, args[1]));",
                css,
                text);
    }

    /** Waits until no visible element contains the text. */
    void awaitAbsent(String css, String text) {
        await(
                () -> "still '" + text + "' in " + css,
                "return ![...document.querySelectorAll(args[0])].some(e => shows(e, args[1]));",
                css,
                text);
    }

    /**
     * Waits until a script returns a truthy value. It polls inside the page, which is much cheaper than a driver call,
     * and is sent again every second because the page may have navigated.
     */
    private Object await(Supplier<String> message, String look, Object... args) {
        return newWait()
                .withMessage(() -> message.get() + " at " + describePage())
                .until(d -> driver.executeAsyncScript("""
                const args = [...arguments], done = args.pop(), end = performance.now() + 1000;
                %s
                const look = () => { %s };
                const again = () => {
                  const seen = look();
                  if (seen || performance.now() > end) done(seen || null); else setTimeout(again, 20);
                };
                again();
                """.formatted(SHOWS, look), args));
    }

    /** Returns the URL and the page's text. */
    private String describePage() {
        return driver.getCurrentUrl() + ": "
                + driver.findElement(By.tagName("body")).getText().replace('\n', '|');
    }

    private String textsOf(String css) {
        return driver.findElements(By.cssSelector(css)).stream()
                .map(WebElement::getText)
                .toList()
                .toString();
    }

    private WebDriverWait newWait() {
        WebDriverWait wait = new WebDriverWait(driver, TIMEOUT, POLL_INTERVAL);
        wait.ignoring(StaleElementReferenceException.class);
        // the page navigated during a poll
        wait.ignoring(JavascriptException.class);
        wait.ignoring(ScriptTimeoutException.class);
        return wait;
    }

    void click(String css) {
        click(css, "");
    }

    /**
     * Clicks the center of an element once it is enabled, uncovered and stationary. The driver's own click makes about
     * forty calls to do the same.
     *
     * <p>An update can move or replace the element before the button is released, in which case the click is repeated.
     */
    void click(String css, String text) {
        int presses = 0;
        do {
            assertThat(presses++)
                    .as("'%s' in %s always moves away from the mouse", text, css)
                    .isLessThan(PRESSES_MAX);
            List<?> middle = (List<?>)
                    await(() -> "cannot click '" + text + "' in " + css + ", but: " + textsOf(css), """
                    const e = [...document.querySelectorAll(args[0])].find(e => shows(e, args[1]));
                    if (!e || e.matches(':disabled')) return null;
                    e.scrollIntoView({ block: 'nearest', inline: 'nearest', behavior: 'instant' });
                    const box = e.getClientRects()[0];
                    const at = [box.x + box.width / 2, box.y + box.height / 2].map(Math.floor);
                    const still = args.at === String(at);
                    args.at = String(at);
                    if (!still || !e.contains(document.elementFromPoint(...at))) return null;
                    window.missed = true;
                    const isIt = e => e instanceof Element && e.matches(args[0]) && shows(e, args[1]);
                    window.clickListeners?.abort();
                    const { signal } = window.clickListeners = new AbortController();
                    const on = (type, then) => addEventListener(type, event => then(event.composedPath().find(isIt)), { signal, capture: true });
                    let pressed;
                    on('pointerdown', hit => { pressed = hit; window.missed = !hit; });
                    on('pointerup', hit => { window.missed ||= hit !== pressed && [...document.querySelectorAll(args[0])].some(isIt); });
                    on('click', hit => { window.missed &&= !hit; }); // A label forwards its click to the control.
                    return at;
                    """, css, text);
            new Actions(driver)
                    .moveToLocation(((Number) middle.get(0)).intValue(), ((Number) middle.get(1)).intValue())
                    .click()
                    .perform();
        } while (Boolean.TRUE.equals(driver.executeScript("return window.missed")));
        clicks++;
    }

    /** Returns the number of clicks so far. */
    int clicks() {
        return clicks;
    }

    /** Drags horizontally across an element, between two percentages of its width. */
    void drag(String css, int from, int to) {
        WebElement element = see(css);
        int width = element.getSize().getWidth();
        new Actions(driver)
                .moveToElement(element, width * (from - 50) / 100, 0)
                .clickAndHold()
                .moveToElement(element, width * (to - 50) / 100, 0)
                .release()
                .perform();
    }

    /**
     * Replaces the text of a field in one step, because a render between clearing and typing would restore the old
     * text.
     */
    public void fill(String css, String text) {
        await(() -> "no field " + css, """
                const e = [...document.querySelectorAll(args[0])].find(e => shows(e, ''));
                if (!e || e.matches(':disabled')) return false;
                e.focus();
                e.select();
                return document.execCommand(args[1] ? 'insertText' : 'delete', false, args[1]);
                """, css, text);
    }

    void choose(String css, String value) {
        await(() -> "no choice of " + value + " in " + css, """
                const e = [...document.querySelectorAll(args[0])].find(e => shows(e, ''));
                if (!e || e.matches(':disabled')) return false;
                e.value = args[1];
                for (const event of ['input', 'change']) e.dispatchEvent(new Event(event, { bubbles: true }));
                return e.value === args[1];
                """, css, value);
    }

    /** Replaces the text in the editor by typing. */
    void write(String text) {
        editor().click();
        new Actions(driver)
                .keyDown(Keys.CONTROL)
                .sendKeys("a")
                .keyUp(Keys.CONTROL)
                .sendKeys(text)
                .perform();
    }

    /** Types at the end of the text in the editor. */
    void append(String text) {
        editor().click();
        new Actions(driver)
                .keyDown(Keys.CONTROL)
                .sendKeys(Keys.END)
                .keyUp(Keys.CONTROL)
                .sendKeys(text)
                .perform();
    }

    /** Types at the beginning of the text in the editor. */
    void prepend(String text) {
        editor().click();
        new Actions(driver)
                .keyDown(Keys.CONTROL)
                .sendKeys(Keys.HOME)
                .keyUp(Keys.CONTROL)
                .sendKeys(text)
                .perform();
    }

    void undo() {
        pressWithControl("z");
    }

    void pressWithControl(String key) {
        new Actions(driver)
                .keyDown(Keys.CONTROL)
                .sendKeys(key)
                .keyUp(Keys.CONTROL)
                .perform();
    }

    /** Selects a file in a hidden file input. */
    void load(String css, Path file) {
        load(css, file.toAbsolutePath().toString());
    }

    /** @param paths one file per line */
    void load(String css, String paths) {
        WebElement field = (WebElement) await(() -> "no field " + css, "return document.querySelector(args[0]);", css);
        field.sendKeys(paths);
    }

    /** @param sharedWorkers false to emulate mobile browsers that lack them */
    void openTab(String url, boolean sharedWorkers) {
        driver.switchTo().newWindow(WindowType.TAB);
        if (!sharedWorkers) {
            Map<String, Object> script = Map.of("source", "delete window.SharedWorker");
            driver.executeCdpCommand("Page.addScriptToEvaluateOnNewDocument", script);
        }
        open(url);
    }

    /** Runs an action in each tab except the first, and then closes those tabs. */
    void inEachTab(Runnable action) {
        List<String> tabs = List.copyOf(driver.getWindowHandles());
        for (String tab : tabs.subList(1, tabs.size())) {
            driver.switchTo().window(tab);
            action.run();
        }
        for (String tab : tabs.subList(1, tabs.size())) {
            driver.switchTo().window(tab);
            driver.close();
        }
        driver.switchTo().window(tabs.get(0));
    }

    /** Signs out by deleting all cookies. */
    public void forgetCookies() {
        driver.executeCdpCommand("Network.clearBrowserCookies", Map.of()); // WebDriver deletes only the open page's.
    }

    /** Delays every response, or none if the latency is 0. */
    void setLatency(int milliseconds) {
        driver.executeCdpCommand("Network.enable", Map.of());
        driver.executeCdpCommand(
                "Network.emulateNetworkConditions",
                Map.of("offline", false, "latency", milliseconds, "downloadThroughput", -1, "uploadThroughput", -1));
    }

    /** With {@code -Ddocs.update}, replaces an image of the documentation with the current view. */
    void illustrate(String name) throws IOException {
        if (System.getProperty("docs.update") != null) {
            Object data = driver.executeCdpCommand("Page.captureScreenshot", Map.of("format", "webp", "quality", 75))
                    .get("data");
            Files.write(
                    Repository.ROOT.resolve("docs/images/" + name + ".webp"),
                    Base64.getDecoder().decode((String) data));
        }
    }

    /** Waits for the new width, which reaches the page only after the driver has returned. */
    void resize(int width, int height) {
        var window = driver.manage().window();
        int windowWidth = window.getSize().getWidth();
        Object pageWidth = run("return innerWidth");
        window.setSize(new Dimension(width, height));
        if (window.getSize().getWidth() != windowWidth) {
            await(() -> "the page is still " + pageWidth + " px wide", "return innerWidth !== args[0];", pageWidth);
        }
    }

    /** Saves downloads in this directory instead of the working directory. */
    void downloadTo(Path directory) {
        driver.executeCdpCommand(
                "Browser.setDownloadBehavior", Map.of("behavior", "allow", "downloadPath", directory.toString()));
    }

    /** Runs the body of an async function, which receives {@code args}, and returns its result. */
    public Object run(String body, Object... args) {
        Object result = driver.executeAsyncScript("""
                const args = [...arguments], done = args.pop();
                (async () => { %s })().then(value => done([true, value]), e => done([false, String(e.stack ?? e)]));
                """.formatted(body), args);
        List<?> outcome = (List<?>) result;
        if (outcome.get(0) != Boolean.TRUE) {
            throw new AssertionError("in the page: " + outcome.get(1));
        }
        return outcome.get(1);
    }

    /**
     * Counts the event listeners that survive garbage collection. An element that the driver has found retains its
     * whole page.
     */
    double listeners() {
        driver.executeCdpCommand("Performance.enable", Map.of());
        driver.executeCdpCommand("HeapProfiler.collectGarbage", Map.of());
        return metric("JSEventListeners");
    }

    private double metric(String name) {
        List<?> metrics = (List<?>)
                driver.executeCdpCommand("Performance.getMetrics", Map.of()).get("metrics");
        return metrics.stream()
                .map(metric -> (Map<?, ?>) metric)
                .filter(metric -> name.equals(metric.get("name")))
                .mapToDouble(metric -> ((Number) metric.get("value")).doubleValue())
                .sum();
    }

    /** Waits until a script in the page returns true. */
    void await(String body) {
        newWait().withMessage("never true: " + body).until(d -> run(body) == Boolean.TRUE);
    }

    /** Waits until a condition outside the page holds. */
    void until(String description, BooleanSupplier condition) {
        newWait().withMessage(description).until(d -> condition.getAsBoolean());
    }

    String editorText() {
        return editor().getText();
    }

    /** Waits until the editor shows a text. */
    void seeEditorText(String text) {
        await(() -> "the editor never shows " + text + ", but: " + editorText(), """
                return [...document.querySelectorAll('code-editor')].filter(e => shows(e, ''))
                  .some(e => e.shadowRoot?.querySelector('.cm-content')?.innerText.includes(args[0]));
                """, text);
    }

    private WebElement editor() {
        return inShadow("code-editor", ".cm-content");
    }

    /** Waits for an element in the shadow root of a custom element. */
    WebElement inShadow(String host, String css) {
        return newWait()
                .withMessage("nothing at " + css + " in " + host)
                .until(d -> d.findElements(By.cssSelector(host)).stream()
                        .filter(WebElement::isDisplayed)
                        .flatMap(element -> element.getShadowRoot().findElements(By.cssSelector(css)).stream())
                        .findFirst()
                        .orElse(null));
    }

    /** Waits until a diff, or the summary that replaces it in a dialog, shows a text on each side. */
    void seeDiff(String before, String after) {
        await(() -> "no comparison of " + before + " and " + after, """
                const shown = [...document.querySelectorAll('dialog[open]')].at(-1) ?? document;
                const sides = [...shown.querySelectorAll('diff-view')].filter(e => shows(e, ''))
                  .flatMap(e => [...(e.shadowRoot?.querySelectorAll('.cm-content') ?? [])]);
                if (!sides.length && shown !== document) {
                  return [...shown.querySelectorAll('.plan .change')].map(e => e.innerText.split('→'))
                    .some(texts => texts.length === 2 && texts.every((text, i) => text.includes(args[i])));
                }
                return sides.length === 2 && sides.every((side, i) => side.innerText.includes(args[i]));
                """, before, after);
    }

    public void press(CharSequence... keys) {
        new Actions(driver).sendKeys(keys).perform();
    }

    /** Moves the focus with the tab key until it is on an element. */
    void tabTo(String css, boolean backwards) {
        for (int i = 0; i < TABS_MAX; i++) {
            if (focusIsOn(css)) {
                return;
            }
            if (backwards) {
                new Actions(driver)
                        .keyDown(Keys.SHIFT)
                        .sendKeys(Keys.TAB)
                        .keyUp(Keys.SHIFT)
                        .perform();
            } else {
                press(Keys.TAB);
            }
        }
        throw new AssertionError("the tab key never reaches " + css);
    }

    /** Cycles through these pages faster than they can load. */
    void navigateRapidly(String... hashes) {
        driver.executeAsyncScript("""
                const done = arguments[arguments.length - 1], pages = [...arguments].slice(0, -1);
                let steps = 0;
                const next = () => {
                  if (steps === 60) return done();
                  location.hash = pages[steps++ % pages.length];
                  setTimeout(next, steps % 8);
                };
                next();
                """, (Object[]) hashes);
    }

    boolean focusIsOn(String css) {
        return Boolean.TRUE.equals(
                driver.executeScript("return document.activeElement?.matches(arguments[0]) ?? false", css));
    }

    String style(String css, String property) {
        return see(css).getCssValue(property);
    }

    /** With {@code -Dscreenshots}, saves the current view for manual inspection. */
    void screenshot(String name) {
        if (System.getProperty("screenshots") == null) {
            return;
        }
        try {
            Files.createDirectories(SCREENSHOTS);
            Files.write(SCREENSHOTS.resolve(name + ".png"), driver.getScreenshotAs(OutputType.BYTES));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns and clears the console's warnings and errors: CSP violations, script errors and failed requests. Omits
     * the statuses that the UI handles: a new key or an ended gray release (404), a conflict (409, 412), an invalid
     * value (422) and a missing admin key (401).
     */
    List<String> consoleErrors() {
        List<String> consoleErrors = new ArrayList<>();
        for (LogEntry entry : driver.manage().logs().get(LogType.BROWSER)) {
            boolean newKey =
                    entry.getMessage().contains("/keys/") && entry.getMessage().contains("404");
            boolean over =
                    entry.getMessage().contains("/gray/") && entry.getMessage().contains("404");
            boolean refused = entry.getMessage().contains("status of 409");
            boolean keyless = entry.getMessage().contains("status of 401");
            boolean late = entry.getMessage().contains("status of 412");
            boolean wrongPassword = entry.getMessage().contains("/access/me/password")
                    && entry.getMessage().contains("403");
            boolean replaced = entry.getMessage().contains("/delivery?")
                    && entry.getMessage().contains("404");
            boolean invalid = entry.getMessage().contains("status of 422");
            boolean expected = invalid || replaced || newKey || over || refused || keyless || late || wrongPassword;
            if (entry.getLevel().intValue() >= Level.WARNING.intValue() && !expected) {
                consoleErrors.add(entry.getMessage());
            }
        }
        return consoleErrors;
    }

    @Override
    public void close() {
        try {
            driver.quit();
        } catch (WebDriverException e) {
            // on a busy machine, Selenium times out and kills the driver
            if (!String.valueOf(e.getMessage()).contains("driver server to shutdown")) {
                throw e;
            }
        }
    }
}
