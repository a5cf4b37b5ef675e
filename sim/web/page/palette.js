// Tiles that can be placed on the scene, below a line that says what to do or what has happened.
import { make, setText } from "../../export/player/support.js";
import { makePlaceable } from "./placing.js";

/** @typedef {{id: string, name: string, help: string, badge?: string, tip?: string}} Tile */

const PROMPT = "Drop a part on a card or a line";

/** @param {HTMLElement} host of a palette @param {string} text empty for the usual prompt */
export function sayInPalette(host, text, isError = false) {
  const line = /** @type {HTMLElement | null} */ (host.querySelector(".palette-line"));
  if (!line) return;
  setText(line, text || PROMPT);
  line.className = `palette-line ${!text ? "prompt" : isError ? "failing" : ""}`;
}

/**
 * @template {Tile} Part
 * @template {import("./placing.js").Choice} Option
 * @param {HTMLElement} host @param {Part[]} tiles
 * @param {{choicesOf: (tile: Part) => Promise<Option[]>, apply: (tile: Part, choice: Option, at?: number[]) => Promise<string | void>}} model
 */
export function showPalette(host, tiles, { choicesOf, apply }) {
  const line = make("p", "palette-line prompt", PROMPT);
  line.setAttribute("role", "status");
  host.classList.add("palette", "own-keys");
  host.replaceChildren(line, make("div", "parts", ...tiles.map(tile => {
    const part = make("button", "part", make("b", "", tile.name), tile.badge ? make("small", "", tile.badge) : "", make("span", "", tile.help));
    part.title = tile.tip ?? "";
    part.dataset.part = tile.id;
    return makePlaceable(part, { name: tile.name, choices: () => choicesOf(tile), apply: (choice, at) => apply(tile, choice, at),
      say: (text, isError) => sayInPalette(host, text, isError) });
  })));
}
