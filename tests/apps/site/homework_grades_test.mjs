// The module with Pyodide grades as the native program does: a sample, or with ORRERY_ALL=1 every exercise.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, resolve } from "node:path";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";
import { callInstance } from "../../../sim/apps/web/page/call.js";
import { addFiles } from "../../../sim/apps/web/page/module_files.js";
import { startPython } from "../../../sim/apps/web/page/python.js";
import { siteFiles } from "./course_files.mjs";
import { folderWith, nativeGrade, nativeJson, referenceSolution } from "./homework.mjs";

const { ORRERY_ALL, ORRERY_NPM = "build/npm" } = process.env;
const load = createRequire(resolve(ORRERY_NPM, "package.json")), files = siteFiles();
const EXERCISES = Object.keys(files).flatMap(path => path.match(/([^/]+)\/exercise\.yaml$/)?.[1] ?? []);

// A lecturer's exercise, with a seed that is no exact number in JavaScript.
const OWN = {
  "exercise.yaml": "orrery-exercise: 1\ntitle: Own\ngroup: server\nstages:\n  - { id: one, title: One, scenario: one.yaml, points: 3, seeds: 9007199254740993 }\n",
  "skeleton.py": "",
  "one.yaml": `orrery: 1
title: One
run_for: 1s
system:
  client: { kind: client, arrivals: poisson rate=50/s, calls: { server: { timeout: 100ms } } }
  server: { kind: program, count: 2 }
faults:
  - { during: 300ms..400ms, crash: server-1 }
expect:
  - { metric: success_rate, of: client, at_least: 50% }
` };

const started = (async () => {
  const instance = await load(resolve("build/web/module/orrery.js"))({ print() {} });
  addFiles(instance, files);
  for (const [name, text] of Object.entries(OWN)) addFiles(instance, { ["/share/orrery/scenarios/exercises/own/" + name]: Buffer.from(text) });
  load("pyodide/pyodide.asm.js");
  global.loadPyodide = load("pyodide").loadPyodide;
  const submit = await startPython(instance, dirname(load.resolve("pyodide")), () => {});
  return { submit, ask(name, request) {
    const answer = callInstance(instance, { ...request, do: name });
    return answer.error ? assert.fail(answer.error) : answer;
  } };
})();

// Versions of Python underline a traceback differently.
const comparable = ({ stages }) => stages.map(({ id, status, points, seed, reason }) => [id, status, points, Number(seed), reason.replace(/\n +[~^]+/g, "")]);

async function compareGrades(exercise, work, folder = resolve("scenarios/exercises", exercise)) {
  const { submit, ask } = await started;
  await setImmediate();  // lets the runner report the previous test
  submit(work);
  const grade = ask("grade", { exercise });
  assert.deepEqual(comparable(grade), comparable(nativeGrade(folder, folderWith(work))));
  return grade;
}

async function compareFingerprints(exercise, work, folder = resolve("scenarios/exercises", exercise)) {
  const { submit, ask } = await started, read = ask("exercise", { exercise }), programs = folderWith(work);
  const fileOf = group => readFileSync(`${folder}/exercise.yaml`, "utf8").match(`\\b${group}: (\\w+\\.py)`)?.[1] ?? "solution.py";
  submit(work);
  for (const { file, seed } of read.stages.slice(0, ORRERY_ALL ? Infinity : 1)) {
    const order = { exercise, scenario: read.folder + file, seed };
    ask("bind", order);
    const { result } = ask("run", order), nodes = result.programs.map(({ group }) => `--node=${group}=${programs}/${fileOf(group)}`);
    assert.equal(result.fingerprint, nativeJson("run", `${folder}/${file}`, "--seed", seed, ...nodes).runs[0].fingerprint, file);
  }
}

test("the site has every exercise", () => assert.ok(EXERCISES.length >= 9));

for (const exercise of ORRERY_ALL ? EXERCISES : ["leader-election", "event-sourcing"]) {
  test(`${exercise}: the reference solution and the skeleton`, async () => {
    const { skeletons } = (await started).ask("exercise", { exercise });
    for (const work of [referenceSolution(exercise), skeletons]) {
      await compareFingerprints(exercise, work);
      if (ORRERY_ALL) assert.equal((await compareGrades(exercise, work)).status, work === skeletons ? "failed" : "passed");
    }
  });
}

const program = body => ({ "helper.py": "starts = []\n", "solution.py": `import asyncio, helper, os, random, time
from orrery import Node
class Server(Node):
    def on_request(self, request):
        self.reply(request, value=random.randrange(1000))
    async def on_start(self):
        ${body.replace(/\n/g, "\n        ")}
` });

for (const [name, body] of Object.entries({
  "hashes and the order of sets": "self.save(a=list({'n' * i + 'é€'[:i % 3] for i in range(18)}), b=[hash(x) for x in (self.me, -1, 2**40, ('a', 1), '')])",
  "each start has its own modules": "assert not helper.starts\nhelper.starts.append(1)\nself.save(at=time.monotonic())",
  "a crash runs no finally block": "try:\n    await self.sleep(5)\nfinally:\n    self.save(a=random.random())",
})) {
  test(name, async () => {
    assert.equal((await compareGrades("own", program(body), folderWith(OWN))).points, 3);
    await compareFingerprints("own", program(body), folderWith(OWN));
  });
}

for (const [body, reason] of [
  ["{}['é']", /KeyError: 'é' \(solution.py, line 7\)/],
  ["x = (", /SyntaxError.*line 7/],
  ["self.on_start()", /never awaited/],
  ["time.sleep(1)", /^time.sleep\(\) waits in real time/],
  ["import js", /No module named 'js'/],
  ["while True: print('x' * 999)", /printed more than 1 MiB/],
  ["while True:\n    try:\n        while self.me: pass\n    except: pass", /still running after 2 CPU seconds \(solution.py, line 9\)/],
]) {
  test(`a mistake: ${reason.source}`, async () => {
    const [stage] = (await compareGrades("own", program(body), folderWith(OWN))).stages;
    assert.match(stage.reason, reason);
    assert.equal(stage.seed, "9007199254740993");
  });
}

test("what the grader refuses fails in the page too", async () => {
  const { submit, ask } = await started;
  for (const [body, reason] of [["open('/tmp/state', 'w')", /PermissionError/], ["os._exit(0)", /the program exited/],
    ["await asyncio.sleep(1)", /do not use asyncio/], ["self.save(a=os.urandom(9).hex())", /not deterministic/]]) {
    submit(program(body));
    assert.match(ask("grade", { exercise: "own" }).stages[0].reason, reason);
  }
});
