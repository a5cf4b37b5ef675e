// The page of an exercise, tried as a student would.
import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { after, test } from "node:test";
import { launch, serve, Visitor } from "./browser.mjs";
import { nativeGrade, referenceSolution } from "./homework.mjs";

const browser = launch(), server = serve();
after(async () => (await browser).close());

const BROKEN = `from orrery import Node
class Proxy(Node):
    @property
    def state(self):
        return self.state
    def on_request(self, request):
        print("<b>attempt</b>", request.attempt)
        self.reply(request, self.state if self.now > 0.5 else "rejected")
`;

async function visit(t, exercise, options) {
  const user = await Visitor.open(await browser, `${(await server).address}#exercise=${exercise}`, options);
  t.after(async () => {
    await user.context.close();
    assert.deepEqual(user.errors, []);
  });
  return user;
}

test("check a program, watch it fail, correct it, and hand it in", async t => {
  const user = await visit(t, "circuit-breaker");
  await user.sees("#code", /class Proxy/);
  await user.sees("#homework", /Only your lecturer's grading counts/);
  await user.press("Python API");
  await user.sees("#handout", /set_timer/);
  assert.ok(!(await server).sent.has("pyodide/pyodide.zip"));

  await user.openFile("solution (1).py", BROKEN);
  await user.sees("#code", /def state/);
  await user.press("Check");
  await user.sees("#work-status", /^0 of 100 points/);
  await user.sees("#stages", /failed at seed 1[^]*RecursionError.*solution.py, line 5/);
  assert.deepEqual(await user.seriousFindings(), []);
  await user.press("Watch forward");
  await user.sees("#prints", /proxy.* <b>attempt<\/b> 1/);
  await user.sees("#here", /0\.[5-9]/);
  await user.sees("#request", /of key \d+ at 0\.\d+ s/);
  await user.press('File "solution.py", line 5');
  await user.sees("#code .cm-lintRange", /return/);

  const solution = referenceSolution("circuit-breaker")["solution.py"];
  await user.openFile("solution.py", solution);
  await user.sees("#work-bar", /Edited since this check/);
  await user.press("Check");
  await user.sees("#work-status", /^100 of 100 points/);
  await user.page.reload();
  await user.sees("#work-status", /^100 of 100 points/);
  assert.equal(await user.download("solution.py"), solution);
  assert.equal(nativeGrade("circuit-breaker", join(user.downloads, "solution.py")).points, 100);
});

test("a project's modules are handed in as one archive, which can be opened again", async t => {
  const user = await visit(t, "sharded-store", { prepare: () => Object.assign(window, { prompt: () => "raft" }) });
  await user.press("Add a module");
  await user.enter("#code .cm-content", "TERM = 7");
  await user.download("sharded-store.zip");
  await user.press("Delete");
  assert.doesNotMatch(await user.text("#work-files"), /raft/);
  await (await user.page.$("#file")).uploadFile(join(user.downloads, "sharded-store.zip"));
  await user.press("raft.py");
  await user.sees("#code", /TERM = 7/);
  await user.openFile("notes.txt", "text");
  await user.sees("#notice", /notes.txt cannot be opened: expected your Python file/);
  await user.press("Check");
  await user.press("Stop");
  await user.sees("#work-status", /stopped/);
});

test("no task needs a terminal, and an unknown exercise is named", async t => {
  const user = await visit(t, "nothing");
  await user.sees("#notice", /no exercise 'nothing'/);
  for (const name of readdirSync("scenarios/exercises").filter(one => one !== "examples")) {
    const previous = await user.text("#handout");
    await user.page.evaluate(hash => location.hash = hash, "exercise=" + name);
    await user.until(name, async () => ![previous, ""].includes(await user.text("#handout")));
    assert.doesNotMatch(await user.text("#handout"), /orrery (run|gui|grade|exercise)|--\w|\w\.md/);
  }
});
