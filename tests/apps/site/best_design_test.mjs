// "Passed" describes the design that Save gives, under the present challenge.
import assert from "node:assert/strict";
import { rmSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { openCampus } from "./campus.mjs";

const HEAD = "title: A course\nid: spring";

test("a card claims a pass only for its own design and challenge, and the best design is kept", async t => {
  const { user, publish, visit, edit } = await openCampus(t);
  const download = label => {
    rmSync(join(user.downloads, "design.yaml"), { force: true });
    return user.download("design.yaml", label);
  };
  const check = async points => {
    await user.press("Check");
    await user.sees("#task-foot [data-id=points]", new RegExp(`^${points} of 10`));
  };
  const cards = async pattern => {
    await user.page.evaluate(() => void (location.hash = "shelf=work"));
    return (await user.sees("#saved-work", pattern)).input;
  };
  publish("a", "challenge: two/rush.yaml", HEAD);
  await visit("a/index.html#challenge=rush");
  await user.sees("[data-id=budget]", /^0 of/);
  const passing = (await download("Save")).replace("workers: 1", "workers: 2");
  await user.openFile("design.yaml", passing);
  await user.sees("[data-id=budget]", /^1 of/);
  await check(10);
  assert.doesNotMatch(await cards(/✓ Passed at price 1/), /Best design/);

  await visit("a/index.html#challenge=rush");
  await user.press("Cashier at");
  await user.press("Remove");
  await user.sees("[data-id=budget]", /^0 of/);
  await cards(/^[^✓]*Edited since this check · best design: 10 points at price 1[^]*Best design: .*\s+✓ Passed at price 1/);
  assert.deepEqual(await user.seriousFindings(), []);
  assert.match(await download("Download the files"), /workers: 1/);
  assert.equal(await download("Download the best design"), passing);
  await user.press("Use this version of");
  await user.sees("[data-id=budget]", /^1 of/);
  await cards(/✓ Passed at price 1[^]*Before restoring another version/);
  assert.equal(await download("Download the files"), passing);
  const backup = await user.download("spring-work.json", "Download all work");

  edit("two/rush.yaml", "at_least: 99%", "at_least: 1%");
  publish("b", "challenge: two/rush.yaml", HEAD);
  await visit("b/index.html#shelf=work");
  assert.doesNotMatch(await cards(/The challenge has changed since this check/), /Passed/);
  await visit("b/index.html#challenge=rush");
  await user.press("Cashier at");
  await user.press("Remove");
  await user.sees("[data-id=budget]", /^0 of/);
  await cards(/Earlier versions\s+.*\s+The challenge has changed/);
  await visit("b/index.html#challenge=rush");
  await check(10);
  await cards(/✓ Passed at price 0/);
  const hasVersion = () => user.page.evaluate(() =>
    Object.entries(localStorage).some(([key, value]) => key.includes(":version:") && value.includes("workers: 2")));
  assert.ok(await hasVersion());

  // A backup's best design for the earlier challenge is kept too, also where it is not the backup's homework.
  await user.page.evaluate(() => Object.keys(localStorage).filter(key => key.includes(":version:"))
    .forEach(key => localStorage.removeItem(key)));
  const { entries, ...head } = JSON.parse(backup);
  await user.openFile("best.json", JSON.stringify({ ...head, entries: entries.filter(({ kind }) => kind === "version") }),
    "#backup-file");
  await user.sees("#backup-result", /Entries restored/);
  assert.ok(await hasVersion());
});
