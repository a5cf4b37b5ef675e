// The scenario's text in CodeMirror. It is the document: every control edits it, so one history serves them all.
import { isolateHistory, redo, redoDepth, undo, undoDepth } from "@codemirror/commands";
import { yaml } from "@codemirror/lang-yaml";
import { HighlightStyle, syntaxHighlighting } from "@codemirror/language";
import { lintGutter, setDiagnostics } from "@codemirror/lint";
import { EditorState, StateField, Transaction } from "@codemirror/state";
import { Decoration, EditorView } from "@codemirror/view";
import { tags } from "@lezer/highlight";
import { basicSetup } from "codemirror";
import { clamp, element } from "../../../view/player/support.js";
import { replaceControls } from "./control_lists.js";
import { button, setReason } from "./controls.js";
import { deskEngine } from "./engine.js";

const BY_CONTROL = "control";
const editor = new EditorView({ parent: element("editor") });

const settingsStart = (/** @type {string} */ text) => Math.max(0, text.search(/^run_for:|^system:/m));

export const currentText = () => editor.state.doc.toString();
export const undoEdit = () => undo(editor);
export const redoEdit = () => redo(editor);

/**
 * The options that continue the word at `from`. Further letters narrow them here, because a list that waits for the
 * engine ignores clicks and Enter.
 * @param {number} from @param {{label: string}[]} all @param {import("@codemirror/autocomplete").CompletionContext} context
 * @returns {import("@codemirror/autocomplete").CompletionResult | null}
 */
function continuations(from, all, { state, pos }) {
  const typed = state.sliceDoc(from, pos), options = all.filter(({ label }) => label.startsWith(typed) && label !== typed);
  if (!options.length) return null;
  return { from, options, update: (_shown, start, end, next) => /^[\w-]+$/.test(next.state.sliceDoc(start, end)) ? continuations(start, all, next) : null };
}

/** @param {import("@codemirror/autocomplete").CompletionContext} context */
async function complete(context) {
  const { state, pos, explicit } = context;
  const { typed, options } = await deskEngine().ask("complete", { text: state.doc.toString(), before: state.sliceDoc(0, pos) });
  return typed || explicit ? continuations(pos - typed, options, context) : null;
}

// Marks what a control has just written.
const written = StateField.define({
  create: () => Decoration.none,
  update(marks, transaction) {
    if (transaction.docChanged) marks = Decoration.none;
    if (transaction.isUserEvent(BY_CONTROL)) {
      transaction.changes.iterChangedRanges((_from, _to, from, to) => {
        if (to > from) marks = marks.update({ add: [Decoration.mark({ class: "written" }).range(from, to)] });
      });
    }
    return marks;
  },
  provide: field => EditorView.decorations.from(field),
});

function showHistory() {
  const undoReason = undoDepth(editor.state) ? "" : "There is nothing to undo.";
  for (const id of ["undo", "edit-undo", "design-undo"]) setReason(element(id), undoReason);
  for (const id of ["redo", "edit-redo"]) setReason(element(id), redoDepth(editor.state) ? "" : "There is nothing to redo.");
}

/** Whether the user has selected the whole text, and has deleted or replaced it. @param {import("@codemirror/view").ViewUpdate} update */
export const replacesAll = ({ docChanged, startState: { selection: { main }, doc }, transactions }) =>
  docChanged && !main.empty && main.to - main.from === doc.length && !transactions.some(one => one.isUserEvent(BY_CONTROL));

export const BEFORE_REPLACING_ALL = "Before replacing the whole text";

/**
 * Starts a document with an empty history. The window gets the event "edited" after each change.
 * @param {string} doc @param {(isTyped: boolean, replaced?: string) => void} onChange gets the previous text if all of it was replaced
 */
export function openText(doc, onChange) {
  const language = yaml();
  editor.setState(EditorState.create({ doc, extensions: [
    basicSetup, language, language.language.data.of({ autocomplete: complete }), lintGutter(), written, EditorView.lineWrapping,
    EditorView.contentAttributes.of({ "aria-label": "Scenario text", tabindex: "0" }),
    syntaxHighlighting(HighlightStyle.define([{ tag: tags.propertyName, class: "serving" }, { tag: tags.comment, class: "quiet" }])),
    EditorView.updateListener.of(update => {
      showHistory();
      if (!update.docChanged) return;
      onChange(update.transactions.some(one => one.isUserEvent("input") || one.isUserEvent("delete")),
        replacesAll(update) ? update.startState.doc.toString() : undefined);
      dispatchEvent(new Event("edited"));
    }),
  ] }));
  editor.dispatch({ selection: { anchor: settingsStart(currentText()) } });
  showHistory();
  showProblems([]);
}

