// Writes the site's folder pyodide.
import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";

const FILES = ["pyodide.js", "pyodide.asm.js", "pyodide.asm.wasm", "python_stdlib.zip"];
const PYTHON_LICENCE = "import sysconfig; print(open(sysconfig.get_path('stdlib') + '/LICENSE.txt').read())";

/**
 * The files form one archive, so the server needs neither compression nor media types.
 * @param {string} npm @param {string} out @returns {string} the licences, which the npm package lacks
 */
export function writePyodide(npm, out) {
  const load = createRequire(join(npm, "package.json")), { version } = load("pyodide/package.json");
  const files = Object.fromEntries(FILES.map(name => [name, readFileSync(join(npm, "node_modules/pyodide", name))]));
  // Otherwise a failed import would advise the student to install one of Pyodide's packages.
  files["pyodide-lock.json"] = Buffer.from(JSON.stringify({ ...load("pyodide/pyodide-lock.json"), packages: {} }));
  mkdirSync(join(out, "pyodide"), { recursive: true });
  writeFileSync(join(out, "pyodide/pyodide.zip"), load("fflate").zipSync(files, { mtime: "2020-01-01 00:00" }));
  return `\n==== Pyodide ${version}; its source is at https://github.com/pyodide/pyodide ====\n\n` +
    readFileSync("/usr/share/common-licenses/MPL-2.0", "utf8") +
    `\n==== Python, in Pyodide ====\n\n${execFileSync("python3", ["-c", PYTHON_LICENCE])}`;
}
