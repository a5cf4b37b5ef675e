// Usage: node tests/apps/site/measure.mjs [SCENARIO | challenges/NAME]..., by default the starters and the challenges. Prints
// the median milliseconds, over new profiles, from opening a link to its picture, and from a click on Crash to the picture
// of the new run. For a challenge, it times Check: of the start, or with challenges/NAME=FILE of that design.
import { readdirSync, readFileSync } from "node:fs";
import { launch, library, offlinePage, serve, Visitor } from "./browser.mjs";

const TRIALS = 3, CHALLENGES = "challenges/";

function noteTimes() {
  const times = window.times = { pause: 0 };
  let clicked = 0, ticked = 0;
  addEventListener("click", ({ timeStamp }) => clicked = timeStamp, true);
  const noteFirst = key => times[key] = times[key] ?? performance.now() - clicked;
  for (const name of ["began", "ran"]) addEventListener(name, () => noteFirst(clicked ? "click" : "picture"));
  setInterval(() => {
    if (times.picture) times.pause = Math.max(times.pause, performance.now() - ticked);
    ticked = performance.now();
  }, 10);
}

function noteCheck() {
  const points = document.querySelector("#task-foot [data-id=points]");
  let clicked = 0;
  addEventListener("click", ({ timeStamp }) => clicked = timeStamp, true);
  new MutationObserver(() => window.times.check = performance.now() - clicked).observe(points, { childList: true });
}

async function checkTrial(browser, page, argument) {
  const [name, file] = argument.slice(CHALLENGES.length).split("=");
  const user = await Visitor.open(browser, `${page}#challenge=${name}`, { prepare: noteTimes });
  await user.sees("#headline", /./);
  const { picture } = await user.page.evaluate(() => window.times);
  if (file) {
    await user.openFile("design.yaml", readFileSync(file));
    await user.sees("[data-state=ready] #design-undo[aria-disabled=false]", /Undo/);
  }
  await user.page.evaluate(noteCheck);
  await user.press("Check");
  await user.sees("#task-foot [data-id=points]", / of /);
  return { ...await user.page.evaluate(() => window.times).finally(() => user.context.close()), picture };
}

async function trial(browser, address) {
  const user = await Visitor.open(browser, address, { prepare: noteTimes }), before = await user.ran();
  await user.seek(0.3);
  await user.press("Add a fault");
  await user.press("Crash");
  await user.ran(before);
  return user.page.evaluate(() => window.times).finally(() => user.context.close());
}

async function measure(names) {
  const browser = await launch(), { address } = await serve(), rows = {};
  for (const [label, page, name] of [...names.map(one => [one, address, one]), [names[0] + ", orrery.html", offlinePage, names[0]]]) {
    const trials = [], median = key => Math.round(trials.map(times => times[key]).sort((a, b) => a - b)[TRIALS >> 1]);
    const isChallenge = name.startsWith(CHALLENGES), action = isChallenge ? "check" : "click";
    while (trials.length < TRIALS) trials.push(await (isChallenge ? checkTrial(browser, page, name) : trial(browser, `${page}#scenario=${name}`)));
    rows[label] = { "first picture": median("picture"), [action]: median(action), "longest pause": median("pause") };
  }
  console.table(rows);
  await browser.close();
}

const challenges = readdirSync("scenarios/" + CHALLENGES).flatMap(file => file.match(/^[^.]+(?=\.yaml$)/) ?? []).map(name => CHALLENGES + name);
measure(process.argv.length > 2 ? process.argv.slice(2) : [...library.filter(name => name.includes("/first-")), ...challenges]);
