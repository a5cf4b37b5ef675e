// Building by mouse, by touch and by keyboard.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { isFirefox, launch, linkTo, nativeRun, serve, Visitor } from "./browser.mjs";

const browser = launch(), server = serve();
after(async () => (await browser).close());

const TEXT = `orrery: 1
title: Shop
run_for: 2s
system:
  users: { kind: client, arrivals: constant rate=20/s, calls: { web: { timeout: 1s } } }
  web: { kind: service, count: 2 }  # mine
`;

async function visit(t, fragment, options) {
  const user = await Visitor.open(await browser, (await server).address + fragment, options);
  t.after(() => user.context.close().then(() => assert.deepEqual(user.errors, [])));
  return user;
}

async function centreOf(user, selector) {
  const { x, y, width, height } = await (await user.page.waitForSelector(selector, { visible: true })).boundingBox();
  return { x: x + width / 2, y: y + height / 2 };
}

async function drag(user, from, to) {
  const { mouse, touchscreen } = user.page, { x, y } = await centreOf(user, from);
  const move = (...at) => user.hasTouch ? touchscreen.touchMove(...at) : mouse.move(...at);
  await (user.hasTouch ? touchscreen.touchStart(x, y) : mouse.move(x, y).then(() => mouse.down()));
  await move(x, y - 40);
  const end = await centreOf(user, to);
  await move(end.x, end.y);
  await (user.hasTouch ? touchscreen.touchEnd() : mouse.up());
}

const hasFocus = (user, selector) => user.page.evaluate(query => document.activeElement.matches(query), selector);

async function enterOn(user, selector, key = "Tab") {
  await user.page.waitForSelector(selector, { visible: true });
  for (let presses = 0; !await hasFocus(user, selector); ++presses) {
    assert.ok(presses < 100, `${key} never reaches ${selector}`);
    await user.page.keyboard.press(key);
  }
  await user.page.keyboard.press("Enter");
}

test("the mouse builds a new system, whose cards stay and whose text gives the same run", async t => {
  const user = await visit(t, "");
  await user.press("New system");
  await user.press("Client");
  await user.sees("#advice", /client needs/);
  await drag(user, '[data-id="tile/group/service"]', "#sketch");
  await user.sees("#advice", /needs a connection/);
  await drag(user, '.dot[data-spot="client"]', '.spot[data-spot="service"]');
  const two = await user.ran();
  await user.seek(0.5);
  const places = (await user.scenarioText()).match(/\w+: [\d.]+% [\d.]+%/g);
  assert.equal(places.length, 2);
  await drag(user, '[data-id="tile/group/database"]', '.spot[data-spot="service"]');
  const three = await user.ran(two), text = await user.scenarioText();
  for (const place of places) assert.ok(text.includes(place), place);
  assert.equal(nativeRun(text).fingerprint, three);
  await user.pressInScene(/^database/);
  await user.press("Remove");
  await user.ran(three);
  assert.doesNotMatch(await user.scenarioText(), /database/);
  await user.press("Undo");
  await user.sees("[data-id=items]", /service calls database/);
  assert.equal(await user.scenarioText(), text);

  const other = await visit(t, "");
  await other.openFile("my-system.yaml", await user.saveScenario("my-system.yaml"));
  assert.equal(await other.ran(), three);
});

test("a finger drags a group onto a line and taps a fault onto a card", { skip: isFirefox && "it emulates no touch screen" }, async t => {
  const user = await visit(t, linkTo(TEXT), { width: 390, height: 844, hasTouch: true }), first = await user.ran();
  await user.press("Edit");
  await drag(user, '[data-id="tile/group/proxy"]', '.spot[data-spot="users -> web"]');
  await user.ran(first);
  await user.press("Faults");
  await user.press("Crash");
  await user.pointAt(await centreOf(user, '.spot[data-spot="web"]'));
  await user.sees("[data-id=note]", /several things/);
  await user.sees("[data-id=placing]", /all instances.*web-1.*web-2/s);
  await user.press("Crash all");
  await user.sees("[data-id=items]", /users calls proxy\s+proxy calls web\s+Your faults\s+crash.* web\n/i);
  assert.equal(await user.page.evaluate(() => document.documentElement.scrollWidth), 390);
});

test("the keyboard adds a pattern and changes its settings, and typed parts are listed", async t => {
  const user = await visit(t, linkTo(TEXT)), { keyboard } = user.page;
  await user.ran();
  await enterOn(user, "#bar [aria-controls~=build-tab]");
  await enterOn(user, '[data-id="shelf/patterns"]');
  await enterOn(user, '[data-id="tile/pattern/circuit-breaker"]');
  await enterOn(user, '[data-id="place/0"]');
  await user.sees("[data-id=note]", /Added a circuit breaker/);
  await enterOn(user, '[data-id="item/link/system.users.calls.web"]');
  await enterOn(user, "[name=timeout]");
  await keyboard.type("soon\n");
  await user.sees("[data-id='error/timeout']", /soon/);
  assert.deepEqual(await user.seriousFindings(), []);
  await user.enter("[name=timeout]", "321ms");
  await user.press("YAML");
  await user.sees("#editor", /timeout: 321ms.*breaker:.*# mine/s);
  await user.page.focus("#editor .cm-content");
  await user.withControl("End");
  await keyboard.type("  typed: { kind: client }");
  await user.press("Parts");
  await user.sees("#advice", /typed needs a connection/);
  await user.sees("[data-id=items]", /typed/);
});
