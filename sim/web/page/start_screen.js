// The start screen: the patterns, the scenarios of one of them, the results of a search, or the saved work.
import { element, make, setText } from "../../export/player/support.js";
import { gallery, inputOf, tile } from "./controls.js";
import { challengeItems, course, courseItems, courseSections, itemTile, store } from "./course.js";
import { editedText, storedDrafts } from "./drafts.js";
import { deskEngine } from "./engine.js";
import { goBack } from "./history_steps.js";
import { batchReport, batchTiles, findBatch } from "./recorded_batches.js";
import { canvasOf, paintPictures, thumbnailOf } from "./thumbnails.js";
import { drawWork } from "./work_shelf.js";

const WORK = "work", COURSE = "course", PATTERNS = "patterns", CHALLENGES = "challenges", LIBRARY = "library";
const TYPES_IN_A_LINE = 3;
const emblems = gallery.patterns.map(pattern => ({ ...pattern, canvas: canvasOf(pattern.picture) }));
const patterns = gallery.shelves.flatMap(({ name }) => emblems.filter(emblem => emblem.name === name));
let shownShelf = "";

/** @param {string} href @param {string} classes @param {(Node | string)[]} children */
const anchor = (href, classes, ...children) => Object.assign(make("a", classes, ...children), { href });
/** @param {string} shelf */
const scenariosOf = shelf => gallery.scenarios.filter(({ name }) => name.startsWith(shelf + "/"));
/** @param {typeof gallery.scenarios[0]} scenario */
function scenarioTile({ name, title, question }) {
  const emblem = emblems.find(one => name.startsWith(one.name + "/")) ?? emblems[0];
  return anchor("#scenario=" + name, "tile", thumbnailOf(name, emblem.canvas), make("b", "", question), make("span", "", title));
}
/** @param {string} name of a shipped scenario or of the course's */
const foundTiles = name => [...gallery.scenarios.filter(one => one.name === name).map(scenarioTile),
  ...courseItems.filter(item => item.name === name).map(({ href, title, summary }) => tile(href, title, summary))].slice(0, 1);
/** @param {{name: string, about: string}} term */
const termTile = ({ name, about }) => Object.assign(tile("#", name, about), { onclick() {
  inputOf("search").value = name;
  drawStartScreen();
  return false;
} });

/** @param {typeof emblems[0]} emblem @returns {HTMLElement} one link, to the pattern's starter */
function patternCard({ name, question, canvas }) {
  const title = gallery.shelves.find(shelf => shelf.name === name)?.title ?? name;
  const card = anchor("#scenario=" + scenariosOf(name)[0].name, "pattern", canvas, make("h2", "", title), make("p", "quiet", question),
    make("span", "watch", "▶︎ Watch"));
  card.setAttribute("aria-label", `Watch ${title}: ${question}`);
  return card;
}

/** @param {typeof gallery.shelves[0]} shelf */
function shelfTile({ name, title, about }) {
  const link = tile("#shelf=" + name, title, about);
  link.append(make("span", "progress", `${scenariosOf(name).length} scenarios ›`));
  return link;
}

/** @param {string} title empty for the patterns @param {string} about @param {HTMLElement[]} items */
function fill(title, about, items) {
  element("shelf-head").hidden = !title;
  setText(element("shelf-title"), title);
  setText(element("shelf-about"), about);
  element("shelf").replaceChildren(...items);
  paintPictures();
}

