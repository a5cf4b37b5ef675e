// The current sentence, the list of narrated or all events, the findings, and the causal chain.
import { pause } from "./playback.js";
import { durationText, element, make, seconds, setText } from "./support.js";
import { currentNote, explain, isRevealed, show, showEvent, view } from "./view.js";

const ROW_HEIGHT = 24;  // of #every .row in player.css
/** @type {{run?: import("./types.js").Run, rows: HTMLElement[], chain: number[], count: number}} */
const shownStory = { rows: [], chain: [], count: -1 };

// A browser limits the height of an element, so a long run scrolls by less than a row for each event.
const rowPitch = () => Math.min(ROW_HEIGHT, 16e6 / view.run.count);

export const allEventsBox = () => /** @type {HTMLInputElement} */ (element("all"));

/** @param {import("./types.js").Note} note */
const speakerOf = note => note.who === "fault" ? "▨" : note.who;

/** @param {string} classes @param {string} when @param {string} who @param {string} text @param {() => void} onClick */
function storyRow(classes, when, who, text, onClick) {
  const row = make("button", "row " + classes, make("span", "mono quiet", when), make("span", "", make("b", "", who), " " + text));
  row.onclick = () => {
    pause();
    onClick();
  };
  return row;
}

/** @param {number} i @param {string} when @param {() => void} onClick */
function eventRow(i, when, onClick) {
  if (view.events.kind(i).what === "omitted") return storyRow("later", "", "", view.events.sentence(i), onClick);
  const { run, events } = view, tone = run.notes.find(note => note.at === i)?.tone ?? "";
  const classes = [tone, i === view.count - 1 && "now", events.time[i] > view.now && "later", view.chain.includes(i) && "cause"];
  return storyRow(classes.filter(Boolean).join(" "), when, run.nodes[events.node[i]]?.name ?? "fault", events.sentence(i), onClick);
}

function openStory() {
  const { run, events } = view;
  shownStory.run = run;
  shownStory.rows = run.notes.map(note => storyRow(note.tone, seconds(note.time), speakerOf(note), note.text, () => {
    show(events.time[note.at]);
    explain(note.at);
  }));
  element("story").textContent = run.story;
  element("notes").replaceChildren();
  for (const row of shownStory.rows) element("notes").append(row);
  element("found").replaceChildren(make("h2", "", "Findings"), ...run.findings.map(({ text, suspicion, begin, isNotable }) => {
    const row = storyRow(isNotable ? "failing" : "", begin === null ? "" : seconds(begin), "", suspicion ? `${text} ${suspicion}` : text, () => show(begin ?? 0));
    return Object.assign(row, { disabled: begin === null });
  }));
}

/** Only the rows that are scrolled into view exist. */
export function drawEveryEvent() {
  const log = element("log"), count = view.isCovered ? view.seenCount : view.run.count;
  const first = Math.max(0, Math.floor(log.scrollTop / rowPitch()) - 5), rows = [];
  for (let i = first; i < Math.min(count, first + log.clientHeight / ROW_HEIGHT + 10); ++i) {
    rows.push(eventRow(i, seconds(view.events.time[i], 6), () => {
      showEvent(i);
      explain(i);
    }));
  }
  const height = count * rowPitch() + log.clientHeight * (1 - rowPitch() / ROW_HEIGHT);
  const top = Math.max(0, log.scrollTop - (log.scrollTop / rowPitch() - first) * ROW_HEIGHT);
  Object.assign(element("every").style, { height: height + "px", paddingTop: top + "px" });
  element("every").replaceChildren(...rows);
}

/** @param {number} top @param {number} height @param {number} scale pixels of scrolling for each pixel of rows */
function scrollLogTo(top, height, scale = 1) {
  const log = element("log");
  if (top < log.scrollTop || top + height > log.scrollTop + log.clientHeight) log.scrollTop += scale * (top - log.scrollTop - log.clientHeight / 2);
}

function drawLog() {
  const { notes } = view.run, isAll = allEventsBox().checked, hasMoved = shownStory.count !== view.count, current = currentNote();
  shownStory.count = view.count;
  element("chapters").hidden = isAll;
  element("every").hidden = !isAll;
  if (isAll) {
    const log = element("log");
    drawEveryEvent();
    if (hasMoved) scrollLogTo(log.scrollTop + (view.count - 1 - log.scrollTop / rowPitch()) * ROW_HEIGHT, 2 * ROW_HEIGHT, rowPitch() / ROW_HEIGHT);
    return;
  }
  shownStory.rows.forEach((row, k) => {
    row.classList.toggle("now", notes[k] === current);
    row.classList.toggle("later", notes[k].at >= view.count);
    row.hidden = !isRevealed(notes[k].at);
  });
  const found = element("found");
  found.hidden = !view.run.findings.length || (view.isCovered && view.seenTime < view.run.end);
  const row = view.now >= view.run.end && !found.hidden ? found : current && shownStory.rows[notes.indexOf(current)];
  if (row && hasMoved) scrollLogTo(row.offsetTop, row.offsetHeight);
  setText(element("ahead"), view.isCovered ? "Show future events (u)" : "Hide future events (u)");
  element("ahead").hidden = !notes.some(note => note.at >= (view.isCovered ? view.seenCount : view.count));
}

function drawChain() {
  const { chain, events: { time } } = view, why = element("why");
  shownStory.chain = chain;
  why.hidden = !chain.length;
  why.replaceChildren(make("h2", "", "Causal chain, earliest cause first"), ...chain.map((i, k) => {
    const later = time[i] - time[chain[k - 1]];
    return eventRow(i, !k ? seconds(time[i], 6) : later ? "+" + durationText(later) : "", () => showEvent(i));
  }));
  why.scrollTop = why.scrollHeight;
}

export function drawSentence() {
  const { run } = view, isInHeadline = run.result === element("headline").textContent;
  const result = view.now >= run.end && !isInHeadline ? run.result : "", note = result ? undefined : currentNote();
  setText(element("clock"), seconds(note?.time ?? view.now));
  setText(element("speaker"), note ? speakerOf(note) + " " : "");
  element("speaker").className = note?.tone ?? "";
  setText(element("told"), result || (note?.text ?? run.story));
  element("ask").hidden = !currentNote();
}

export function drawNarration() {
  if (shownStory.run !== view.run) openStory();
  if (shownStory.chain !== view.chain) drawChain();
  drawLog();
}
