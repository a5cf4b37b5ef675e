// The link to the editor's presenter, screens::Editor, which is in the desk engine. Edit and the challenges share it.
import { element, make } from "../../../view/player/support.js";
import { view } from "../../../view/player/view.js";
import { complain } from "./controls.js";
import { replaceText } from "./editor.js";
import { deskEngine } from "./engine.js";
import { PartView } from "./part_view.js";
import { makeDraggable, showMarks } from "./placing.js";
import { currentOrder, isCurrent, session } from "./session.js";
import { addMark, moveMarks } from "./spots.js";
import { stage } from "./stage.js";
import { trackCommit } from "./typed_field.js";

/** @typedef {import("./types.js").Answers["editor"]} Answer */

export const editorLink = {
  /** @type {Answer | undefined} the latest one for the open document */
  answer: undefined,
  /** @type {() => object} gives further members of each request */
  members: () => ({}),
  /** @type {((answer: Answer) => unknown)[]} */
  listeners: [],
};
/** @type {Promise<unknown>} */
let queue = Promise.resolve();

/** @param {object} event @returns {Promise<Answer | undefined>} nothing if the document has changed meanwhile */
async function ask(event) {
  const order = currentOrder(), { document } = session;
  if (!document) return undefined;
  const answer = await deskEngine().ask("editor", { ...order, ...editorLink.members(), ...event, document, cards: stage.cards, now: Math.floor(view.now) });
  if (document !== session.document) return undefined;
  if (!answer.change) return answer;
  if (!isCurrent(order)) throw new Error("The text has changed meanwhile. Try again.");
  if (answer.change.at !== undefined) Object.assign(session, { next: { at: answer.change.at, plays: true } });
  replaceText(answer.change.text);
  return ask({});
}

/** @param {Answer} answer */
function show(answer) {
  editorLink.answer = answer;
  showMarks(answer.marks, answer.isPlacing, tellEditor);
  for (const mark of Array.from(document.querySelectorAll("#spots .chosen"))) mark.remove();
  for (const spot of answer.items.find(({ isOpen }) => isOpen)?.spots ?? []) addMark(make("div", "chosen"), spot);
  for (const listener of editorLink.listeners) listener(answer);
  moveMarks();
}

/**
 * Events are passed on one after the other, each with the text that the previous one left.
 * @param {object} [event] as tell_editor() reads it. Without one, the views are only brought up to date.
 * @returns {Promise<unknown>} once the answer is drawn
 */
export function tellEditor(event = {}) {
  queue = queue.then(() => ask(event)).then(answer => answer && show(answer)).catch(complain);
  return "act" in event || "drop" in event ? trackCommit(queue) : queue;
}

export const isEditorBusy = () => Boolean(editorLink.answer?.isPlacing || editorLink.answer?.items.some(({ isOpen }) => isOpen));

/** Draws a view of the editor in the elements NAME-head, NAME-body and NAME-foot. */
export class EditorPanel {
  /** @param {string} name */
  constructor(name) {
    const act = (/** @type {string} */ id) => tellEditor({ act: id });
    /** @type {import("./part_view.js").Inputs} */
    const inputs = {
      enter: (id, value, insists) => tellEditor({ enter: id, value, insists }),
      makeDraggable: (node, id) => makeDraggable(node, { pickUp: id }, tellEditor),
    };
    this.body = element(name + "-body");
    this.sections = ["head", "body", "foot"].map(section => new PartView(element(`${name}-${section}`), act, inputs));
    this.bodyId = "";
  }

  /** @param {import("./types.js").ScreenView} shown */
  draw({ head, body, foot }) {
    const focused = document.activeElement;
    [head, body, foot].forEach((parts, i) => this.sections[i].draw(parts));
    if (this.bodyId !== body[0]?.id) this.body.scrollTop = 0;
    this.bodyId = body[0]?.id;
    if (focused && !focused.isConnected) this.body.focus({ preventScroll: true });
  }
}

addEventListener("closed", () => {
  editorLink.answer = undefined;
  showMarks([], false, tellEditor);
});
addEventListener("keydown", event => {
  if (event.key !== "Escape" || !isEditorBusy() || document.querySelector("dialog[open], .menu-list:is([aria-expanded=true] + *)")) return;
  event.stopPropagation();
  // What was typed is discarded.
  if (event.target instanceof HTMLInputElement) event.target.onchange = null;
  tellEditor({ cancel: true });
}, { capture: true });
