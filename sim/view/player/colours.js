// Colour roles. sim/view/page/theme_style.h defines the CSS variables of both themes.

/** @typedef {import("./types.js").Colour} Colour */

/** @type {Map<string, string[]>} */
const palettes = new Map();
export const forgetColours = () => palettes.clear();

/** @param {string} name of a CSS variable that holds a list */
function paletteOf(name) {
  const list = palettes.get(name) ?? getComputedStyle(document.body).getPropertyValue("--" + name).trim().split(/\s+/);
  palettes.set(name, list);
  return list;
}

const INKS = paletteOf("inks");

/** @param {string} ink @param {number} opacity @returns {Colour} */
export const colour = (ink, opacity = 1) => [INKS.indexOf(ink), 0, opacity];

/** @param {Colour} role @returns {string} as #rrggbbaa */
export function cssColour([ink, index, opacity], variable = INKS[ink] + "-hues") {
  const hues = paletteOf(variable);
  return hues[Math.abs(index) % hues.length] + Math.round(255 * opacity).toString(16).padStart(2, "0");
}

/** @param {Colour} role of a text */
export const textColour = role => cssColour(role, INKS[role[0]] + "-text");

/**
 * A text colour that is readable on a fill.
 * @param {Colour} fill
 */
export const inkOn = ([ink, index]) => cssColour([ink, index, 1], "on-" + INKS[ink]);

/** @param {string} tone of a narrated event */
export const colourOfTone = tone =>
  colour(["failing", "fault"].includes(tone) ? "refusing" : INKS.includes(tone) ? tone : "quiet");
