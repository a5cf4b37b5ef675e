// The manual in a browser: its search, its layout, and that it asks for nothing outside its folder.
import assert from "node:assert/strict";
import { resolve } from "node:path";
import { after, test } from "node:test";
import { pathToFileURL } from "node:url";
import { launch, offlinePage, Visitor } from "./browser.mjs";

const browser = launch(), site = pathToFileURL(resolve(process.env.ORRERY_SITE ?? "build/site")).href, book = site + "/manual/";
after(async () => (await browser).close());

async function visit(t, page, options) {
  const user = await Visitor.open(await browser, "about:blank", options), outside = [];
  user.page.on("request", request => request.url().startsWith(book) || request.url().startsWith("data:") || outside.push(request.url()));
  t.after(() => user.context.close().then(() => assert.deepEqual([...user.errors, ...outside], [])));
  await user.page.goto(book + page);
  return user;
}

const results = user => user.page.$$eval("#results a", links => links.map(link => link.getAttribute("href")));

test("the search works from a disk, and leads to a section", async t => {
  const user = await visit(t, "start/getting-started.html");
  await user.enter("[name=q]", "JUnit reports");
  await user.sees("#status", /sections match “JUnit reports”/);
  assert.equal((await results(user))[0], "study/targets.html#junit-reports");

  for (const [query, status] of [["min.insync.replicas", /^\d/], ["--vary", /^\d/], ["idempot", /^\d/], ["<qqq:~^>", /^No/], ["***", /^No/]]) {
    await user.page.$eval("[name=q]", (input, text) => Object.assign(input, { value: text }).dispatchEvent(new Event("input")), query);
    assert.match(await user.text("#status"), status);
    assert.ok((await user.text("#status")).includes(query));
    if ((await results(user)).length) assert.ok((await user.text("#results li:first-child")).toLowerCase().includes(query), query);
  }
});

test("the pages follow the contents, and fit a phone", async t => {
  const user = await visit(t, "index.html", { width: 360, height: 740 });
  const contents = await user.page.$$eval("main h3 + .table a", links => links.map(link => link.href));
  assert.deepEqual(await user.seriousFindings(), []);
  for (const [position, address] of contents.entries()) {
    if (position % 6 && !process.env.ORRERY_ALL) continue;
    await user.page.goto(address);
    assert.equal(await user.page.$eval("[rel=prev]", link => link.href), contents[position - 1] ?? book + "index.html");
    assert.ok(await user.page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), address);
  }
  assert.ok(contents.length > 30);
});

test("the live page leads to the manual, and the single file does not", async t => {
  for (const [address, isOffered] of [[site + "/index.html", true], [offlinePage, false]]) {
    const user = await Visitor.open(await browser, address);
    t.after(() => user.context.close());
    await user.press("Help");
    assert.equal(/Manual/.test(await user.text("#commands")), isOffered);
    assert.equal(await user.text("#manual-link") !== "", isOffered);
    assert.equal(await user.page.$eval("#manual-link", link => link.href), book + "index.html");
  }
});
