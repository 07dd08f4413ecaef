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

/** Chromium without a window, and what people do with it. */
public final class Browser implements AutoCloseable {
    private static final Path SCREENSHOTS = Path.of("target", "screenshots");
    /** Chromium as it is built for tests. The script of that name on the PATH leaves it running when it is ended. */
    private static final Path WITHOUT_WINDOWS = Path.of("/usr/lib/chromium/chromium-headless-shell");

    /** {@code -Dbrowser.timeout=SECONDS} makes a test that is being written fail sooner. */
    private static final Duration PATIENCE =
            Duration.ofSeconds(Long.getLong("browser.timeout", Waiting.DEADLINE.toSeconds()));

    private static final int PRESSES_MAX = 20;
    /** Between questions of ours that the page doesn't wait for itself. */
    private static final Duration LOOK_AGAIN = Duration.ofMillis(40);

    /** Whether somebody can see an element, and a text in it. */
    private static final String SHOWS = """
            const shows = (e, text) =>
              e.checkVisibility({ visibilityProperty: true }) && (!text || e.innerText.includes(text));
            """;

    private static final int TABS_MAX = 80;

    private final ChromeDriver driver;
    private int clicks;

    /** What somebody does. */
    interface Act {
        void run() throws Exception;
    }

    /** One without a window. */
    public Browser() {
        this(Files.exists(WITHOUT_WINDOWS) ? WITHOUT_WINDOWS : Tools.require("chromium"));
    }

    /** One that shows a single tab at a time, as people's do. */
    static Browser withWindows() {
        return new Browser(Tools.require("chromium"));
    }

