// Tests the report produced by `derrno scan --html`: contents, filters and keyboard navigation.
import assert from "node:assert/strict";
import { axe, close, open } from "./browser.mjs";

const [file] = process.argv.slice(2);
const STRAY = "zookeeper:-4 CONNECTIONLOSS", FREQUENT = "kazoo:KazooTimeoutError", RARE = "kazoo:ConnectionLoss";
const HOSTILE = "</script><script>document.body.remove()</script><!--";

// With everything expanded, the page is accessible and fits the window. The error is not clipped in any example line.
for (const window of [{ width: 390, height: 800 }, { dark: true }]) {
  const page = await open(file, window);
  await page.locator("details").evaluateAll((all) => all.forEach((details) => (details.open = true)));
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), "the page scrolls sideways");
  const isVisible = await page.locator(".line b").evaluateAll((all) => all.map((words) =>
    words.getBoundingClientRect().right <= words.parentElement.getBoundingClientRect().right + 1));
  assert.ok(isVisible.length > 0 && isVisible.every(Boolean), "an error is clipped");
  await axe(page);
}

const page = await open(file);
const titles = () => page.locator(".finding:visible > summary .title").allInnerTexts();
const row = (title) => page.locator(".finding", { has: page.getByTitle(title, { exact: true }) });
const count = async (title) => Number(await row(title).locator(".count b").innerText());
const counts = async (rows) => (await page.locator(`${rows} .count b`).allTextContents()).map(Number);
const total = async () => (await counts(".finding")).reduce((a, b) => a + b);
const press = (name) => page.getByRole("button", { name, exact: true }).press("Enter");
const reset = () => press("Reset");
const status = () => page.getByRole("status").innerText();
const [all, events] = [await titles(), await total()];

// The report opens on the incident. The stray error keeps its row, but its example is outside the period.
assert.match(await status(), /^2026-12-22 13:24:5\d to 13:25:0\d/);
assert.ok(await page.locator(".overview .band").isVisible());
assert.ok(all.includes(STRAY), `${all}`);
assert.equal(await page.getByText(HOSTILE).count(), 0);
await press("Whole log");
assert.equal(await total(), events + 1);
assert.ok((await page.getByText(HOSTILE).count()) > 0);
await reset();

// Errors come first, unrecognized lines are shown, and lines at INFO are collapsed.
assert.match(await page.locator(".group").first().getAttribute("class"), /error/);
assert.ok((await page.locator(".template:visible").count()) > 0);
assert.ok((await page.locator(".info .finding").count()) > 0);
assert.equal(await page.locator(".info .finding:visible").count(), 0);

// A row draws only its own events, on a scale that it shares with the other rows.
const drawn = (title) => row(title).locator("svg").evaluate((svg) => ({ width: svg.getBBox().width, height: svg.getBBox().height }));
const [rare, frequent] = [await drawn(RARE), await drawn(FREQUENT)];
assert.ok(rare.height > 0 && rare.height < frequent.height && rare.width < frequent.width / 4);

// The per-file counts add up to the total, and each file can be viewed on its own.
const byFile = await counts(".files");
assert.equal(byFile.reduce((a, b) => a + b), events);
await page.getByLabel("File", { exact: true }).selectOption("zookeeper-3.log");
assert.equal(await total(), byFile[3]);
assert.ok(!(await titles()).includes(FREQUENT));
await reset();
assert.equal(await page.getByLabel("File", { exact: true }).inputValue(), "");

await page.getByLabel("Search").fill("EPIPE");
assert.deepEqual(await titles(), ["errno:32 EPIPE"]);

// Use the keyboard to expand a row and the context around an example line.
await row("errno:32 EPIPE").locator("summary").first().focus();
for (const key of ["Enter", "Tab"]) await page.keyboard.press(key);
await row("errno:32 EPIPE").locator(".lines summary").first().press("Enter");
assert.match(await row("errno:32 EPIPE").locator("pre:visible mark").innerText(), /Broken pipe/);
await reset();

async function dragOverEnd(plot) {
  await plot.hover();
  const box = await plot.boundingBox(), y = box.y + box.height / 2;
  await page.mouse.move(box.x + box.width * 0.8, y);
  await page.mouse.down();
  await page.mouse.move(box.x + box.width + 5, y);
  await page.mouse.up();
}

// Only the servers log errors at the end of the incident. Every example comes from that period.
await dragOverEnd(row(FREQUENT).locator(".plot"));
assert.equal(await count(FREQUENT), 0);
assert.deepEqual(await titles(), all);
const times = await page.locator(".lines summary > :first-child").allTextContents();
assert.ok(times.length > 0 && times.every((time) => time.includes(" 13:25:0")), `${times}`);
for (let i = 0; i < 4; i++) await press("Zoom out");
assert.equal(await total(), events);

// The overview reaches the stray error.
await dragOverEnd(page.locator(".overview .plot"));
assert.deepEqual([await total(), await count(STRAY)], [1, 1]);
await close();
