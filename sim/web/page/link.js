// A link holds a scenario in its fragment, which a browser sends to no server. A link is untrusted input.
import { gallery } from "./controls.js";
import { fromBase64, gzipped } from "./streams.js";

const LONGEST_LINK = 32000, LONGEST_NAME = 255;
const KEYS = ["scenario", "variant", "seed", "at", "run", "text"];

/**
 * `at` is the time in nanoseconds, and `run` the start of the fingerprint that the sender saw.
 * @typedef {import("./types.js").Order & {at?: number, run?: string}} Link
 */

/** @param {Link} link */
export async function fragmentOf({ text, ...rest }) {
  const options = new URLSearchParams(Object.entries(rest).filter(([, value]) => (value ?? "") !== "").map(([key, value]) => [key, String(value)]));
  if (text !== undefined) {
    const binary = Array.from(await gzipped("CompressionStream", text), byte => String.fromCharCode(byte)).join("");
    options.set("text", btoa(binary).replace(/\+/g, "-").replace(/\//g, "_").replace(/=/g, ""));
  }
  const fragment = "#" + options.toString().replace(/%2F/g, "/");
  if (fragment.length > LONGEST_LINK) throw new Error("This scenario is too long for a link. Download it, and send the file.");
  return fragment;
}

/** @param {string} reason */
const refusal = reason => new Error(`This link cannot be opened: ${reason}.`);

/** @param {string} packed */
async function unpacked(packed) {
  try {
    const bytes = await gzipped("DecompressionStream", fromBase64(packed.replace(/-/g, "+").replace(/_/g, "/")), gallery.mostBytes);
    return new TextDecoder("utf-8", { fatal: true }).decode(bytes);
  } catch (error) {
    throw refusal(error instanceof RangeError ? error.message : "its text is damaged or cut off");
  }
}

/** @param {string} fragment with its "#" @returns {Promise<Link>} */
export async function linkOf(fragment) {
  if (fragment.length > LONGEST_LINK) throw refusal(`it is longer than ${LONGEST_LINK} characters`);
  const options = Object.fromEntries(new URLSearchParams(fragment.slice(1))), { scenario, variant = "", seed, at, run, text } = options;
  const unknown = Object.keys(options).find(key => !KEYS.includes(key));
  if (unknown) throw refusal(`'${unknown.slice(0, 40)}' is none of ${KEYS.join(", ")}`);
  if (!scenario || scenario.length > LONGEST_NAME) throw refusal("it names no scenario");
  if (at && !/^\d+$/.test(at)) throw refusal("'at' is not a whole number of nanoseconds");
  return { scenario, variant, seed, run, at: at ? +at : undefined, text: text === undefined ? text : await unpacked(text) };
}
