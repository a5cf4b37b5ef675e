// A lecturer's course site and its live lesson, tried as a student would.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { launch, nativeRun, scratch, serve, Visitor } from "./browser.mjs";

const { ORRERY_SITE, ORRERY_PROGRAM, ORRERY_ALL } = process.env, COURSE = "tests/apps/site/course";
/** @param {string[]} words */
const orrery = (...words) => execFileSync(ORRERY_PROGRAM, words, { encoding: "utf8" });
/** @param {string} folder @param {string[]} options */
const fingerprintOf = (folder, ...options) => JSON.parse(orrery("run", `${COURSE}/${folder}/service.yaml`, "--json", ...options)).runs[0].fingerprint;

/** @param {Visitor} user @returns {Promise<Visitor>} the same user, in the live page over the lesson */
async function inLivePage(user) {
  const frame = await user.page.waitForSelector("#live iframe"), origin = await frame.boundingBox(), page = await frame.contentFrame();
  await page.waitForSelector("#fingerprint");
  return Object.assign(new Visitor(), { page, pointAt: ({ x, y }) => user.pointAt({ x: origin.x + x, y: origin.y + y }) });
}

test("the default site offers every shipped lesson, exercise and challenge", () => {
  const { units } = JSON.parse(readFileSync(join(ORRERY_SITE, "index.html"), "utf8").match(/ id="course">([^<]*)/)[1]);
  const names = type => units.flatMap(unit => unit.items).filter(item => item.type === type).map(item => item.name.replace(".html", ".yaml")).sort();
  assert.deepEqual(names("lesson"), readdirSync("scenarios/lessons").filter(name => name.endsWith(".yaml")).sort());
  assert.deepEqual(names("exercise"), readdirSync("scenarios/exercises").filter(name => existsSync(`scenarios/exercises/${name}/exercise.yaml`)).sort());
  assert.deepEqual(names("challenge"), readdirSync("scenarios/challenges").flatMap(name => name.match(/^[^.]+(?=\.yaml$)/) ?? []).sort());
});

test("the text of a lesson's live run gives the run that the lesson shows", () => {
  for (const name of readdirSync("scenarios/lessons").filter(one => one.endsWith(".yaml"))) {
    const html = readFileSync(join(ORRERY_SITE, "course", name.replace(".yaml", ".html")), "utf8");
    const { runs } = JSON.parse(html.match(/ id="data">([^<]*)/)[1]).lesson.site;
    for (const { text, variant, run } of ORRERY_ALL ? runs : runs.slice(-1))
      assert.equal(nativeRun(text, ...variant ? ["--variant", variant] : []).fingerprint, run, `${name}:\n${text}`);
  }
});

test("the live run of a step has the step's picture, and no headline until its question is answered", async t => {
  const browser = await launch();
  t.after(() => browser.close());
  const { address } = await serve(ORRERY_SITE), user = await Visitor.open(browser, address);
  await user.page.goto(address.replace("index.html", "course/ambassador.html#7"));
  for (const isAnswered of [false, true]) {
    if (isAnswered) await user.press("Show answer");
    await user.press("Try it yourself");
    const live = await inLivePage(user);
    await live.page.waitForSelector("body[data-state=ready]");
    assert.equal(await live.page.$eval("#picture", choice => choice.value), "ambassador");
    assert.equal(await live.page.$eval("#headline", line => line.offsetParent !== null), isAnswered);
    await user.press("‹ Back to step 7");
    await user.page.waitForFunction(() => !history.state.isLive && !document.querySelector("iframe"));
  }
  assert.deepEqual(user.errors, []);
});

// Runs in the page: the start page gets only the first half of the simulator.
function stallDownload() {
  if (window.opener) return;
  const download = window.fetch;
  window.fetch = async address => {
    const bytes = new Uint8Array(await (await download(address)).arrayBuffer());
    return new Response(new ReadableStream({
      start: stream => stream.enqueue(bytes.slice(0, bytes.length / 2)),
      pull: stream => { window.stalled = stream; },
    }, { highWaterMark: 0 }));
  };
}

test("a start page that was left with half of the simulator does not block the next page", async t => {
  const browser = await launch();
  t.after(() => browser.close());
  const { address } = await serve(ORRERY_SITE), user = await Visitor.open(browser, address, { prepare: stallDownload });
  await user.page.waitForFunction(() => window.stalled);
  // This tab shares the process of the first one.
  await user.page.evaluate(() => { window.second = open("index.html#scenario=ambassador/all-slow"); });
  await user.until("a run in the second tab", () => user.page.evaluate(() => window.second?.document.body?.dataset.state === "ready"));
  assert.deepEqual(user.errors, []);
});

test("a student tries a fault and a value in a lecturer's lesson, returns to it, and reaches its exercise", async t => {
  orrery("export", `${COURSE}/course.yaml`, "--to", "site", "-o", join(scratch, "site"));
  const browser = await launch();
  t.after(() => browser.close());
  const { address } = await serve(join(scratch, "site")), user = await Visitor.open(browser, address);
  await user.sees("#start", /Systems <\/script><b>& Söhne.*Week 1.*Due on Friday.*Queues.*Service two.*Week 2/s);
  await user.press("Scenario");
  assert.equal(await user.ran(), fingerprintOf("two", "--variant", "few"));
  await user.page.goto(address.replace("index.html", "course/queues.html#2"));
  for (const key of ["1", "Enter"]) await user.page.keyboard.press(key);
  const [step] = await user.sees("#side", /.*too long.*/s);

  await user.press("Try it yourself");
  const live = await inLivePage(user), taught = await live.ran();
  assert.equal(taught, fingerprintOf("one", "--variant", "few", "--seed", "7", "--set", "system.web.workers=2",
    "--set", "faults.lesson-2={ at: 500ms, pause: web, for: 300ms }"));
  await live.press("Add a fault");
  await live.press("Crash");
  const crashed = await live.ran(taught);
  await live.press("Settings");
  await live.page.$eval("#knobs input", field => { field.focus(); field.select(); });
  await user.page.keyboard.type("poisson rate=33/s\n");
  await live.ran(crashed);
  await user.press("‹ Back to step 2");
  await user.page.waitForFunction(() => !history.state.isLive && !document.querySelector("iframe"));
  assert.equal(await user.text("#side"), step);

  if (ORRERY_ALL) {
    await user.page.keyboard.press("Home");
    await user.page.keyboard.press("x");
    assert.equal(await (await inLivePage(user)).ran(), taught);
    await user.page.evaluate(() => history.back());
    await user.page.waitForFunction(() => !document.querySelector("iframe"));
  }
  await user.page.keyboard.press("End");
  await Promise.all([user.page.waitForNavigation(), user.press("Open the exercise")]);
  await user.sees("body", /which you do not get/);
  if (ORRERY_ALL) {
    await user.press("Check");
    await user.sees("body", /\b0 of 10\b/);
  }
  assert.deepEqual(user.errors, []);
});
