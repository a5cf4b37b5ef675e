// A student's work survives the Back button, other tabs, and a course that is republished or moved.
import assert from "node:assert/strict";
import { test } from "node:test";
import { isWebKit } from "./browser.mjs";
import { moodleFolder, openCampus } from "./campus.mjs";

const ECHO = "exercise: one/echo", LESSON = "lesson: one/queues.yaml";

test("a page that returns from the back-forward cache shows the newer homework, and replaces none", async t => {
  const { user, publish, visit, reload, write } = await openCampus(t);
  publish("a", `${LESSON}, ${ECHO}`);
  await visit("a/index.html#exercise=echo");
  await user.sees("#code", /class Echo/);
  await user.page.evaluate(() => addEventListener("pageshow", ({ persisted }) => window.wasCached = persisted));
  for (const label of ["‹ Back", "Lesson"]) await user.press(label);
  await user.sees("#card", /Predict/);
  await user.page.keyboard.press("End");
  await user.press("Open the exercise");
  await write("111 ");
  await user.sees("#work-saved", /Saved/);
  for (const selector of ["#result", "#shelf"]) {
    // WebKit can lose a command while a script navigates. In Firefox, goBack() hangs.
    await (isWebKit ? user.page.goBack() : user.page.evaluate(() => void setTimeout(() => history.back())));
    await user.sees(selector, /\w/);
  }
  await user.press("Exercise");
  if (isWebKit) assert.ok(await user.page.evaluate(() => window.wasCached), "the back-forward cache must be on");
  await write("222 ");
  await reload();
  await user.sees("#code", /222 111/);

  // A page gets no event for its own write, so this is a change that it has missed.
  await user.page.evaluate(() => {
    const key = Object.keys(localStorage).find(one => one.endsWith(":homework:echo"));
    localStorage.setItem(key, localStorage.getItem(key).replace("111", "unseen"));
  });
  await write("3");
  await user.sees("#notice", /Another tab/);
  await user.sees("#code", /222 unseen/);
  for (const text of [/3222 111/, /222 unseen/]) {
    for (const label of ["Your work", "Use this version"]) await user.press(label);
    await user.sees("#code", text);
  }
});

test("work follows its course to another path or title, and reaches no other course", async t => {
  const { user, publish, visit, write } = await openCampus(t);
  const hasWork = async (folder, head) => {
    publish(folder, ECHO, head);
    await visit(`${folder}/index.html#exercise=echo`);
    return (await user.sees("#code", /(111 )?from orrery/))[1] !== undefined;
  };
  publish("a", ECHO);
  await visit("a/index.html#exercise=echo");
  await write("111 ");
  assert.ok(await hasWork(moodleFolder(1)));
  assert.ok(!await hasWork("b", "title: Another course"));
  assert.ok(await hasWork(moodleFolder(2), "title: Renamed\nid: spring"));
  assert.ok(!await hasWork(moodleFolder(3), "title: Renamed\nid: autumn"));
});

test("a returning student sees the republished course, and keeps answers and points", async t => {
  const { user, publish, edit, visit } = await openCampus(t);
  edit("one/queues.yaml", "  - { title: Both", `  - title: Tune it
    run: calm
    stop: { at: start, plus: 1s }
    try:
      goal: ["{success_rate of users} > 50%"]
      knobs: [{ path: system.users.calls.web.timeout, label: Timeout, values: [1ms, 2s] }]
      explanation: Wait longer.
  - { title: Both`);
  edit("one/queues.yaml", "variant: many", "variant: many, set: { system.users.calls.web.timeout: 1ms }");
  edit("one/echo/skeleton.py", '"rejected"', "value=request.value");
  publish("a", `${LESSON}, ${ECHO}`);
  await visit("a/course/queues.html#2");
  await user.page.keyboard.press("1");
  await user.press("Check");
  const [outcome] = await user.sees(".outcome", /.*too long/s);
  await user.page.evaluate(() => location.hash = "3");
  await user.sees("#side", /Goal not met/);
  await user.page.$eval("#side input[value='1']", input => input.click());
  for (const label of ["‹ Back", "Exercise", "Check"]) await user.press(label);
  await user.sees("#work-status", /^10 of 10/);
  await user.sees("#work-next", /^Back to the course/);

  edit("one/queues.yaml", "steps:\n", "steps:\n  - { title: A new step, say: Read this first. }\n");
  edit("one/queues.yaml", "[Some, Not one]", "[Not one, Some]");
  publish("a", `exercise: cqrs, ${LESSON}, ${ECHO}`);
  await visit("a/index.html#exercise=cqrs");
  await user.sees("#code", /class /);
  await user.press("‹ Back");
  await user.sees("#shelf", /Score: 1 of 1.*10 of 10/s);
  await user.page.evaluate(() => location.hash = "exercise=echo");
  await user.sees("#stages", /passed\s+10\/10/);
  assert.equal(await user.text("#work-stale"), "");

  // The page stays open during this export.
  edit("one/echo/exercise.yaml", "points: 10", "points: 20");
  publish("a", `${ECHO}, ${LESSON}`, "title: Week three");
  await user.press("‹ Back");
  await user.sees("#shelf-title", /Week three/);
  await user.press("Exercise");
  await user.sees("#work-bar", /10 of 10.*The exercise has changed/s);

  await visit("a/course/queues.html#3");
  assert.equal((await user.sees(".outcome", /.*too long/s))[0], outcome);
  await user.page.keyboard.press("End");
  await user.sees("#result", /solved 1 of 1/);
  await user.press("Start again");
  await visit("a/course/queues.html#9");
  await user.sees("#result", /solved 0 of 1.*Not answered/s);
});