async function drawStartScreen() {
  const query = inputOf("search").value.trim(), drafts = storedDrafts();
  const shelf = gallery.shelves.find(({ name }) => name === shownShelf), batch = findBatch(shownShelf);
  element("your-work").hidden = Boolean(query) || shownShelf !== WORK;
  if (query) {
    const { heading, definitions, names, terms } = await deskEngine().ask("search", { query });
    if (query !== inputOf("search").value.trim()) return;
    fill(heading, definitions, [...names.flatMap(foundTiles), ...terms.length ? [make("h2", "", "Nearest terms")] : [], ...terms.map(termTile)]);
  } else if (batch) {
    fill(batch.title, batch.story, [batchReport(batch), make("h2", "", "Watch a single run"), ...foundTiles(batch.scenario)]);
  } else if (shownShelf === CHALLENGES && challengeItems.length) {
    document.title = "Challenges";
    fill("Challenges", "Make a system survive within a budget. You choose the parts and place them, without programming.",
      [make("section", "unit challenges", make("div", "", ...challengeItems.map(itemTile)))]);
  } else if (shownShelf === LIBRARY) {
    fill("All scenarios", "Each pattern has a lesson, further scenarios and exercises.", gallery.shelves.map(shelfTile));
  } else if (shelf) {
    const lessons = courseItems.filter(({ type, pattern }) => type === "lesson" && pattern === shelf.name);
    const results = batchTiles(shelf.name);
    const exercises = courseItems.filter(({ type, pattern }) => ["challenge", "exercise"].includes(type) && pattern === shelf.name);
    fill(shelf.title, shelf.about, [...results, ...results.length ? [make("h2", "", "Single runs")] : [],
      ...scenariosOf(shelf.name).map(scenarioTile), ...lessons.length ? [make("h2", "", "Lessons"), ...lessons.map(itemTile)] : [],
      ...exercises.length ? [make("h2", "", "Exercises")] : [],
      ...exercises.map(({ href, title, summary }) => tile(href, title, summary))]);
  } else if (shownShelf === COURSE && courseItems.length) {
    document.title = course.title;
    fill(course.title, course.summary, courseSections());
  } else if (shownShelf === WORK) {
    const starters = () => emblems.map(({ name }) => scenarioTile(scenariosOf(name)[0]));
    fill("Your work", "Your homework, designs, points, lesson answers and edited scenarios are saved in this browser only.",
      store.entries().length ? [] : [make("h2", "", "Nothing is saved yet. Begin with a starter"), ...starters()]);
    drawWork();
  } else {
    const extent = ["lesson", "challenge", "exercise", "scenario"].flatMap(type => {
      const count = courseItems.filter(item => item.type === type).length;
      return count ? `${count} ${type}${count > 1 ? "s" : ""}` : [];
    }).slice(0, TYPES_IN_A_LINE).join(", ");
    const further = [tile("#shelf=" + LIBRARY, "All scenarios", `${gallery.scenarios.length} scenarios and experiments, by pattern`),
      ...extent ? [tile("#shelf=" + COURSE, "The course", extent)] : [],
      tile("#shelf=" + WORK, "Continue", drafts.length ? `${drafts[0].value.scenario.split("/").pop()}, ${editedText(drafts[0])}` : "Your drafts will be here")];
    fill("", "", [...patterns.map(patternCard), make("div", "further", ...further)]);
  }
}

/** @param {string} shelf a folder of the library, an experiment, "patterns", "library", "course", "challenges" or "work"; empty for the site's first page */
export function showStartScreen(shelf) {
  // Version 0.4.0 called it "drafts".
  shownShelf = shelf === "drafts" ? WORK : shelf || (course.isFirst ? COURSE : PATTERNS);
  inputOf("search").value = "";
  document.title = "Orrery";
  document.body.classList.add("at-start");
  scrollTo(0, 0);
  return drawStartScreen();
}

store.watch(() => [WORK, COURSE, CHALLENGES].includes(shownShelf) && drawStartScreen());
element("show-challenges").hidden = !challengeItems.length;
element("search").oninput = drawStartScreen;
element("search").onkeydown = ({ key }) => void (key === "Enter" && drawStartScreen().then(() => element("shelf").querySelector("a")?.click()));
// A search is no step in the browser's history.
element("shelf-back").onclick = click => {
  if (!inputOf("search").value.trim()) return goBack(click);
  click.preventDefault();
  showStartScreen(shownShelf);
};
