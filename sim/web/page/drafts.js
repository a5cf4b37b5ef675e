// Edited scenarios, in the browser's storage. Each has its own entry, so opening or editing one never replaces another.
import { notify } from "./controls.js";

const PREFIX = "orrery-draft:";

/** @typedef {{id: string, scenario: string, variant: string, text: string, edited: number}} Draft */

/** @param {string} id @returns {Draft | undefined} */
export function storedDraft(id) {
  try {
    const { scenario, variant, text, edited } = JSON.parse(localStorage.getItem(id) ?? "");
    return [scenario, variant, text].every(value => typeof value === "string") ? { id, scenario, variant, text, edited } : undefined;
  } catch {
    return undefined;
  }
}

/** The latest first. */
export function storedDrafts() {
  try {
    return Object.keys(localStorage).filter(key => key.startsWith(PREFIX)).flatMap(id => storedDraft(id) ?? []).sort((a, b) => b.edited - a.edited);
  } catch {
    return [];
  }
}

/**
 * Takes a new entry if another tab has changed the draft since this one stored it.
 * @param {Omit<Draft, "id" | "edited">} content @param {Draft} [previous]
 */
export function storeDraft(content, previous) {
  const id = previous && storedDraft(previous.id)?.text === previous.text ? previous.id : PREFIX + Math.random().toString(36).slice(2);
  const draft = { ...content, id, edited: Date.now() };
  try {
    localStorage.setItem(id, JSON.stringify(draft));
    return draft;
  } catch {
    notify("This browser does not store the draft. Download it, or copy a link.", true);
    return undefined;
  }
}
