// How long a scene takes to play. It slows down for each movement and rests after each change.
import { clamp } from "../support.js";

const MOVEMENT_MS = 1100, REST_MS = 600, SHORTEST_MS = 1200, LONGEST_PLAIN_MS = 4000;
// Slow motion may add this much. Beyond it, it runs up to twice as fast, and then leaves out the earliest movements.
const MOST_ADDED_MS = 9000, MOST_HASTE = 2, MOST_WATCHED = 200;

/**
 * @param {import("./types.js").Span} span of the scene @param {import("./types.js").Span[]} movements @param {number[]} changes
 * @returns {import("../types.js").Pace}
 */
export function paceOf([from, to], movements, changes) {
  const moving = movements.filter(([begin, end]) => end > from && begin < to && end > begin).sort((a, b) => a[1] - b[1]).slice(-MOST_WATCHED);
  const rests = new Set(changes.filter(time => time > from && time < to).sort((a, b) => a - b).slice(-MOST_WATCHED));
  const times = [from, ...new Set([...moving.flat(), ...rests].filter(time => time > from && time < to)), to].sort((a, b) => a - b);
  const plainMs = to > from ? clamp((to - from) / 1e6, SHORTEST_MS, LONGEST_PLAIN_MS) / (to - from) : 0;
  const stretches = times.slice(1).map((end, k) => {
    const begin = times[k], plain = plainMs * (end - begin);
    const slow = Math.max(0, ...moving.filter(([a, b]) => a <= begin && end <= b).map(([a, b]) => MOVEMENT_MS * (end - begin) / (b - a)));
    return { plain, added: Math.max(0, (slow || (rests.has(begin) ? REST_MS : 0)) - plain) };
  });
  const haste = clamp(stretches.reduce((sum, { added }) => sum + added, 0) / MOST_ADDED_MS, 1, MOST_HASTE);
  let left = MOST_ADDED_MS;
  for (const stretch of [...stretches].reverse()) left -= stretch.added = Math.min(left, stretch.added / haste);
  const watched = [0];
  for (const { plain, added } of stretches) watched.push(watched[watched.length - 1] + plain + added);
  return { times, watched, holds: [] };
}
