// A link holds a scenario in its fragment, which a browser sends to no server. A link is untrusted input.
import { gzipSync, strToU8 } from "fflate";
import { gallery } from "./controls.js";
import { courseItems, presentName } from "./course.js";
import { fromBase64, gunzipped, toBase64 } from "./streams.js";

const LONGEST_LINK = 32000, LONGEST_NAME = 255;
const KEYS = ["with", "scenario", "variant", "seed", "at", "run", "diagram", "panel", "narration", "text"];
// A link announces its text first and has it last, and gzip ends with a checksum. So a cut at any place is noticed.
const WITH_TEXT = "#with=text&";
const CUT_SHORT = "it was cut short. Ask for the whole link";

/**
 * `at` is the time in nanoseconds, and `run` the start of the fingerprint that the sender saw. `view` has the
 * pictures that the run opens with.
 * @typedef {import("./types.js").Order & {at?: number, run?: string, warning?: string, view?: LinkedView}} Link
 * @typedef {{diagram: string, panel: string, hasDetails: boolean, isNarrated: boolean}} LinkedView
 */

/**
 * It is synchronous, because WebKit lets a page write to the clipboard only while it handles the click.
 * @param {Link} link @returns {string | undefined} undefined if it would be too long
 */
export function fragmentOf({ text, ...rest }) {
  const options = new URLSearchParams(Object.entries(rest).filter(([, value]) => (value ?? "") !== "").map(([key, value]) => [key, String(value)]));
  if (text !== undefined) {
    options.set("text", toBase64(gzipSync(strToU8(text), { mtime: 0 })).replace(/\+/g, "-").replace(/\//g, "_").replace(/=/g, ""));
  }
  const fragment = (text === undefined ? "#" : WITH_TEXT) + options.toString().replace(/%2F/g, "/");
  return fragment.length > LONGEST_LINK ? undefined : fragment;
}

/** @param {string} reason */
const refusal = reason => new Error(`This link cannot be opened: ${reason}.`);

/** @param {string} packed */
async function unpacked(packed) {
  try {
    const bytes = await gunzipped(fromBase64(packed.replace(/-/g, "+").replace(/_/g, "/")), gallery.mostBytes);
    return new TextDecoder("utf-8", { fatal: true }).decode(bytes);
  } catch (error) {
    throw refusal(error instanceof RangeError ? error.message : "its text is damaged or cut off");
  }
}

/** @param {string} fragment that could not be opened @returns {boolean} whether it begins an address of this site */
export const isCutAddress = fragment =>
  [...courseItems.map(item => item.href), ...gallery.scenarios.map(name => "#scenario=" + name)]
    .some(address => address !== fragment && address.startsWith(fragment));

/** @param {Record<string, string>} options @returns {LinkedView | undefined} */
function viewOf({ diagram = "", panel = "", narration }) {
  if (narration && narration !== "on" && narration !== "off") throw refusal("'narration' can only be 'on' or 'off'");
  return diagram || panel || narration ? { diagram, panel, hasDetails: panel !== "", isNarrated: narration !== "off" } : undefined;
}

/** @param {string} fragment with its "#" @returns {Promise<Link>} */
export async function linkOf(fragment) {
  if (fragment.length > LONGEST_LINK) throw refusal(`it is longer than ${LONGEST_LINK} characters`);
  const options = Object.fromEntries(new URLSearchParams(fragment.slice(1))), { scenario, variant = "", seed, at, run, text } = options;
  const unknown = Object.keys(options).find(key => !KEYS.includes(key));
  const endsInKey = unknown && fragment.endsWith(unknown) && KEYS.some(key => key.startsWith(unknown));
  if (endsInKey || ("with" in options && !text)) throw refusal(CUT_SHORT);
  if ((options.with ?? "text") !== "text") throw refusal("'with' can only be 'text'");
  if (unknown) throw refusal(`'${unknown.slice(0, 40)}' is none of ${KEYS.join(", ")}`);
  if (!scenario || scenario.length > LONGEST_NAME) throw refusal("it names no scenario");
  if (at && !/^\d+$/.test(at)) throw refusal("'at' is not a whole number of nanoseconds");
  const link = { scenario: presentName(scenario), variant, seed, run, at: at ? +at : undefined, view: viewOf(options) };
  if (text !== undefined) return { ...link, text: await unpacked(text) };
  // Version 0.4.0 copied these keys in this order before an unannounced text. A person can also have written them.
  if (!/&seed=\d+&at\b|&(\w+=?)?$/.test(fragment)) return link;
  return { ...link, warning: "This link may have been cut short. It has no text, so the unedited scenario is shown." };
}
