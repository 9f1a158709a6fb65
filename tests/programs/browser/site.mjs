// Tests the site that `make site` builds: searching by log line and by name, following links, keyboard navigation and
// scanning a 100 MB log.
import assert from "node:assert/strict";
import { createReadStream, existsSync, mkdtempSync, openSync, closeSync, writeSync, rmSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { execFileSync } from "node:child_process";
import { axe, close, open } from "./browser.mjs";

const site = process.argv[2];
const types = { html: "text/html", js: "text/javascript", css: "text/css" };
const server = createServer((request, response) => {
  const path = new URL(request.url, "http://x").pathname.replace(/^\/below/, "").replace(/\/$/, "/index.html");
  const file = join(site, decodeURIComponent(path));
  if (!existsSync(file)) return response.writeHead(404).end();
  response.writeHead(200, { "content-type": types[file.split(".").pop()] });
  createReadStream(file).pipe(response);
});
await new Promise((listening) => server.listen(0, "127.0.0.1", listening));
const at = `http://127.0.0.1:${server.address().port}/below/`;
const scratch = mkdtempSync(join(tmpdir(), "derrno-site-"));

try {
  const page = await open(at);
  const answer = page.locator("#answer");

  // Enter a log line and open the page for its error code, using only the keyboard.
  await page.keyboard.type("2026-12-01 create failed: KeeperErrorCode = ConnectionLoss for /app/lock");
  await answer.getByText("If this was a write, it may have been applied.").waitFor();
  assert.match(await answer.innerText(), /CONNECTIONLOSS/);
  await axe(page);
  await page.keyboard.press("Enter");
  await page.waitForURL(`${at}zookeeper/CONNECTIONLOSS/`);
  assert.equal(await page.locator("h1").innerText(), "CONNECTIONLOSS -4");
  await axe(page);
  await page.keyboard.press("/");
  await page.keyboard.type("40001");
  await page.keyboard.press("Enter");
  await page.waitForURL(/below\/(index.html)?\?q=40001/);
  // An exact match is explained and removed from the list. A partial match stays in the list.
  await answer.getByText("serialization_failure").first().waitFor();
  // A shared name or number gets a warning, whose example selects another domain.
  for (const shared of ["UNIMPLEMENTED", "14"]) {
    await page.locator("#line").fill(shared);
    const example = await answer.locator(".guess code").innerText();
    await page.locator("#line").fill(example);
    await answer.locator(".guess").waitFor({ state: "detached" });
    assert.ok((await answer.locator("[data-effect=maybe_applied] .number").innerText()).startsWith(example.split(":")[0]));
  }
  await page.locator("#line").fill("serialization_fail");
  await page.getByRole("navigation", { name: "Codes by name" }).getByRole("link", { name: /sqlstate 40001/ }).click();
  await page.waitForURL(`${at}sqlstate/serialization_failure/`);

  // Follow links to each type of page.
  for (const links of [["Systems", "zookeeper", "NONODE"], ["Kinds", "connection lost", "CONNECTIONLOSS"]]) {
    for (const name of links) await page.getByRole("link", { name, exact: true }).first().click();
    assert.match(await page.locator("h1").innerText(), new RegExp(links[2]));
    await page.goBack();
    await axe(page);
  }

  // Scan a 100 MB log in which 1% of the lines are errors.
  const log = join(scratch, "app.log");
  const file = openSync(log, "w");
  let [n, bytes] = [0, 0];
  while (bytes < 100e6) {
    let block = "";
    for (const end = n + 10_000; n < end; n++) {
      const time = new Date(Date.UTC(2026, 10, 26) + n * 40).toISOString();
      block += n % 100 ? `${time} INFO worker ${n}: request ${n * 7} done in ${n % 91} ms, 200 OK\n`
                       : `${time} ERROR worker ${n}: KeeperErrorCode = ConnectionLoss for /jobs/${n}\n`;
    }
    bytes += writeSync(file, block);
  }
  closeSync(file);
  await page.goto(at);
  await page.locator("#line").fill("warm"); // load the recognizer before timing starts
  await answer.locator(".none").waitFor();
  const start = performance.now();
  await page.locator("#files").setInputFiles(log);
  const report = page.locator("#report");
  await report.getByText("CONNECTIONLOSS").first().waitFor();
  console.log(`100 MB in ${((performance.now() - start) / 1000).toFixed(2)} s`);
  assert.ok((await report.innerText()).replace(/\D/g, "").includes(String(n / 100)), "the report must show the number of errors");
  await axe(page);

  // Scan compressed logs, and save the report as a file.
  execFileSync("sh", ["-c", 'head -c 1000000 "$0" > "$0.1"; gzip -k "$0.1"; zstd -q "$0.1"', log]);
  for (const compressed of [`${log}.1.gz`, `${log}.1.zst`]) {
    await page.locator("#files").setInputFiles(compressed);
    await page.locator("#reading").waitFor({ state: "hidden" });
    await report.getByText(compressed.split("/").pop()).first().waitFor();
  }
  const [saved] = await Promise.all([page.waitForEvent("download"), page.getByRole("button", { name: "Save" }).click()]);
  const standalone = await open(await saved.path());
  await standalone.getByText("CONNECTIONLOSS").first().waitFor();

  // The site also works when opened directly from the file system.
  const local = await open(join(site, "index.html"));
  await local.locator("#line").fill("KeeperErrorCode = NoNode for /x");
  await local.locator("#answer").getByText("NONODE").waitFor();
  await local.keyboard.press("Enter");
  await local.getByRole("heading", { name: "NONODE" }).waitFor();
  await close();
} finally {
  server.close();
  rmSync(scratch, { recursive: true });
}
