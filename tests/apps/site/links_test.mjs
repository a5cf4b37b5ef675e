// Links that are copied or cut short, and the addresses, links and saved work of the first 0.4.0 (9165588a).
import assert from "node:assert/strict";
import { readFileSync, renameSync } from "node:fs";
import { test } from "node:test";
import { isWebKit, nativeRun } from "./browser.mjs";
import { moodleFolder, openCampus } from "./campus.mjs";

// What the scripts of 9165588a stored and copied in Chromium, for course/course.yaml in moodleFolder(1).
// The names of the scenarios are those that the export test of that commit pins.
const RELEASED = JSON.parse(readFileSync("tests/apps/site/released.9165588a.json", "utf8"));

/** @param {import("./browser.mjs").Visitor} user @param {string} fragment */
const follow = (user, fragment) => user.page.evaluate(hash => new Promise(done => {
  addEventListener("hashchange", () => done(), { once: true });
  location.hash = hash;
}), fragment);

test("Copy link copies during the click, and its link says so if it is cut short anywhere", async t => {
  const { user, publish, visit } = await openCampus(t);
  publish("a", "exercise: one/echo");
  await visit("a/index.html#scenario=leader-election/first-election&at=0");
  const original = await user.ran();
  for (const label of ["Add a fault", "Crash"]) await user.press(label);
  const crashed = await user.ran(original), { hash } = new URL(await user.copyLink());
  assert.equal(crashed, nativeRun(await user.scenarioText()).fingerprint);
  // WebKit gets its real clipboard. The others get one that follows WebKit's rule.
  await user.page.evaluate(isReal => {
    document.getElementById("dismiss").click();
    navigator.clipboard.writeText = () => window.event?.type === "click" ? Promise.resolve() : Promise.reject();
    if (isReal) delete navigator.clipboard.writeText;
  }, isWebKit);
  await user.choose("Copy link");
  assert.equal((await user.sees("#notice, #link", /Link copied|Copy this link/))[0], "Link copied");

  const ends = [...hash.matchAll(/[&=]/g)].flatMap(({ index }) => [index - 1, index + 1]);
  for (const end of new Set([...ends, hash.indexOf("&run="), -200, -12, -4, -2, -1])) {
    await follow(user, hash.slice(0, end));
    await user.sees("#notice.error", /cannot be opened.*cut (short|off)/);
  }
  for (const fragment of ["#exerc", "#exercise=ec", "#scenario=leader-election/first"]) {
    await follow(user, fragment);
    await user.sees("#notice.error", /cut short/);
  }
  await follow(user, hash);
  assert.equal(await user.ran(), crashed);
});

test("the addresses, links and saved work of 0.4.0 keep working, and its entries are not deleted", async t => {
  const { user, publish, visit, reload, write } = await openCampus(t), site = moodleFolder(2);
  const store = entries => user.page.evaluate(all => void Object.assign(localStorage, all), entries);
  await store({ ...RELEASED.storage, "orrery-homework:/other/cqrs": JSON.stringify({ "foreign.py": "" }) });
  publish(site);
  publish(site, "scenario: one/service.yaml, exercise: cqrs, scenario: two/service.yaml, exercise: one/echo, "
    + "lesson: one/queues.yaml");

  await visit(`${site}/${RELEASED.lesson.address}`);
  await user.page.evaluate(state => history.replaceState(state, ""), RELEASED.lesson.state);
  await reload();
  await user.sees("#side", /your answer/);
  await user.press("‹ Back");
  await user.sees("#shelf", /Score: \d of 1/);
  for (const [fragment, title] of Object.entries(RELEASED.titles)) {
    await follow(user, fragment);
    await user.sees("#title, #work-title, #shelf-title", title);
  }
  // A corrected model can change the fingerprint in the link, so the seed stands for the edited text.
  for (const fragment of [RELEASED.link, RELEASED.draft]) {
    await follow(user, fragment);
    await user.until("its run", () => user.fingerprint());
    assert.match(await user.scenarioText(), /Service one.*seed: 77|seed: 77.*Service one/s);
  }
  await follow(user, RELEASED.link.split("&run=")[0]);
  await user.sees("#notice.error", /may have been cut short/);

  await follow(user, "#exercise=echo");
  await write("111 ");
  await reload();
  await user.sees("#code", /111 #released/);
  await follow(user, "#shelf=drafts");
  assert.doesNotMatch((await user.sees("#saved-work", /.*Drafts.*/s))[0], /foreign|earlier edition/);
  const stored = await user.page.evaluate(() => ({ ...localStorage }));
  for (const [key, value] of Object.entries(RELEASED.storage)) assert.equal(stored[key], value);

  // A tab that still runs 0.4.0 saves again.
  await store({ [`orrery-homework:/${moodleFolder(1)}/echo`]: JSON.stringify({ "solution.py": "late" }) });
  await visit(`${site}/index.html#exercise=echo`);
  await user.sees("#homework", /2 earlier versions.*111 #released/s);
});

test("a scenario of 0.4.0 keeps its address when the upgrade also adds one above it", async t => {
  const { user, sources, publish, visit } = await openCampus(t);
  renameSync(`${sources}/two/service.yaml`, `${sources}/two/bank.yaml`);
  publish("a", "scenario: two/bank.yaml, scenario: one/service.yaml");
  await visit("a/index.html#scenario=course/service&at=0");
  await user.sees("#title", /Service one/);
});
