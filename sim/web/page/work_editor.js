// The editor of a student's Python files. Each change is stored, and the window gets the event "worked".
import { indentWithTab, isolateHistory } from "@codemirror/commands";
import { python } from "@codemirror/lang-python";
import { indentUnit, syntaxHighlighting } from "@codemirror/language";
import { setDiagnostics } from "@codemirror/lint";
import { EditorState } from "@codemirror/state";
import { EditorView, keymap } from "@codemirror/view";
import { classHighlighter } from "@lezer/highlight";
import { basicSetup } from "codemirror";
import { unzipSync } from "fflate";
import { isSameJson } from "../../export/player/saved/store.js";
import { clamp, element, fillTabs, setText } from "../../export/player/support.js";
import { notify } from "./controls.js";
import { store } from "./course.js";
import { downloadFiles, hasUnsavedWork } from "./work.js";

const MOST_BYTES = 2 ** 20;
const editor = new EditorView({ parent: element("code") });
/**
 * Each file with its own history.
 * @type {Map<string, EditorState>}
 */
const states = new Map();
/** @type {import("./types.js").Exercise} */
let exercise;
let shown = "";
/**
 * The stored files that the editor's text is based on.
 * @type {import("./types.js").Files | undefined}
 */
let seen;

const extensions = [
  basicSetup, python(), indentUnit.of("    "), keymap.of([indentWithTab]), syntaxHighlighting(classHighlighter), EditorView.lineWrapping,
  EditorView.contentAttributes.of({ "aria-label": "Your program. Press Escape and then Tab to leave it", tabindex: "0" }),
  EditorView.updateListener.of(({ state, docChanged }) => {
    states.set(shown, state);
    if (docChanged) save();
  }),
];

export const editedFiles = () => Object.fromEntries([...states].map(([name, { doc }]) => [name, doc.toString()]));

function showSaved() {
  const isLost = hasUnsavedWork(exercise.name), versions = store.list("version", exercise.name).length;
  setText(element("work-saved"),
    isLost ? "This browser does not save your work. Download it." : seen ? "Saved in this browser" : "");
  element("work-saved").className = isLost ? "failing" : "quiet";
  setText(element("work-versions"), `${versions} other ${versions > 1 ? "versions" : "version"}`);
  element("work-versions").hidden = !versions;
  dispatchEvent(new Event("worked"));
}

function save() {
  const files = editedFiles();
  if (store.replace("homework", exercise.name, files, seen) === exercise.name) {
    seen = files;
    return showSaved();
  }
  const { head } = editor.state.selection.main;
  openWork(exercise);
  editor.dispatch({ selection: { anchor: Math.min(head, editor.state.doc.length) }, scrollIntoView: true });
  notify("Another tab has saved newer work, which is now shown. The text from this tab is under “Your work”.", true);
}

/** Shows what another page or a restore has saved. */
export function refreshWork() {
  if (isSameJson(store.read("homework", exercise.name) ?? seen, seen)) showSaved();
  else openWork(exercise);
}

/** @param {string} name if there is no such file, the first is shown */
function showFile(name) {
  const names = [...states.keys()];
  shown = states.has(name) ? name : names[0];
  editor.setState(/** @type {EditorState} */ (states.get(shown)));
  fillTabs(element("work-files"), names, names.indexOf(shown), index => showFile(names[index]));
  element("work-files").hidden = false;
  setText(element("work-reset"), shown in exercise.skeletons ? "Reset" : "Delete");
}

/** @param {import("./types.js").Exercise} opened */
export function openWork(opened) {
  exercise = opened;
  states.clear();
  seen = store.read("homework", exercise.name);
  for (const [name, doc] of Object.entries({ ...exercise.skeletons, ...seen }))
    states.set(name, EditorState.create({ doc, extensions }));
  showFile(shown);
  showSaved();
}

/**
 * Replaces or adds files. Each replacement can be undone.
 * @param {[string, string][]} files
 */
function writeFiles(files) {
  const invalid = files.find(([name]) => !states.has(name) && !/^(?!orrery\.)[a-z_]\w{0,63}\.py$/i.test(name));
  if (invalid) throw new Error(`'${invalid[0].slice(0, 70)}' cannot be a module. Use letters, digits and _, as in raft.py, and not orrery.py.`);
  for (const [name, insert] of files) {
    const state = states.get(name) ?? EditorState.create({ extensions });
    states.set(name, state.update({ changes: { from: 0, to: state.doc.length, insert }, annotations: isolateHistory.of("full") }).state);
  }
  showFile(files[0][0]);
  save();
}

/** @param {string} name @param {number} line @param {string} message */
export function markLine(name, line, message) {
  if (!states.has(name)) return;
  showFile(name);
  const { from, to, text } = editor.state.doc.line(clamp(line, 1, editor.state.doc.lines)), anchor = from + text.search(/\S|$/);
  editor.dispatch(setDiagnostics(editor.state, [{ from: anchor, to, severity: "error", message }]),
    { selection: { anchor }, effects: EditorView.scrollIntoView(anchor, { y: "center" }) });
  editor.focus();
}

export function clearMarks() {
  editor.dispatch(setDiagnostics(editor.state, []));
  for (const [name, state] of states) if (name !== shown) states.set(name, state.update(setDiagnostics(state, [])).state);
}

export function addModule() {
  const name = prompt("Name of the new module, such as raft.py")?.trim().replace(/(\.py)?$/i, ".py");
  if (name && states.has(name)) showFile(name);
  else if (name) writeFiles([[name, ""]]);
}

export function resetFile() {
  if (shown in exercise.skeletons) {
    if (confirm(`Replace ${shown} by its skeleton?`)) writeFiles([[shown, exercise.skeletons[shown]]]);
  } else if (confirm(`Delete ${shown}? This cannot be undone.`)) {
    states.delete(shown);
    showFile("");
    save();
  }
}

export const downloadWork = () => downloadFiles(exercise.name, editedFiles());

/** @param {File} file @returns {Promise<[string, Uint8Array][]>} its Python files, by their name in the editor */
async function modulesIn(file) {
  let total = 0;
  /** @param {{name: string, originalSize: number}} member */
  const filter = ({ name, originalSize }) => {
    if (!name.endsWith(".py") || /(^|\/)(\.\w|orrery\.py$)/.test(name)) return false;
    if ((total += originalSize) > MOST_BYTES) throw new Error("it has more than 1 MiB of Python");
    return true;
  };
  const bytes = async () => new Uint8Array(await file.arrayBuffer());
  if (file.name.endsWith(".zip")) return Object.entries(unzipSync(await bytes(), { filter })).map(([path, data]) => [path.replace(/.*\//, ""), data]);
  // A browser numbers repeated downloads.
  const name = file.name.replace(/( ?\(\d+\)|-\d+)\.py$/, ".py");
  return filter({ name, originalSize: file.size }) ? [[states.size === 1 ? shown : name, await bytes()]] : [];
}

/** @param {File} file such as downloadWork() writes */
export async function importWork(file) {
  try {
    const modules = await modulesIn(file), names = modules.map(([name]) => name);
    if (!names.length) throw new Error("expected your Python file (.py), or a .zip of such files");
    if (new Set(names).size < names.length) throw new Error("two of its files have the same name");
    writeFiles(modules.map(([name, bytes]) => [name, new TextDecoder("utf-8", { fatal: true }).decode(bytes)]));
    notify(`Opened as ${names.join(", ")}. Undo in the editor restores the previous text.`);
  } catch (error) {
    throw new Error(`${file.name} cannot be opened: ${Object(error).message}`);
  }
}
