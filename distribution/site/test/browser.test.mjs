// Uses the built site in Chromium. A script error, a failed request or a request to another host fails the test.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { after, test } from "node:test";
import { chromium } from "playwright-core";
import { OUTPUT } from "../pages.mjs";
import { serve } from "../serve.mjs";

const DESKTOP = { width: 1400, height: 900 };
const PHONE = { width: 375, height: 740 };

const { server, url } = await serve();
const executablePath = execFileSync("sh", ["-c", "command -v chromium"], { encoding: "utf8" }).trim();
const browser = await chromium.launch({ executablePath });
after(async () => {
  await browser.close();
  server.close();
});

/**
 * @param {string} name
 * @param {{ width: number, height: number }} viewport
 * @param {(page: import("playwright-core").Page) => Promise<void>} steps
 */
function visit(name, viewport, steps) {
  test(name, async (t) => {
    const page = await browser.newPage({ viewport, baseURL: url });
    page.setDefaultTimeout(60_000);
    t.after(() => page.close());
    /** @type {Promise<never>} */
    const problem = new Promise((_, reject) => {
      /** @param {string} message */
      const fail = (message) => reject(new Error(`${page.url()}: ${message}`));
      page.on("pageerror", (error) => fail(error.message));
      page.on("console", (message) => message.type() === "error" && fail(`${message.text()} ${message.location().url}`));
      page.on("request", (request) => request.url().startsWith(url) || fail(`requested ${request.url()}`));
    });
    await Promise.race([problem, steps(page)]);
  });
}

/**
 * Opens a page and waits until its scripts handle clicks.
 *
 * @param {import("playwright-core").Page} page
 * @param {string} path
 */
async function open(page, path) {
  await page.goto(path);
  await page.waitForFunction("document.querySelector('#app').__vue_app__");
}

for (const [query, expected] of [
  ["how do I restore backups", "run/backup.html"],
  ["client.jaasFile", "reference/zookeeper-settings.html"],
  ["如何从Apollo迁移配置", "migrate/from-apollo.zh.html"],
  ["multi datacenter", "faq.html"],
  ["备份恢复", "run/backup.html"],
  ["锁", ".zh.html"],
  ["磁盘满了", "run/runbook.html"],
  ["run on aarch64", "faq.html"],
  ["forgot admin password", "run/troubleshooting.html"],
  ["io.latchkey.client.StaleTokenException", "use/java-applications.html"],
  ["KeeperErrorCode = ConnectionLoss for /locks/orders", "run/troubleshooting.html"],
  ["LatchkeyDiskFull", "run/runbook.html"],
  ["kuberntes", "run/kubernetes.html"],
]) {
  visit(`a search for '${query}' leads to ${expected}`, DESKTOP, async (page) => {
    await open(page, "index.html");
    await page.getByRole("button", { name: "Search" }).click();
    await page.getByRole("searchbox").fill(query);
    await page.locator(`.results li:nth-child(-n+3) a.result[href*="${expected}"]`).first().click();
    await page.waitForURL((address) => address.pathname.endsWith(expected));
  });
}

visit("every diagram is drawn", DESKTOP, async (page) => {
  const pages = readdirSync(OUTPUT, { recursive: true, encoding: "utf8" }).filter(
    (file) => file.endsWith(".html") && readFileSync(join(OUTPUT, file), "utf8").includes('<div class="diagram"'),
  );
  assert.notDeepEqual(pages, []);
  for (const path of pages) {
    await open(page, path);
    for (const diagram of await page.locator(".diagram").all()) await diagram.locator("> svg").waitFor();
  }
});

visit("the menu works on a phone, and wide tables do not widen the page", PHONE, async (page) => {
  await open(page, "quick-start.html");
  await page.getByRole("button", { name: "Menu" }).click();
  await page.locator(".VPSidebar").getByRole("link", { name: "Comparison" }).click();
  await page.waitForURL("comparison.html");
  await page.locator("h1", { hasText: "Comparison" }).waitFor();
  assert.equal(await page.evaluate("document.documentElement.scrollWidth"), PHONE.width);
});

visit("text tables need no sideways scrolling on a phone", PHONE, async (page) => {
  for (const path of ["run/troubleshooting.html", "reference/access-control.html"]) {
    await open(page, path);
    await page.locator(".vp-doc table").first().waitFor();
    const overflows = await page.locator(".vp-doc table").evaluateAll((tables) => tables.map((table) => table.scrollWidth - table.clientWidth));
    assert.equal(Math.max(...overflows), 0, path);
  }
});

visit("links lead to source files and to the Javadoc", DESKTOP, async (page) => {
  await open(page, "reference/http-endpoints.html");
  await page.getByRole("link", { name: "OpenAPI specification", exact: true }).click();
  await page.getByText("openapi: 3.1.0").waitFor();

  // Javadoc pages declare no icon, so the browser requests the default one of the host.
  await page.route("**/favicon.ico", (route) => route.fulfill({ status: 204 }));
  await open(page, "reference/java-api.html");
  await page.getByRole("link", { name: "io.latchkey.spring", exact: true }).click();
  await page.getByRole("link", { name: "Locked", exact: true }).first().waitFor();
  const back = page.getByRole("link", { name: "Documentation", exact: true });
  assert.equal(await back.evaluate((link) => getComputedStyle(link).color), "rgb(255, 255, 255)");
});
