// Usage: node fingerprints.mjs MODULE_DIR. Runs every pinned scenario in a new instance of the WebAssembly module, and
// compares its fingerprint with that of the native program.
import { fork } from "node:child_process";
import { once } from "node:events";
import { readdirSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { availableParallelism } from "node:os";
import { basename, resolve } from "node:path";
import { fileURLToPath } from "node:url";

const GOLDEN = new URL("../cli/golden/fingerprints/", import.meta.url);
const RUN_TIMEOUT_MS = 300000;
const FOLDER = process.argv[2] ?? "build/web/module";

/** @typedef {{scenario: string, variant: string, fingerprint: string}} PinnedRun */

/** @returns {PinnedRun[]} */
function pinnedRuns() {
  return readdirSync(GOLDEN).flatMap((file) =>
    readFileSync(new URL(file, GOLDEN), "utf8").trim().split("\n").map((line) => {
      const [name, ...rest] = line.split(" ");
      const fingerprint = rest.pop();
      return { scenario: `${basename(file, ".txt")}/${name}`, variant: rest.join(" "), fingerprint };
    }));
}

/**
 * @param {PinnedRun} run @param {WebAssembly.Module} compiled
 * @returns {Promise<string>} its fingerprint, or the whole answer if that has none
 */
async function fingerprintOf({ scenario, variant }, compiled) {
  const createOrrery = createRequire(import.meta.url)(resolve(FOLDER, "orrery.js"));
  const orrery = await createOrrery({
    print() {},  // progress reports
    instantiateWasm(imports, receive) {
      WebAssembly.instantiate(compiled, imports).then(receive);
      return {};
    },
  });
  const request = orrery.stringToNewUTF8(JSON.stringify({ do: "run", scenario, variant, seed: "1" }));
  const answer = orrery.UTF8ToString(orrery._orrery_call(request));
  return JSON.parse(answer).result?.fingerprint ?? answer;
}

// Each worker is a process, because Node.js 20 can crash when threads share a module.
async function compareAll() {
  const queue = pinnedRuns();
  let passed = 0, failed = 0;
  await Promise.all(Array.from({ length: Math.min(availableParallelism(), 8) }, async () => {
    const worker = fork(fileURLToPath(import.meta.url), [FOLDER]);
    worker.on("exit", (code, signal) => {
      if (!worker.killed) throw new Error(`a worker ended with ${signal ?? code}`);
    });
    for (let run = queue.shift(); run; run = queue.shift()) {
      const name = `${run.scenario} ${run.variant}`.trim();
      worker.send(run);
      const [found] = await once(worker, "message", { signal: AbortSignal.timeout(RUN_TIMEOUT_MS) }).catch((cause) => {
        throw new Error(`${name} did not finish`, { cause });
      });
      if (found === run.fingerprint) {
        passed++;
      } else {
        failed++;
        console.log(`${name}: expected ${run.fingerprint}, found ${found}`);
      }
    }
    worker.kill();
  }));
  console.log(`fingerprints: ${passed} passed, ${failed} failed`);
  process.exitCode = passed > 0 && failed === 0 ? 0 : 1;
}

if (process.send) {
  const compiled = new WebAssembly.Module(readFileSync(resolve(FOLDER, "orrery.wasm")));
  process.on("message", async (run) => process.send(await fingerprintOf(run, compiled).catch(String)));
} else {
  compareAll();
}
