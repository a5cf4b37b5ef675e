// Colour roles. shared.css defines the colours of both themes.

// In the order of picture::Ink.
const INKS = ["none", "text", "quiet", "hairline", "surface", "serving", "in-charge", "undecided", "refusing", "down",
  "slow", "term", "owner"];

/** @type {Map<string, string[]>} */
const palettes = new Map();
export const forgetColours = () => palettes.clear();

/** @param {string} ink @param {number} opacity @returns {import("./types.js").Colour} */
export const colour = (ink, opacity = 1) => [INKS.indexOf(ink), 0, opacity];

/** @param {import("./types.js").Colour} role @returns {string} as #rrggbbaa */
export function cssColour([ink, index, opacity]) {
  const name = INKS[ink];
  const hues = palettes.get(name) ?? getComputedStyle(document.body).getPropertyValue("--" + name).trim().split(/\s+/);
  palettes.set(name, hues);
  return hues[Math.abs(index) % hues.length] + Math.round(255 * opacity).toString(16).padStart(2, "0");
}

/**
 * A text colour that is readable on a fill.
 * @param {import("./types.js").Colour} fill
 */
export function inkOn(fill) {
  const [red, green, blue] = [1, 3, 5].map(at => parseInt(cssColour(fill).slice(at, at + 2), 16));
  return 0.299 * red + 0.587 * green + 0.114 * blue > 130 ? "#1F2430" : "#FFFFFF";
}

/** @param {string} tone of a narrated event */
export const colourOfTone = tone =>
  colour(["failing", "fault"].includes(tone) ? "refusing" : INKS.includes(tone) ? tone : "quiet");
