// The script of each Worker. Its first message has the compiled module and the course's files; it answers the others in order.
import { unzipSync } from "fflate";
import { Events } from "../../../view/player/events.js";
import { callInstance } from "./call.js";
import { addFiles } from "./module_files.js";
import { startPython } from "./python.js";

const PROGRESS_MS = 100;
/** @type {import("./types.js").Instance} */
let instance;
/** @type {(files: import("./types.js").Files) => void} */
let submit;
let queue = Promise.resolve();
let complaint = "", reportedAt = 0;

/** @param {string} line from report_progress() */
function print(line) {
  const progress = JSON.parse(line) ?? 0;
  if (typeof progress === "number" && performance.now() - reportedAt < PROGRESS_MS) return;
  reportedAt = performance.now();
  postMessage({ progress });
}

/** @param {WebAssembly.Module} module */
const start = module => Reflect.get(self, "createOrrery")({
  print,
  printErr: (/** @type {string} */ line) => complaint = line,
  /** @param {WebAssembly.Imports} imports @param {(instance: WebAssembly.Instance) => void} receive */
  instantiateWasm: (imports, receive) => WebAssembly.instantiate(module, imports).then(receive, error => postMessage({ fatal: String(error) })),
});

/**
 * A run file travels beside the JSON: `file` is stored at the path `trace`, and `wantsFile` returns what is there.
 * @param {{do: string, trace: string, file?: Uint8Array, wantsFile?: boolean}} message
 */
function answerTo({ file, wantsFile, ...request }) {
  if (file) instance.FS.writeFile(request.trace, file, { canOwn: true });
  const answer = callInstance(instance, request);
  if (answer.error) return { error: `${answer.error}\n${complaint}`.trim() };
  if (wantsFile) answer.file = instance.FS.readFile(request.trace);
  // Decoding a long run would block the page.
  return request.do === "open" ? Object.assign(new Events(answer.run, answer.events), { precedent: answer.precedent }) : answer;
}

/** @param {Blob} archive from build_pyodide.mjs */
async function loadPython(archive) {
  const files = unzipSync(new Uint8Array(await archive.arrayBuffer()));
  for (const name of ["pyodide.js", "pyodide.asm.js"])
    Reflect.get(self, "importScripts")(URL.createObjectURL(new Blob([files[name]], { type: "text/javascript" })));
  // Pyodide can only fetch its other files.
  self.fetch = async address => new Response(files[String(address).replace(/.*\//, "")], { headers: { "Content-Type": "application/wasm" } });
  submit = await startPython(instance, "archive:/", () => postMessage({}));
}

/** @param {File[]} files @returns {Promise<string[]>} their paths, which messages show */
async function storeTraces(files) {
  const { FS } = instance, paths = new Set();
  Reflect.get(FS, "chdir")("/tmp");
  for (const file of files) {
    let path = file.name;
    for (let number = 2; paths.has(path); ++number) path = `${file.name} (${number})`;
    const bytes = await file.arrayBuffer().catch(() => { throw new Error(`${file.name} is a folder, or too large for this browser`); });
    FS.writeFile(path, new Uint8Array(bytes), { canOwn: true });
    paths.add(path);
    postMessage({});
  }
  return [...paths];
}

/** @param {any} message */
async function receive(message) {
  if (message.module) {
    instance = await start(message.module);
    addFiles(instance, message.files);
    // A link names a stage as exercises/NAME/FILE.
    Reflect.get(instance.FS, "symlink")("/share/orrery/scenarios/exercises", "/exercises");
    return;
  }
  complaint = "";
  let answer = {};
  if (message.do === "python") await loadPython(message.archive);
  else if (message.do === "submit") submit(message.files);
  else if (message.do === "importTraces") answer = answerTo({ ...message, paths: await storeTraces(message.files) });
  else answer = answerTo(message);
  postMessage({ answer }, { transfer: Object.values(answer).filter(ArrayBuffer.isView).map(array => array.buffer) });
}

onmessage = ({ data }) => queue = queue.then(() => receive(data)).catch(error => postMessage({ fatal: complaint || String(Object(error).message) }));
