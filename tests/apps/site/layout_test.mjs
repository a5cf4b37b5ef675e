// The controls are few and keep their places, and no word is clipped, from a small laptop to a large monitor.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { launch, serve, Visitor } from "./browser.mjs";

const SIZES = [[1024, 768], [1366, 768], [1920, 1080], [2560, 1440]];
// The controls around the stage.
const FIXED = "#bar > :is(a, button), #desk-tabs button, #runs, #tools button, #play";

const browser = launch(), server = serve();
after(async () => (await browser).close());

/** @param {import("node:test").TestContext} t @param {string} fragment */
async function visit(t, fragment) {
  const user = await Visitor.open(await browser, (await server).address + fragment);
  t.after(() => user.context.close().then(() => assert.deepEqual(user.errors, [])));
  return user;
}

/** Runs in the page. @param {string} query @returns {string[]} the place of each control that a click would reach */
function placesOf(query) {
  return [...document.querySelectorAll(query)].flatMap(control => {
    const { x, y, width, height } = control.getBoundingClientRect();
    const isReached = control.contains(document.elementFromPoint(x + width / 2, y + height / 2));
    return isReached ? `${control.id || control.innerText} at ${Math.round(x)}, ${Math.round(y + height / 2)}` : [];
  });
}

/** Runs in the page. @returns {string[]} the words that are split over lines, or cut off where no scrolling shows them */
function clippedWords() {
  const isCut = (rect, holder) => [["overflowX", "left", "right"], ["overflowY", "top", "bottom"]].some(([axis, low, high]) => {
    for (let box = holder; box !== document.body; box = box.parentElement) {
      const overflow = getComputedStyle(box)[axis], edges = box.getBoundingClientRect();
      // The texts around the scene scroll only as a last resort.
      if (["auto", "scroll"].includes(overflow) && !box.matches("#headline, #sentence p")) return false;
      const isOutside = rect[low] < edges[low] - 3 || rect[high] > edges[high] + 3;
      if (isOutside && (overflow !== "visible" || box.matches("button"))) return true;
    }
    return low === "left" && rect.right > innerWidth;
  });
  const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT), range = new Range(), clipped = [];
  while (texts.nextNode()) {
    const node = texts.currentNode, holder = node.parentElement;
    if (!holder.checkVisibility({ visibilityProperty: true }) || holder.closest(".cm-editor")) continue;
    for (const { 0: word, index } of node.data.matchAll(/[\p{L}\d]+/gu)) {
      range.setStart(node, index);
      range.setEnd(node, index + word.length);
      const rects = [...range.getClientRects()].filter(({ width }) => width);
      if (rects.some(rect => rect.top !== rects[0].top || isCut(rect, holder))) clipped.push(`${word} in #${holder.closest("[id]").id}`);
    }
  }
  return clipped;
}

/** Runs in the page. @returns {string[]} the choices that are wider than their closed drop-down lists */
function clippedChoices() {
  return [...document.querySelectorAll("select")].filter(list => list.checkVisibility()).flatMap(list => {
    const text = list.selectedOptions[0]?.text, probe = list.cloneNode();
    probe.add(new Option(text));
    probe.style.cssText = "position: fixed; width: auto; max-width: none";
    list.after(probe);
    const isClipped = probe.offsetWidth > list.offsetWidth + 1;
    probe.remove();
    return isClipped ? text : [];
  });
}

/** Checks the present screen at each size, against the first screen that it was given. */
class LayoutCheck {
  /** @param {Visitor} user @param {string} query selects the controls that must keep their places */
  constructor(user, query = FIXED) {
    this.user = user;
    this.query = query;
    this.places = new Map();
  }

  /** @param {string} screen its name, for the message */
  async atEachSize(screen) {
    const { page } = this.user;
    for (const [width, height] of SIZES) {
      await page.setViewport({ width, height });
      await page.evaluate(async () => { for (let frame = 0; frame < 2; ++frame) await new Promise(requestAnimationFrame); });
      const places = await page.evaluate(placesOf, this.query), where = `${screen} at ${width} pixels`;
      if (!this.places.has(width)) this.places.set(width, places);
      assert.equal(places.length, this.places.get(SIZES[0][0]).length, where);
      assert.deepEqual(places, this.places.get(width), where);
      assert.deepEqual([...await page.evaluate(clippedWords), ...await page.evaluate(clippedChoices)], [], where);
    }
  }
}

