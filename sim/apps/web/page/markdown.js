// Markdown as DOM nodes. Only the tokens come from the library, so HTML in a task stays text.
import { Lexer } from "marked";
import { make } from "../../../view/player/support.js";

// A task's section on the command line (docs/teach/assignments.md).
const TERMINAL_SECTION = "In a terminal";

/** @type {Record<string, keyof HTMLElementTagNameMap>} */
const TAGS = { paragraph: "p", strong: "b", em: "i", del: "del", blockquote: "blockquote", list_item: "li", codespan: "code", br: "br", hr: "hr" };

/** @typedef {(href: string, label: Node, isImage: boolean) => Node} LinkMaker */

/** @param {string} text */
const decodeEntities = text => text.replace(/&#?\w+;/g, entity => new DOMParser().parseFromString(entity, "text/html").body.textContent ?? "");

/** @param {any} token @param {LinkMaker} link @returns {Node | string} */
function nodeOf(token, link) {
  /** @param {keyof HTMLElementTagNameMap} tag @param {{tokens?: object[], items?: object[], text?: string}} parent */
  const as = (tag, { tokens, items, text = "" } = token) => make(tag, "", ...(tokens ?? items)?.map(one => nodeOf(one, link)) ?? [text]);
  /** @param {object[]} cells */
  const row = cells => make("tr", "", ...cells.map(cell => as(cells === token.header ? "th" : "td", cell)));
  switch (token.type) {
    case "space": return "";
    case "heading": return as(token.depth <= 2 ? "h2" : "h3");
    case "code": return Object.assign(as("pre"), { tabIndex: 0 });
    case "list": return Object.assign(as(token.ordered ? "ol" : "ul"), { start: token.start });
    case "table": return make("table", "figures", ...[token.header, ...token.rows].map(row));
    case "link":
    case "image": return link(token.href, as("span"), token.type === "image");
    case "html": return token.text.replace(/<!--.*?-->/gs, "");
    case "text": return token.tokens ? as("span") : decodeEntities(token.text);
    default: return as(TAGS[token.type] ?? "span");
  }
}

/** @param {string} text @param {LinkMaker} link */
export function markdownNodes(text, link) {
  let isOmitted = false;
  return Lexer.lex(text).flatMap(token => {
    if (token.type === "heading" && token.depth <= 2) isOmitted = token.text === TERMINAL_SECTION;
    return isOmitted ? [] : [nodeOf(token, link)];
  });
}