    private Browser(Path chromium) {
        LoggingPreferences console = new LoggingPreferences();
        console.enable(LogType.BROWSER, Level.ALL);
        ChromeOptions options = new ChromeOptions();
        options.setBinary(chromium.toFile());
        options.setAcceptInsecureCerts(true); // of tests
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
                "--disable-ipc-flooding-protection", // it passes over addresses from the 200th within ten seconds on
                "--renderer-process-limit=1", // tabs start sooner
                "--lang=en-US");
        options.setExperimentalOption("prefs", Map.of("intl.accept_languages", "en-US,en"));
        options.setCapability("goog:loggingPrefs", console);
        ChromeDriverService service = new ChromeDriverService.Builder()
                .usingDriverExecutable(Tools.require("chromedriver").toFile())
                .usingPort(Ports.free()) // its own choice may be an outgoing connection's by the time the driver runs
                .withTimeout(PATIENCE)
                .build();
        this.driver = new ChromeDriver(service, options);
        driver.manage().timeouts().scriptTimeout(PATIENCE).pageLoadTimeout(PATIENCE);
        driver.manage().window().setSize(new Dimension(1366, 768));
    }

    /** Loads a page, for somebody whose hand is on the mouse. */
    public void open(String url) {
        look(url);
        moveMouse();
    }

    /** Loads a page for somebody who does nothing then. */
    void look(String url) {
        driver.get(url);
    }

    void reload() {
        driver.navigate().refresh();
        moveMouse();
    }

    private void moveMouse() {
        new Actions(driver).moveToLocation(2, 2).moveToLocation(3, 3).perform();
    }

    /** The element, as soon as it is there and can be seen. */
    WebElement see(String css) {
        return see(css, "");
    }

    /** The first element that shows a text, as soon as there is one. */
    WebElement see(String css, String text) {
        return (WebElement) await(
                () -> "no '" + text + "' in " + css + ", but: " + textsOf(css),
                "return [...document.querySelectorAll(args[0])].find(e => shows(e, args[1]));",
                css,
                text);
    }

    /** Waits until no element shows a text any more. */
    void seeNoMore(String css, String text) {
        await(
                () -> "still '" + text + "' in " + css,
                "return ![...document.querySelectorAll(args[0])].some(e => shows(e, args[1]));",
                css,
                text);
    }

    /**
     * Waits until a script that looks at the page returns something. The page itself looks again and again: a question
     * from outside costs far more than a look. It is asked anew each second, since it may be another page by then.
     */
    private Object await(Supplier<String> message, String look, Object... args) {
        return patiently()
                .withMessage(() -> message.get() + " at " + whereabouts())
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

    /** The address, and what the page says. */
    private String whereabouts() {
        return driver.getCurrentUrl() + ": "
                + driver.findElement(By.tagName("body")).getText().replace('\n', '|');
    }

    private String textsOf(String css) {
        return driver.findElements(By.cssSelector(css)).stream()
                .map(WebElement::getText)
                .toList()
                .toString();
    }

    private WebDriverWait patiently() {
        WebDriverWait wait = new WebDriverWait(driver, PATIENCE, LOOK_AGAIN);
        wait.ignoring(StaleElementReferenceException.class);
        // the page was left while it looked
        wait.ignoring(JavascriptException.class);
        wait.ignoring(ScriptTimeoutException.class);
        return wait;
    }

    void click(String css) {
        click(css, "");
    }

    /**
     * Presses the mouse in the middle of an element, as soon as it can be used there and stands still. The driver's own
     * click asks the page forty times before it does the same.
     *
     * <p>News may arrive between look and press, and move the element away. People see that, and press where it is then.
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
                    addEventListener('pointerdown', event => { window.missed = !event.composedPath().some(isIt); }, { once: true, capture: true });
                    return at;
                    """, css, text);
            new Actions(driver)
                    .moveToLocation(((Number) middle.get(0)).intValue(), ((Number) middle.get(1)).intValue())
                    .click()
                    .perform();
        } while (Boolean.TRUE.equals(driver.executeScript("return window.missed")));
        clicks++;
    }

    /** How often somebody has pressed the mouse so far. */
    int clicks() {
        return clicks;
    }

    /** Draws from left to right over a part of an element, in percent of its width. */
    void draw(String css, int from, int to) {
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
     * Writes over what a field has. At once: a page that is drawn anew between clearing and typing would bring the old
     * text back.
     */
    void fill(String css, String text) {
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

    /** Replaces the text in the editor, as people do. */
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

    /** Loads a file with a field that is not shown itself. */
    void load(String css, Path file) {
        load(css, file.toAbsolutePath().toString());
    }

    /** @param paths of several files, a line each */
    void load(String css, String paths) {
        WebElement field = (WebElement) await(() -> "no field " + css, "return document.querySelector(args[0]);", css);
        field.sendKeys(paths);
    }

    /** @param sharedWorkers without them it is as in some browsers of phones */
    void openTab(String url, boolean sharedWorkers) {
        driver.switchTo().newWindow(WindowType.TAB);
        if (!sharedWorkers) {
            Map<String, Object> script = Map.of("source", "delete window.SharedWorker");
            driver.executeCdpCommand("Page.addScriptToEvaluateOnNewDocument", script);
        }
        open(url);
    }

    /** Does something in each tab but the first, which is the only one that is left at the end. */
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

    /** As a browser that has never been here. */
    void forgetCookies() {
        driver.manage().deleteAllCookies();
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

    void resize(int width, int height) {
        driver.manage().window().setSize(new Dimension(width, height));
    }

    /** What the body of an async function returns, which has the arguments as {@code args}. */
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

    /** Processor time that the page takes for something and what follows from it, by the browser's own figures. */
    double processorMillis(Act act) throws Exception {
        driver.executeCdpCommand("Performance.enable", Map.of("timeDomain", "threadTicks"));
        double before = taskMillis();
        act.run();
        run("await new Promise(drawn => requestAnimationFrame(() => requestIdleCallback(drawn)))");
        return taskMillis() - before;
    }

    /** Those that are still in use. An element that the driver has found counts as used, with all of its page. */
    double listeners() {
        driver.executeCdpCommand("Performance.enable", Map.of());
        driver.executeCdpCommand("HeapProfiler.collectGarbage", Map.of());
        return metric("JSEventListeners");
    }

    private double taskMillis() {
        return metric("TaskDuration") * 1000;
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
        patiently().withMessage("never true: " + body).until(d -> run(body) == Boolean.TRUE);
    }

    /** Waits until a condition outside the page holds. */
    void until(String description, BooleanSupplier condition) {
        patiently().withMessage(description).until(d -> condition.getAsBoolean());
    }

    String written() {
        return editor().getText();
    }

    /** Waits until the editor shows a text. */
    void seeWritten(String text) {
        await(() -> "the editor never shows " + text + ", but: " + written(), """
                return [...document.querySelectorAll('code-editor')].filter(e => shows(e, ''))
                  .some(e => e.shadowRoot?.querySelector('.cm-content')?.innerText.includes(args[0]));
                """, text);
    }

    private WebElement editor() {
        return inShadow("code-editor", ".cm-content");
    }

    /** What lives in the shadow root of a custom element. */
    WebElement inShadow(String host, String css) {
        return patiently()
                .withMessage("nothing at " + css + " in " + host)
                .until(d -> d.findElements(By.cssSelector(host)).stream()
                        .filter(WebElement::isDisplayed)
                        .flatMap(element -> element.getShadowRoot().findElements(By.cssSelector(css)).stream())
                        .findFirst()
                        .orElse(null));
    }

    /** Waits until a comparison shows a text on each side. */
    void seeDiff(String before, String after) {
        await(() -> "no comparison of " + before + " and " + after, """
                const shown = [...document.querySelectorAll('dialog[open]')].at(-1) ?? document;
                const sides = [...shown.querySelectorAll('diff-view')].filter(e => shows(e, ''))
                  .flatMap(e => [...(e.shadowRoot?.querySelectorAll('.cm-content') ?? [])]);
                return sides.length === 2 && sides.every((side, i) => side.innerText.includes(args[i]));
                """, before, after);
    }

    void press(CharSequence... keys) {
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

    /** Goes from one of these pages to the next again and again, before any of them is ready. */
    void hurryThrough(String... hashes) {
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

    /** For people to look at, who say {@code -Dscreenshots}; no test reads them. */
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
     * What the browser complained about: violations of the content security policy, errors of scripts, failed requests.
     * That a key which is about to be made does not exist yet or a gray release is over (404), that a server is refused
     * (409), that somebody else was faster (412), or that an operation wants the administrator's key (401), is no
     * complaint.
     */
    List<String> complaints() {
        List<String> complaints = new ArrayList<>();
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
                complaints.add(entry.getMessage());
            }
        }
        return complaints;
    }

    @Override
    public void close() {
        try {
            driver.quit();
        } catch (WebDriverException e) {
            // on a busy machine the driver takes longer to end than Selenium waits, which has killed it by now
            if (!String.valueOf(e.getMessage()).contains("driver server to shutdown")) {
                throw e;
            }
        }
    }
}
