// The live page on a laptop, a projector and a phone.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { launch, serve, Visitor } from "./browser.mjs";

const browser = launch(), server = serve();
after(async () => (await browser).close());

async function watchCrash(t, device) {
  const user = await Visitor.open(await browser, (await server).address + "#scenario=leader-election/first-failover&at=1000000000", device);
  t.after(async () => {
    await user.context.close();
    assert.deepEqual(user.errors, []);
  });
  await user.ran();
  return user;
}

const boxOf = (user, selector) => user.page.$eval(selector, one => one.getBoundingClientRect().toJSON());
const fontOf = (user, selector) => user.page.$eval(selector, one => parseFloat(getComputedStyle(one).fontSize));

test("the headline's first sentence is the larger one, and texts and timeline grow on a projector", async t => {
  const user = await watchCrash(t, {});
  await user.sees("#headline small", /\w/);
  const sizes = async () => [await fontOf(user, "#headline span"), await fontOf(user, "#headline small"), await fontOf(user, "#told"),
    (await boxOf(user, "#timeline")).height];
  const laptop = await sizes();
  assert.ok(laptop[0] > 1.2 * laptop[1]);
  await user.page.setViewport({ width: 1920, height: 1080 });
  await user.until("larger texts", async () => (await sizes()).every((size, index) => size > 1.25 * laptop[index]));
});

test("on a phone the scene is near the top, and stays in view beside each tab", async t => {
  const user = await watchCrash(t, { width: 390, height: 844, hasTouch: true });
  assert.ok((await boxOf(user, "#scene-box")).top < 844 / 4);
  for (const [label, content, panel = "#desk"] of [["Settings", "#knobs"], ["Story", "#story-text"], ["Details", "#notes", "#drawer"],
    ["Edit", "[data-id=items]"], ["YAML", "#editor"], ["Compare runs", "#differences table"]]) {
    await user.press(label);
    await user.sees(content, /\w/);
    const scene = await boxOf(user, "#scene-box"), tab = await boxOf(user, panel);
    assert.ok(scene.top > 0 && scene.height > 844 / 3 && scene.bottom <= tab.top && tab.bottom <= 845, label);
  }
  assert.ok((await boxOf(user, "#differences table")).right <= 390);
});
