// The jobs of the panel Analyse. Each runs in Workers of its own, and reports what its command prints.
import { inPool, MOST_EVENTS, withEngine } from "./engine.js";

/** @typedef {(job: import("./types.js").Requests["startJob"], signal: AbortSignal, progress: (line: object) => void) => Promise<object>} Job */

/** @type {Job} */
async function searchRandomFaults({ order, firstSeed, runs, expectations }, signal, progress) {
  const search = { ...order, firstSeed, runs, expectations };
  /** @type {object[]} */
  const reports = [];
  let done = 0;
  await inPool(runs, signal, async (engine, number) => {
    const { report, hasFailed } = await engine.ask("fuzz", { search, number });
    reports[number] = report;
    progress({ phase: "search", runs: ++done });
    return !hasFailed;
  });
  return withEngine(signal, engine => engine.ask("shrink", { search, reports }, progress));
}

/** @type {Job} */
async function runSeeds({ order, firstSeed, runs }, signal, progress) {
  await inPool(runs, signal, async (engine, number) => {
    const seed = firstSeed + number;
    try {
      progress((await engine.ask("run", { ...order, seed: String(seed), mostEvents: MOST_EVENTS })).result);
    } catch (error) {
      if (engine.ended) throw error;
      progress({ seed, error: Object(error).message });
    }
    return true;
  });
  return {};
}

/** @param {"explain" | "weakPoints"} name @param {object} [options] @returns {Job} */
const inOneWorker = (name, options) => ({ order }, signal, progress) =>
  withEngine(signal, engine => engine.ask(name, { ...order, ...options }, progress));

/** @type {Record<import("./types.js").Requests["startJob"]["command"], Job>} */
export const JOBS = {
  remedies: inOneWorker("explain"),
  causes: inOneWorker("explain", { causesOnly: true }),
  weakPoints: inOneWorker("weakPoints"),
  randomFaults: searchRandomFaults,
  seeds: runSeeds,
};
