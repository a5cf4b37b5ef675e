// Every click and shortcut waits until the value that is being typed is in the document. While a field has a refused
// value, it shows that field's error instead. A field commits in its `onchange`, and sets its custom validity if refused.
import { notify } from "./controls.js";

const FIELD = ":is(#desk, #design-panel) input:not([type])";
// These are no actions.
const INPUTS = "input, select, label, #notice";
// These discard a refused value, so its error must have been on the screen.
const DISCARDING = "[data-id=close], [data-id=remove]";

/** @type {HTMLInputElement | undefined} the field with a text that it has not committed */
let typed;
/** @type {Set<Promise<unknown>>} */
const commits = new Set();
/** @type {Event | undefined} */
let repeated;
let wasSettledAtPress = true;

export const hasPendingValue = () => Boolean(typed?.isConnected) || commits.size > 0;
/** @param {Element} area */
export const isTypingIn = area => area.contains(typed ?? null);

/** @template Result @param {Promise<Result>} commit of a field's value, or of another edit. Actions wait for it. */
export function trackCommit(commit) {
  commits.add(commit);
  return commit.finally(() => commits.delete(commit));
}

/** @returns {HTMLInputElement | undefined} */
const refusedField = () => /** @type {HTMLInputElement[]} */ (Array.from(document.querySelectorAll(FIELD + ":invalid")))
  .find(field => field.offsetParent);

/** @returns {Promise<string>} the error of a refused value; empty if there is none */
export async function commitTyping() {
  if (typed?.isConnected) typed.dispatchEvent(new Event("change"));
  while (commits.size) await Promise.allSettled(commits);
  const field = refusedField();
  return field ? `${field.labels?.[0]?.textContent} was not changed: ${field.validationMessage}` : "";
}

/** @param {() => unknown} action */
export async function afterTyping(action) {
  const error = await commitTyping();
  if (!error) return action();
  notify(error + "\nCorrect the value, or press Escape to discard it.", true);
  refusedField()?.focus();
}

/** @param {MouseEvent | KeyboardEvent} event @param {() => Event} copy */
function postpone(event, copy) {
  if (event === repeated || (!hasPendingValue() && !refusedField())) return;
  const { target } = event, again = copy();
  event.preventDefault();
  event.stopImmediatePropagation();
  afterTyping(() => target?.dispatchEvent(repeated = again));
}

addEventListener("input", ({ target }) => {
  if (target instanceof HTMLInputElement && target.matches(FIELD)) typed = target;
}, { capture: true });
addEventListener("change", ({ target }) => {
  if (target === typed) typed = undefined;
}, { capture: true });
addEventListener("pointerdown", () => wasSettledAtPress = !hasPendingValue(), { capture: true });
addEventListener("click", event => {
  const { target } = event;
  if (!(target instanceof Element) || target.closest(INPUTS) || (wasSettledAtPress && target.closest(DISCARDING))) return;
  // A stepper corrects its own field.
  if (!refusedField()?.closest(".setting")?.contains(target)) postpone(event, () => new MouseEvent("click", event));
}, { capture: true });
addEventListener("keydown", event => {
  wasSettledAtPress = !hasPendingValue();
  if (event.key === "Escape") typed = undefined;
  if ((event.ctrlKey || event.metaKey) && ["Enter", "s"].includes(event.key)) postpone(event, () => new KeyboardEvent("keydown", event));
}, { capture: true });
addEventListener("beforeunload", event => hasPendingValue() && event.preventDefault());
