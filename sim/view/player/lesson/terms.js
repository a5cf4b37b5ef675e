// Links from the lesson's text to the definitions of its terms.
import { element, make } from "../support.js";
import { lesson } from "./progress.js";

/** @typedef {import("./types.js").Term} Term */

// The longest first, so that "consumer group" is not taken for "consumer".
const termsByLength = [...lesson.terms].sort((a, b) => b.name.length - a.name.length);
const termPattern = new RegExp(termsByLength.map(({ name }) =>
  `\\b(${name.replace(/[.*+?^${}()|[\]\\]/g, "\\$&")}(?:e?s)?)(?![\\w-])`).join("|"), "gi");

/** @param {Term} term */
const addressOfTerm = term => `${lesson.course?.glossary ?? ""}#${term.anchor}`;

/** @param {string} text @param {string} href */
export const link = (text, href) => Object.assign(make("a", "", text), { href });

export function hideDefinition() {
  element("definition").hidden = true;
}

/** @param {Term} term @param {HTMLElement} origin */
function showDefinition(term, origin) {
  const box = element("definition"), close = make("button", "small", "Close");
  close.onclick = () => {
    hideDefinition();
    origin.focus();
  };
  box.replaceChildren(close, make("b", "", term.name), ": " + term.definitions.join(" ") + " ",
    lesson.course ? link("Glossary", addressOfTerm(term)) : "");
  Object.assign(box, { hidden: false, tabIndex: -1 });
  box.focus();
}

/**
 * The text with a link at the first use of each term.
 * @param {string} text @returns {(Node | string)[]}
 */
export function withTerms(text) {
  const parts = [], linked = new Set();
  let done = 0;
  for (const match of termsByLength.length ? text.matchAll(termPattern) : []) {
    const term = termsByLength[match.slice(1).findIndex(Boolean)], at = match.index ?? 0;
    if (linked.has(term)) continue;
    linked.add(term);
    const anchor = Object.assign(link(match[0], addressOfTerm(term)), { className: "term" });
    anchor.onclick = event => {
      event.preventDefault();
      showDefinition(term, anchor);
    };
    parts.push(text.slice(done, at), anchor);
    done = at + match[0].length;
  }
  return [...parts, text.slice(done)];
}

export const termList = () => make("dl", "", ...lesson.terms.flatMap(term => [
  make("dt", "", lesson.course ? link(term.name, addressOfTerm(term)) : term.name),
  ...term.definitions.map(definition => make("dd", "", definition))]));