test("the first scene has at most 14 controls, and says why one cannot apply", async t => {
  const user = await visit(t, "");
  await user.press("Watch Leader election");
  await user.ran();
  await user.sees("#verdict", /\w/);
  const controls = await user.page.$$eval("a, button, input, select, summary, [role=slider]", all => all
    .filter(one => one.checkVisibility({ visibilityProperty: true })).map(one => one.id || one.innerText));
  assert.deepEqual(controls, ["go-back", "show-story", "Edit", "analyse", "more", "menu", "runs", "verdict",
    "inject", "follow", "show-settings", "compare", "play", "timeline"]);
  await user.page.click("#follow");
  await user.sees("#notice", /No client sends a request/);
  assert.equal(await user.text("#request"), "");
});

test("with any panels open, each control of a run keeps its place and no word is clipped", async t => {
  const user = await visit(t, "#scenario=ambassador/retry-storm&at=30000000000"), layout = new LayoutCheck(user);
  const harmed = await user.ran();
  await user.sees("#verdict", /\w/);
  await layout.atEachSize("the stage");
  assert.equal(layout.places.get(1024).length, 12);
  for (const [label, selector, pattern = /\w/] of [["Story", "#checks"], ["Details", "#notes"], ["Edit", "[data-id=items]"], ["YAML", "#editor"],
    ["Settings", "#settings-parts"], ["Compare runs", "#differences table"], ["Follow a request", "#request"],
    ["Analyse", "#analyse-foot", /^Each remedy/]]) {
    await user.press(label);
    await user.sees(selector, pattern);
    await layout.atEachSize(label);
  }
  await user.press("Apply");
  await user.ran(harmed);
  await user.sees("#headline", /instead of/);
  await layout.atEachSize("an applied remedy");
});

test("no word is clipped in the other analyses", async t => {
  const user = await visit(t, "#scenario=cqrs/first-stale-read&at=0"), layout = new LayoutCheck(user);
  await user.ran();
  await layout.atEachSize("the stage");
  await user.press("Analyse");
  for (const [label, pattern] of [["Weak points", /Click a cell/], ["Random faults", /Search again/], ["Batch", /Run 100/], ["Run 100", /Click a seed/]]) {
    await user.press(label);
    await user.sees("#analyse-foot", pattern);
    await layout.atEachSize(label);
  }
});

test("no word is clipped on the start screen, in a challenge or in an exercise", async t => {
  const user = await visit(t, "");
  for (const [fragment, selector, ...panels] of [["", ".pattern"], ["shelf=library", "#shelf-title"], ["shelf=sharding", ".lesson"],
    ["exercise=circuit-breaker", "#code"], ["challenge=lunch-rush", "#headline", "YAML", "Analyse", "Details"]]) {
    const layout = new LayoutCheck(user, "#bar :is(a, button), [data-id=check], #work-check");
    await user.page.evaluate(hash => void (location.hash = hash), fragment);
    await user.sees(selector, /\w/);
    await layout.atEachSize(fragment);
    for (const label of panels) {
      await user.press(label);
      await layout.atEachSize(`${label} in ${fragment}`);
    }
  }
});

test("no word is clipped in the palette of any challenge", async t => {
  const user = await visit(t, "#shelf=challenges");
  await user.page.setViewport({ width: 1024, height: 768 });
  await user.sees("#shelf", /Challenge/);
  for (const fragment of await user.page.$$eval("#shelf a", all => all.map(link => link.hash))) {
    await user.page.evaluate(hash => void (location.hash = hash), fragment);
    await user.sees("#parts-body", /\w/);
    assert.deepEqual(await user.page.evaluate(clippedWords), [], fragment);
    await user.press("‹ Back");
    await user.sees("#shelf", /Challenge/);
  }
});