/** The text with its history, for resumeText(). */
export const editorState = () => editor.state;

/** @param {EditorState} state */
export function resumeText(state) {
  editor.setState(state);
  showHistory();
}

/**
 * The stretches in which two texts differ. A line that both have, and that is not empty, ends a stretch.
 * @param {string} old @param {string} text
 */
function changesBetween(old, text) {
  const [before, after] = [old, text].map(whole => whole.split(/^/m)), changes = [];
  for (let i = 0, j = 0, at = 0; i < before.length || j < after.length;) {
    let [gone, added] = [before.length - i, after.length - j];
    for (let skipped = 0; skipped < gone + added && i + skipped < before.length; ++skipped) {
      const found = before[i + skipped].trim() ? after.indexOf(before[i + skipped], j) - j : -1;
      if (found >= 0 && skipped + found < gone + added) [gone, added] = [skipped, found];
    }
    const was = before.slice(i, i + gone).join(""), is = after.slice(j, j + added).join(""), shorter = Math.min(was.length, is.length);
    let from = 0, kept = 0;
    while (from < shorter && was[from] === is[from]) ++from;
    while (from + kept < shorter && was[was.length - 1 - kept] === is[is.length - 1 - kept]) ++kept;
    if (was !== is) changes.push({ from: at + from, to: at + was.length - kept, insert: is.slice(from, is.length - kept) });
    at += was.length + (before[i + gone]?.length ?? 0);
    [i, j] = [i + gone + 1, j + added + 1];
  }
  return changes;
}

/**
 * Changes only the parts that differ, as one step of the history.
 * @param {string} text @param {boolean} amends the latest step, as a slider does while it moves
 */
export function replaceText(text, amends = false) {
  /** @type {Transaction[]} */
  const steps = [];
  if (amends) undo({ state: editor.state, dispatch: step => steps.push(step) });
  const state = steps[0]?.state ?? editor.state, old = state.doc.toString(), stretches = changesBetween(old, text);
  const changes = state.changes(stretches), shown = stretches.find(({ from }) => from >= settingsStart(old)) ?? stretches[0];
  editor.dispatch([...steps, state.update({ changes, selection: shown && { anchor: changes.mapPos(shown.from) },
    annotations: [isolateHistory.of("full"), Transaction.userEvent.of(BY_CONTROL)] })]);
  revealCursor();
}

/**
 * An edit that follows from the user's own. It is no step of the history, and it leaves the cursor where it is.
 * @param {string} text
 */
export function completeText(text) {
  editor.dispatch({ changes: changesBetween(currentText(), text), annotations: Transaction.addToHistory.of(false) });
}

export function revealCursor() {
  editor.requestMeasure({ read: () => editor.lineBlockAt(editor.state.selection.main.head).top,
    write: top => editor.scrollDOM.scrollTop = top - editor.scrollDOM.clientHeight / 8 });
}

/** @param {import("./types.js").Problem[]} problems of the current text */
export function showProblems(problems) {
  const { doc } = editor.state;
  const marks = problems.map(({ line, column, severity, message }) => {
    const row = doc.line(clamp(line, 1, doc.lines)), before = [...row.text].slice(0, Math.max(0, column - 1)).join("").length;
    return { from: row.from + before, to: row.from + before + row.text.slice(before).search(/[\s:,}]|$/), severity, message };
  });
  editor.dispatch(setDiagnostics(editor.state, marks));
  replaceControls(element("problems"), problems.map(({ line, message, severity }, i) => button(line ? `Line ${line}: ${message}` : message, () => {
    editor.dispatch({ selection: { anchor: Math.min(marks[i].from, editor.state.doc.length) }, scrollIntoView: true });
    editor.focus();
  }, severity === "error" ? "failing" : "undecided")));
}
