// Opening traces in the page.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, test } from "node:test";
import { launch, nativeRun, serve, Visitor } from "./browser.mjs";
import { nativeJson } from "./homework.mjs";

const browser = launch();
after(async () => (await browser).close());

const HOTROD = readFileSync(new URL("../../../scenarios/traces/hotrod.jaeger.json.gz", import.meta.url));

/** One request in Zipkin's format. */
const zipkin = (id, serviceName, name) =>
  JSON.stringify([{ traceId: id.repeat(16), id: id.repeat(16), kind: "SERVER", name, timestamp: 1.7e15, duration: 5000, localEndpoint: { serviceName } }]);

const drop = (user, files) => user.page.evaluate(named => {
  const event = new Event("drop");
  event.dataTransfer = { files: named.map(([name, text]) => new File([text], name)) };
  dispatchEvent(event);
}, files);

test("traces give the command's report and draft, and the page sends nothing", async () => {
  const expected = nativeJson("import", "traces/hotrod"), { address, sent } = await serve();
  const user = await Visitor.open(await browser, address);
  await user.until("the module's download", () => sent.has("engine.bin"));
  await user.press("Import traces");
  await user.sees("#import", /Nothing leaves this computer/);
  // The page's policy blocks every other server, which would show in `errors`.
  sent.clear();
  await user.openFile("hotrod.json.gz", HOTROD, "#import-files");
  await user.sees("#import-body", /mysql serves 1 request at a time/);
  assert.deepEqual(await user.page.$$eval("#import [role=cell]", all => all.map(one => one.textContent)),
    [...expected.columns, ...expected.operations.flatMap(one => one.cells),
      ...expected.structure.columns, ...expected.structure.calls.flatMap(one => one.cells)]);
  assert.deepEqual(await user.seriousFindings(), []);
  await user.press("Open the draft");
  assert.equal(await user.ran(), nativeRun(expected.scenario).fingerprint);
  assert.equal(await user.saveScenario("hotrod.yaml"), expected.scenario);
  assert.deepEqual([...sent.keys()], []);
  assert.deepEqual(user.errors, []);
});

test("several dropped files are joined, a bad one is explained, and an import can be cancelled", async () => {
  const user = await Visitor.open(await browser, (await serve()).address);
  await drop(user, [["traces.json", zipkin("a", "shop", "<b>buy")], ["traces.json", zipkin("b", "mail", "send")]]);
  await user.sees("#import-body", /mail: send[^]*shop: <b>buy/);
  await drop(user, [["bad.json", '{"resourceSpans": [oops]}']]);
  await user.sees("#import-body", /^✗ bad.json:1:/);
  assert.equal(await user.page.$eval("#import [data-id=open]", one => one.getAttribute("aria-disabled")), "true");

  // The Worker never gets this request, so the import cannot end by itself.
  await user.page.evaluate(() => {
    const post = Worker.prototype.postMessage;
    Worker.prototype.postMessage = function (message, ...rest) {
      if (message.do === "importTraces") this.terminate = () => window.wasEnded = true;
      else post.call(this, message, ...rest);
    };
  });
  await drop(user, [["traces.json", zipkin("a", "shop", "buy")]]);
  await user.sees("#import-foot", /Cancel/);
  await user.press("Cancel");
  await user.until("the Worker's end", () => user.page.evaluate(() => window.wasEnded));
  assert.equal(await user.text("#import"), "");
  assert.deepEqual(user.errors, []);
});
