// The script of each Worker. Its first message is the compiled module; it answers the others in order.
import { Events } from "../../export/player/events.js";
import { callInstance } from "./call.js";

const PROGRESS_MS = 100;
/** @type {Promise<import("./types.js").Instance>} */
let started;
let complaint = "", reportedAt = 0;

/** @param {string} line from report_progress() */
function print(line) {
  if (performance.now() - reportedAt < PROGRESS_MS) return;
  reportedAt = performance.now();
  postMessage({ progress: +line });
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
 * @param {import("./types.js").Instance} instance @param {{do: string, trace: string, file?: Uint8Array, wantsFile?: boolean}} message
 */
function answerTo(instance, { file, wantsFile, ...request }) {
  if (file) instance.FS.writeFile(request.trace, file, { canOwn: true });
  const answer = callInstance(instance, request);
  if (answer.error) return { error: `${answer.error}\n${complaint}`.trim() };
  if (wantsFile) answer.file = instance.FS.readFile(request.trace);
  // Decoding a long run would block the page.
  return request.do === "open" ? new Events(answer.run, answer.events) : answer;
}

onmessage = async ({ data }) => {
  if (!started) return started = start(data);
  try {
    complaint = "";
    const answer = answerTo(await started, data);
    postMessage({ answer }, { transfer: Object.values(answer).filter(ArrayBuffer.isView).map(array => array.buffer) });
  } catch (error) {
    postMessage({ fatal: complaint || String(Object(error).message) });
  }
};
