// Edited scenarios. Each has its own entry, so opening or editing one never replaces another.
import { yamlLanguage } from "@codemirror/lang-yaml";
import { randomName } from "../../../view/player/saved/entry_store.js";
import { gallery, notify } from "./controls.js";
import { store } from "./course.js";

/** @typedef {import("../../../view/player/saved/entries.js").Work["draft"]} DraftWork */
/** @typedef {{name: string, value: import("../../../view/player/saved/entries.js").Saved["draft"]}} Draft */

/** @param {string} name @returns {Draft | undefined} */
export function storedDraft(name) {
  const value = store.read("draft", name);
  return value && { name, value };
}

/** The latest first. */
export const storedDrafts = () => store.list("draft").sort((a, b) => b.value.edited - a.value.edited);

/**
 * Takes a new entry if another tab has changed the draft since this one stored it.
 * @param {DraftWork} work @param {Draft} [previous] without one, a draft with the same text is continued @returns {Draft}
 */
export function storeDraft(work, previous) {
  const same = !previous && store.findDraft(work);
  if (same) return same;
  const value = { ...work, edited: Date.now() };
  const name = store.edit("draft", previous?.name ?? randomName(), value, previous?.value);
  if (!store.isSaved("draft", name))
    notify("This browser does not store the draft. Save it as a file, or copy a link.", true);
  return { name, value };
}

/** @param {Draft} draft @param {string} [title] of its run */
export function nameDraft({ name, value }, title) {
  if (!value.title && store.stillHas("draft", name, value)) store.write("draft", name, Object.assign(value, { title }));
}

/** @param {Draft} [draft] @returns {string | undefined} its name, if a reload would find its latest text there */
export const savedName = draft => draft && store.isSaved("draft", draft.name) ? draft.name : undefined;

/** It needs neither the engine nor a valid scenario. @param {string} text */
function titleAndGroups(text) {
  /** @typedef {ReturnType<typeof yamlLanguage.parser.parse>["topNode"] | null | undefined} YamlNode */
  const wordsOf = (/** @type {YamlNode} */ node) => !node?.name.match(/Literal|Key/) ? ""
    : text.slice(node.from, node.to).replace(/^[>|]\S*|^(["'])([^]*)\1$/, "$2").replace(/\s+/g, " ").trim();
  const membersOf = (/** @type {YamlNode} */ map) =>
    new Map(map?.getChildren("Pair").map(pair => [wordsOf(pair.firstChild), pair.getChild(":")?.nextSibling]));
  const top = membersOf(yamlLanguage.parser.parse(text).topNode.getChild("Document")?.getChild("BlockMapping"));
  return { title: wordsOf(top.get("title")), groups: [...membersOf(top.get("system")).keys()].join(", ") };
}

/**
 * Such as "A shop waits · With two crashes". A system that still has the template's title is told apart by its groups.
 * @param {DraftWork} work
 */
export function draftTitle({ scenario, text, title: run }) {
  const { title, groups } = titleAndGroups(text);
  if (groups && title === titleAndGroups(gallery.template).title) return `${title}: ${groups}`;
  return [title || scenario, run].filter(Boolean).join(" · ");
}
