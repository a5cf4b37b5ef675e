// The course leads from item to item, and shows the student's progress and scores.
import assert from "node:assert/strict";
import { test } from "node:test";
import { openCampus } from "./campus.mjs";

const LESSON = "lesson: one/queues.yaml", SCENARIO = "scenario: one/service.yaml";

const hrefs = (user, selector) => user.page.$$eval(selector, links => links.map(link => link.getAttribute("href")));

test("a lesson ends at its challenge, Next follows the course, and the course shows the score", async t => {
  const { user, publish, visit } = await openCampus(t);
  publish("a", "lesson: circuit-breaker, scenario: circuit-breaker/first-trip, challenge: lunch-rush, "
    + "scenario: ambassador/retry-storm, challenge: old-checkout");
  await visit("a/course/circuit-breaker.html");
  const steps = await user.page.$$eval("#contents option", options => options.map(({ text }) => text));
  for (const [index, name] of steps.entries()) {
    if (!name.includes("Question")) continue;
    await user.page.select("#contents", await user.page.$$eval("#contents option", (all, k) => all[k].value, index));
    await user.page.click("#side label");
    await user.page.click("#side button");
    await user.sees("#side .outcome", /\w/);
  }
  await user.page.focus("#step");
  await user.page.keyboard.press("End");
  const [score] = await user.sees("#result", /\d+ of \d+/);
  assert.deepEqual(await hrefs(user, "#onward a"),
    ["../index.html#scenario=circuit-breaker/first-trip", "../index.html#challenge=lunch-rush"]);
  assert.ok((await hrefs(user, ".readings a")).length >= 2);
  assert.deepEqual(await user.seriousFindings(), []);

  await user.press("This lesson's challenge");
  await user.sees("#headline", /\w/);
  await user.press("Circuit breaker");
  await (await user.page.waitForSelector('.spot[data-spot="app -> ratings"]')).click();
  await user.sees("[data-id=items]", /Circuit breaker/);
  await user.press("Check");
  await user.sees("[data-id=passed]", /Next: /);

  await visit("a/index.html#shelf=course");
  await user.sees(".unit .lesson.done", `Score: ${score}$`);
  await user.sees("#course-progress", /^2 of 3 done\s+1 of 1 lesson · 1 of 2 challenges\s+Next · scenario/);
  assert.deepEqual(await hrefs(user, "#course-next"), ["#scenario=ambassador/retry-storm"]);
  assert.deepEqual(await user.seriousFindings(), []);

  await visit("a/index.html#challenge=lunch-rush");
  await user.press("Next ›");
  await user.sees("#title", /retry.storm/i);
});

test("the next item passes over what is finished or seen, and returns to what was skipped", async t => {
  const { user, publish, visit, edit } = await openCampus(t);
  const seesNext = async href => {
    await visit("a/index.html#shelf=course");
    await user.sees("#course-progress", /done/);
    assert.deepEqual(await hrefs(user, "#course-next"), [href]);
  };
  publish("a", `challenge: two/rush.yaml, ${LESSON}, ${SCENARIO}`);
  await seesNext("#challenge=rush");
  await visit("a/course/queues.html#2");
  for (const key of ["1", "Enter"]) await user.page.keyboard.press(key);
  await user.sees("#side .outcome", /too long/);
  await seesNext("#scenario=own.one/service");
  await user.sees(".unit .lesson", /Score: 1 of 1$/);
  await user.press("Next");
  await user.ran();
  await seesNext("#challenge=rush");

  // The saved answer belongs to a question that no longer exists.
  edit("one/queues.yaml", "answer: Some", "answer: Not one");
  publish("a");
  await seesNext("#challenge=rush");
  await user.sees("#course-progress", /^0 of 2 done/);
  assert.doesNotMatch(await user.text(".unit .lesson"), /Score/);
});

test("a lesson without questions is done at its last step, whose readings stay text", async t => {
  const { user, publish, visit, edit } = await openCampus(t);
  edit("one/queues.yaml", "    ask: {", "    # ask: {");
  edit("one/queues.yaml", "runs:", "readings: [{ title: <b>A</b>, url: 'https://example.org/\"><b>', about: <b>B</b> }]\nruns:");
  publish("a", `exercise: one/echo, ${LESSON}`);
  await visit("a/course/queues.html#4");
  await user.sees("#card", /^Open the exercise: Answer every request$/);
  await user.page.keyboard.press("End");
  await user.sees("#card", /^Back to the course ›\s+<b>A<\/b> example.org\s+<b>B<\/b>/);
  assert.deepEqual(await hrefs(user, ".readings a"), ['https://example.org/"><b>']);
  await user.press("Back to the course");
  await user.sees(".unit .lesson.done", /Finished$/);
  await user.sees("#course-progress", /^1 of 2 done/);
});
