// Helpers for testing pages in Debian's Chromium. Any network request or console error fails the test.
import { createRequire } from "node:module";
import { pathToFileURL } from "node:url";

const require = createRequire(import.meta.url); // unlike `import`, this searches NODE_PATH
const { chromium } = require("playwright-core");
let browser;

function fail(what) {
  console.error(what);
  process.exit(1);
}

/// Opens a file or a local URL in a new browser context.
export async function open(address, { width = 1280, height = 900, dark = false, scale = 1 } = {}) {
  browser ??= await chromium.launch({ executablePath: "/usr/bin/chromium", args: ["--no-sandbox", "--disable-gpu"] });
  const context = await browser.newContext({ viewport: { width, height }, colorScheme: dark ? "dark" : "light", deviceScaleFactor: scale });
  const page = await context.newPage();
  page.on("request", (request) => {
    const { protocol, hostname } = new URL(request.url());
    if (hostname !== "127.0.0.1" && !["file:", "data:", "blob:"].includes(protocol)) fail(`unexpected network request: ${request.url()}`);
  });
  page.on("console", (message) => message.type() === "error" && fail(`${address}: ${message.text()}`));
  page.on("pageerror", (error) => fail(`${address}: ${error.stack}`));
  await page.goto(address.startsWith("http") ? address : pathToFileURL(address).href);
  return page;
}

/// Fails if axe-core finds an accessibility violation.
export async function axe(page) {
  await page.evaluate(require("axe-core").source);
  const { violations } = await page.evaluate(() => globalThis.axe.run());
  const nodes = violations.flatMap(({ id, help, nodes }) => nodes.map((node) => `${id}: ${help}: ${node.html} ${node.failureSummary}`));
  if (nodes.length > 0) fail(`${page.url()}\n${nodes.join("\n")}`);
}

/// Closes the browser.
export async function close() {
  await browser?.close();
}
