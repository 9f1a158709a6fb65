// Tests the report produced by `derrno scan --html`: contents, filters and keyboard navigation.
import assert from "node:assert/strict";
import { axe, close, open } from "./browser.mjs";

const [file] = process.argv.slice(2);
const LOSS = "zookeeper:-4 CONNECTIONLOSS";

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
const count = async (locator) => Number(await locator.locator(".count").innerText());
const total = () => count(page.locator(".chart > .row:not(.headings)"));
const reset = () => page.getByRole("button", { name: "Reset" }).click();
const [all, events] = [await titles(), await total()];
assert.ok(all.includes(LOSS), `${all}`);
await page.getByText("</script><script>document.body.remove()</script><!--").first().waitFor({ state: "attached" });

// The summary names the frozen leader and lists the clients' writes.
assert.match(await page.locator(".files .row:has(.silence)").innerText(), /zookeeper-3\.log/);
assert.match(await page.locator(".writes_in_doubt").innerText(), /order 18 is not saved/);
await page.locator(".writes_in_doubt .more > summary").click();
assert.match(await page.locator(".writes_in_doubt").innerText(), /order 21 is not saved/);

// Unrecognised errors are shown, and harmless ones are collapsed.
assert.ok((await page.locator(".unrecognised .finding:visible").count()) > 0);
assert.ok((await page.locator(".harmless .finding").count()) > 0);
assert.equal(await page.locator(".harmless .finding:visible").count(), 0);

// All rows use the same scale, so the curve for the total is identical in every row, and the curve for a rare error is
// lower.
const outlines = await page.locator("path.all").evaluateAll((paths) => paths.map((path) => path.getAttribute("d")));
assert.equal(new Set(outlines).size, 1);
const height = (path) => row("kazoo:ConnectionLoss").locator(path).evaluate((element) => element.getBBox().height);
assert.ok((await height("path.own")) < (await height("path.all")) / 4);

// The per-file counts add up to the total, and each file can be viewed on its own.
const byFile = (await page.locator(".files .count").allInnerTexts()).map(Number);
assert.equal(byFile.reduce((a, b) => a + b), events);
await page.getByLabel("File", { exact: true }).selectOption("zookeeper-3.log");
assert.equal(await total(), byFile[3]);
assert.ok(!(await titles()).some((title) => title.startsWith("kazoo:")));
await reset();

await page.getByLabel("Severity").selectOption("error");
assert.ok((await titles()).length > 0 && !(await titles()).includes(LOSS));
await reset();
await page.getByLabel("Search").fill("EPIPE");
assert.deepEqual(await titles(), ["errno:32 EPIPE"]);

// Use the keyboard to expand a row and the context around an example line.
await row("errno:32 EPIPE").locator("summary").first().focus();
for (const key of ["Enter", "Tab"]) await page.keyboard.press(key);
await row("errno:32 EPIPE").locator(".lines summary").first().press("Enter");
assert.match(await row("errno:32 EPIPE").locator("pre:visible mark").innerText(), /Broken pipe/);
await reset();

// Zoom by dragging over the end of the timeline, where only the servers log errors, and then zoom using the buttons.
const plot = page.locator(".plot").first();
await plot.scrollIntoViewIfNeeded();
const box = await plot.boundingBox();
await page.mouse.move(box.x + box.width * 0.8, box.y + 5);
await page.mouse.down();
await page.mouse.move(box.x + box.width + 5, box.y + 5);
await page.mouse.up();
assert.ok((await total()) > 0 && (await total()) < events);
assert.ok(!(await titles()).some((title) => title.startsWith("kazoo:")));
for (let i = 0; i < 3; i++) await page.getByRole("button", { name: "Zoom out" }).press("Enter");
assert.equal(await total(), events);
await close();
