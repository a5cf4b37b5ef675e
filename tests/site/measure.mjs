// Usage: node tests/site/measure.mjs [SCENARIO...], by default the starters. Prints the median milliseconds, over new
// profiles, from opening a link to its picture, and from a click on Crash to the picture of the new run.
import { launch, library, offlinePage, serve, Visitor } from "./browser.mjs";

const TRIALS = 3;

function noteTimes() {
  const times = window.times = { pause: 0 };
  let clicked = 0, ticked = 0;
  addEventListener("click", ({ timeStamp }) => clicked = timeStamp, true);
  addEventListener("ran", () => times[clicked ? "click" : "picture"] = performance.now() - clicked);
  setInterval(() => {
    if (times.picture) times.pause = Math.max(times.pause, performance.now() - ticked);
    ticked = performance.now();
  }, 10);
}

async function trial(browser, address) {
  const user = await Visitor.open(browser, address, { prepare: noteTimes }), before = await user.ran();
  await user.seek(0.3);
  await user.press("Break a node");
  await user.press("Crash");
  await user.ran(before);
  return user.page.evaluate(() => window.times).finally(() => user.context.close());
}

async function measure(names) {
  const browser = await launch(), { address } = await serve(), rows = {};
  for (const [label, page, name] of [...names.map(one => [one, address, one]), [names[0] + ", orrery.html", offlinePage, names[0]]]) {
    const trials = [], median = key => Math.round(trials.map(times => times[key]).sort((a, b) => a - b)[TRIALS >> 1]);
    while (trials.length < TRIALS) trials.push(await trial(browser, `${page}#scenario=${name}`));
    rows[label] = { "first picture": median("picture"), "click": median("click"), "longest pause": median("pause") };
  }
  console.table(rows);
  await browser.close();
}

measure(process.argv.length > 2 ? process.argv.slice(2) : library.filter(name => name.includes("/first-")));
