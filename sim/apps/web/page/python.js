// Starts Pyodide beside an instance of the module, whose program nodes then run in it (sim/parts/program/orrery_web.py).
/* global globalThis */
import { addFiles } from "./module_files.js";
import { sipHash } from "./sip_hash.js";

const LIBRARY = "/share/orrery/python/", SUBMISSION = "/sandbox/submission/";
// orrery.py takes each tick for 0.1 CPU seconds of a native Python, which is faster.
const TICK_MS = 250, SIGPROF = 27;

/**
 * Pyodide hashes strings by FNV, so it would iterate a set of names in another order than the lecturer's Python.
 * @param {() => void} onWork called now and then
 */
function useNativeHash(onWork) {
  const create = Reflect.get(globalThis, "_createPyodideModule");
  let calls = 0;
  Reflect.set(globalThis, "_createPyodideModule", (/** @type {any} */ module) => {
    /** @param {number} start @param {number} size */
    const hash = (start, size) => {
      if (++calls % 0x4000 === 0) onWork();
      return sipHash(module.HEAPU8, start >>> 0, size);
    };
    module.onRuntimeInitialized = () => module.HEAPU32[module._PyHash_GetFuncDef() / 4] = module.addFunction(hash, "iii");
    return create(module);
  });
}

/**
 * Needs the globals of Pyodide's two scripts.
 * @param {import("./types.js").Instance} instance @param {string} indexURL the folder of Pyodide's other files
 * @param {() => void} onAlive called while Python starts and while programs advance
 * @returns {Promise<(files: import("./types.js").Files) => void>} stores the student's files, for both
 */
export async function startPython(instance, indexURL, onAlive) {
  let isStarting = true, tickedAt = 0, steps = 0, stepsAtTick = 0;
  useNativeHash(() => isStarting && onAlive());
  const pyodide = await Reflect.get(globalThis, "loadPyodide")({ indexURL, env: { PYTHONHASHSEED: "0", PYTHONDONTWRITEBYTECODE: "1" } });
  const { FS } = pyodide, read = (/** @type {string} */ name) => instance.FS.readFile(LIBRARY + name);
  FS.writeFile("orrery.py", read("orrery.py"));
  FS.mkdirTree(SUBMISSION);
  // Tracebacks omit frozen modules.
  pyodide.runPython(new TextDecoder().decode(read("orrery_web.py")), { filename: "<frozen orrery_web>" });
  for (const name of ["js", "pyodide_js"]) pyodide.unregisterJsModule(name);
  const [start, stop, exchange] = pyodide.runPython("host = Host(); host.start, host.stop, host.exchange").toJs();
  Reflect.set(instance, "programs", { start, stop, exchange(/** @type {number} */ id, /** @type {string} */ line) {
    ++steps;
    return exchange(id, line);
  } });
  // Python polls this for signals. Memory that another thread writes would need special HTTP headers.
  pyodide.setInterruptBuffer(Object.defineProperty({}, 0, { set() {}, get() {
    if (performance.now() - tickedAt < TICK_MS) return 0;
    if (steps !== stepsAtTick) onAlive();
    [tickedAt, stepsAtTick] = [performance.now(), steps];
    return SIGPROF;
  } }));
  isStarting = false;

  return files => {
    const bytes = Object.fromEntries(Object.entries(files).map(([name, text]) => [SUBMISSION + name, new TextEncoder().encode(text)]));
    FS.ignorePermissions = true;
    for (const target of [instance, pyodide]) addFiles(target, bytes);
    // As in the grader's sandbox, a node cannot write files.
    for (const folder of ["/", "/tmp", FS.cwd(), SUBMISSION]) FS.chmod(folder, 0o555);
    FS.ignorePermissions = false;
    pyodide.runPython("import importlib; importlib.invalidate_caches()");
  };
}
