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
import { clamp, element, fillTabs, setText } from "../../../view/player/support.js";
import { notify } from "./controls.js";
import { BEFORE_REPLACING_ALL, replacesAll } from "./editor.js";
import { hasUnsavedWork, Homework, KEPT_NOTE } from "./work.js";
import { earlierVersions } from "./work_cards.js";

const MOST_BYTES = 2 ** 20;
const editor = new EditorView({ parent: element("code") });
/**
 * Each file with its own history.
 * @type {Map<string, EditorState>}
 */
let states = new Map();
/** @type {Homework} */
export let homework;
let shown = "";

const extensions = [
  basicSetup, python(), indentUnit.of("    "), keymap.of([indentWithTab]), syntaxHighlighting(classHighlighter), EditorView.lineWrapping,
  EditorView.contentAttributes.of({ "aria-label": "Your program. Press Escape and then Tab to leave it", tabindex: "0" }),
  EditorView.updateListener.of(update => {
    states.set(shown, update.state);
    if (replacesAll(update) && homework.seen) homework.keep(BEFORE_REPLACING_ALL);
    if (update.docChanged) save();
  }),
];

/** @param {typeof states} edited */
const filesOf = edited => Object.fromEntries([...edited].map(([name, { doc }]) => [name, doc.toString()]));

function showSaved() {
  const isLost = hasUnsavedWork(homework.name), versions = earlierVersions(homework.name).length;
  setText(element("work-saved"),
    isLost ? "This browser does not save your work. Download it." : homework.seen ? "Saved in this browser" : "");
  element("work-saved").className = isLost ? "failing" : "quiet";
  setText(element("work-versions"), `${versions} earlier ${versions > 1 ? "versions" : "version"}`);
  element("work-versions").hidden = !versions;
  dispatchEvent(new Event("worked"));
}

function save() {
  if (homework.edit(filesOf(states))) return showSaved();
  const { head } = editor.state.selection.main;
  showFiles();
  editor.dispatch({ selection: { anchor: Math.min(head, editor.state.doc.length) }, scrollIntoView: true });
}

/** Shows what another page or a restore has saved. */
export const refreshWork = () => homework.refresh() ? showFiles() : showSaved();

/** @param {string} name if there is no such file, the first is shown */
function showFile(name) {
  const names = [...states.keys()];
  shown = states.has(name) ? name : names[0];
  editor.setState(/** @type {EditorState} */ (states.get(shown)));
  fillTabs(element("work-files"), names, names.indexOf(shown), index => showFile(names[index]));
  element("work-files").hidden = false;
  setText(element("work-reset"), shown in homework.start ? "Reset" : "Delete");
}

function showFiles() {
  states.clear();
  for (const [name, doc] of Object.entries(homework.files())) states.set(name, EditorState.create({ doc, extensions }));
  showFile(shown);
  showSaved();
}

/** @param {import("./types.js").Exercise} exercise */
export function openWork({ name, skeletons }) {
  homework = new Homework(name, skeletons);
  showFiles();
}

/**
 * Replaces, adds or deletes files. Undo also takes back a replacement.
 * @param {[name: string, text?: string][]} files without a text, the file is deleted
 * @param {string} reason names the version of the present files
 */
function writeFiles(files, reason) {
  const invalid = files.find(([name]) => !states.has(name) && !/^(?!orrery\.)[a-z_]\w{0,63}\.py$/i.test(name));
  if (invalid) throw new Error(`'${invalid[0].slice(0, 70)}' cannot be a module. Use letters, digits and _, as in raft.py, and not orrery.py.`);
  const next = new Map(states);
  for (const [name, insert] of files) {
    const state = states.get(name) ?? EditorState.create({ extensions });
    if (insert === undefined) next.delete(name);
    else next.set(name, state.update({ changes: { from: 0, to: state.doc.length, insert }, annotations: isolateHistory.of("full") }).state);
  }
  homework.replace(filesOf(next), reason);
  states = next;
  showFile(files[0][0]);
  showSaved();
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
  else if (name) writeFiles([[name, ""]], "Before adding " + name);
}

export function resetFile() {
  const isKept = Boolean(homework.seen);
  writeFiles([[shown, homework.start[shown]]], `Before ${shown in homework.start ? "resetting" : "deleting"} ${shown}`);
  if (isKept) notify(KEPT_NOTE);
}

export const downloadWork = () => homework.download();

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
    const replaced = homework.seen ? KEPT_NOTE : "";
    writeFiles(modules.map(([name, bytes]) => [name, new TextDecoder("utf-8", { fatal: true }).decode(bytes)]), "Before opening " + file.name);
    notify(`Opened as ${names.join(", ")}. ${replaced}`);
  } catch (error) {
    throw new Error(`${file.name} cannot be opened: ${Object(error).message}`);
  }
}
