// The start screen. It draws a shelf of screens/start_screen.h, and adds the course's items and the saved work to it.
import { element, make, setText } from "../../../view/player/support.js";
import { gallery, inputOf, tile } from "./controls.js";
import { challengeItems, course, courseItems, courseSections, itemTile, store } from "./course.js";
import { draftTitle, storedDrafts } from "./drafts.js";
import { deskEngine } from "./engine.js";
import { goBack } from "./history_steps.js";
import { batchReport, findBatch } from "./recorded_batches.js";
import { canvasOf, paintPictures, thumbnailOf } from "./thumbnails.js";
import { drawWork } from "./work_shelf.js";

/** @typedef {import("./types.js").StartCard} Card */
/** @typedef {import("./types.js").StartShelf} Shelf */

const WORK = "work", COURSE = "course", PATTERNS = "patterns", CHALLENGES = "challenges", STARTERS = "starters";
const emblems = gallery.patterns.map(({ name, picture }) => ({ name, canvas: canvasOf(picture) }));
let shownShelf = "";

/** @param {string} href @param {string} classes @param {(Node | string)[]} children */
const anchor = (href, classes, ...children) => Object.assign(make("a", classes, ...children), { href });
/** @param {string} scenario */
const emblemOf = scenario => (emblems.find(({ name }) => scenario.startsWith(name + "/")) ?? emblems[0]).canvas;
/** @param {string} name */
const findShelf = name => gallery.shelves.find(shelf => shelf.name === name);

/** @type {Record<Card["type"], (card: Card) => HTMLElement | undefined>} */
const CARDS = {
  pattern({ name, title, about, action }) {
    const card = anchor("#scenario=" + name, "pattern", emblemOf(name), make("h2", "", title), make("p", "quiet", about), make("span", "watch", action));
    card.setAttribute("aria-label", `Watch ${title}: ${about}`);
    return card;
  },
  // A search also finds the course's own scenarios.
  scenario({ name, title, about }) {
    if (gallery.scenarios.includes(name))
      return anchor("#scenario=" + name, "tile", thumbnailOf(name, emblemOf(name)), make("b", "", title), make("span", "", about));
    const item = courseItems.find(one => one.name === name);
    return item && tile(item.href, item.title, item.summary);
  },
  batch: ({ name, title, about, action }) => anchor("#shelf=" + name, "tile", findBatch(name)?.canvas ?? "",
    make("b", "", title), make("span", "", about), make("span", "progress", action)),
  shelf({ name, title, about, action }) {
    if (name === COURSE && !courseItems.length) return undefined;
    const [draft] = name === WORK ? storedDrafts() : [];
    return anchor("#shelf=" + name, "tile", make("b", "", title), make("span", "", draft ? draftTitle(draft.value) : about), make("span", "progress", action));
  },
  term: ({ name, title, about }) => Object.assign(tile("#", title, about), { onclick() {
    inputOf("search").value = name;
    drawStartScreen();
    return false;
  } }),
};

/** @type {Record<Shelf["sections"][0]["own"], (shelf: string) => HTMLElement[]>} */
const OWN_CARDS = {
  "": () => [],
  course: courseSections,
  challenges: () => [make("section", "unit challenges", make("div", "", ...challengeItems.map(itemTile)))],
  itemsOfPattern: shelf => courseItems.filter(({ type, pattern }) => type !== "scenario" && pattern === shelf).map(itemTile),
};

/** @param {Shelf} shelf @param {number} firstTitled the position of the first section whose heading is drawn with it */
const elementsOf = ({ name, sections }, firstTitled) => sections.flatMap(({ heading, text, cards, own }, position) => {
  const made = [...cards.flatMap(card => CARDS[card.type](card) ?? []), ...OWN_CARDS[own](name)];
  if (position < firstTitled) return made;
  if (own && !made.length) return [];
  return heading ? [make("h2", "", heading), ...text ? [make("p", "quiet", text)] : [], ...made] : [make("div", "further", ...made)];
});

/** @param {string} title empty for the patterns @param {string} about @param {HTMLElement[]} items */
function fill(title, about, items) {
  element("shelf-head").hidden = !title;
  setText(element("shelf-title"), title);
  setText(element("shelf-about"), about);
  element("shelf").replaceChildren(...items);
  paintPictures();
}

/** @param {Shelf} shelf */
const drawShelf = shelf => fill(shelf.sections[0].heading, shelf.sections[0].text, elementsOf(shelf, 1));

async function drawStartScreen() {
  const query = inputOf("search").value.trim(), batch = findBatch(shownShelf);
  const isEmpty = (shownShelf === CHALLENGES && !challengeItems.length) || (shownShelf === COURSE && !courseItems.length);
  element("your-work").hidden = Boolean(query) || shownShelf !== WORK;
  if (query) {
    const found = await deskEngine().ask("search", { query, among: [...gallery.scenarios, ...courseItems.map(({ name }) => name)] });
    if (query === inputOf("search").value.trim()) drawShelf(found);
  } else if (batch) {
    const single = gallery.shelves.flatMap(({ sections }) => sections.flatMap(({ cards }) => cards))
      .find(({ type, name }) => type === "scenario" && name === batch.scenario);
    fill(batch.title, batch.story, [batchReport(batch), make("h2", "", "Watch a single run"), ...[single && CARDS.scenario(single)].flatMap(card => card ?? [])]);
  } else if (shownShelf === COURSE && !isEmpty) {
    fill(document.title = course.title, course.summary, courseSections());
  } else if (shownShelf === WORK) {
    const starters = store.entries().length ? undefined : findShelf(STARTERS);
    fill("Your work", "Your homework, designs, points, lesson answers and edited scenarios are saved in this browser only.",
      starters ? elementsOf(starters, 0) : []);
    drawWork();
  } else {
    const shelf = (isEmpty ? undefined : findShelf(shownShelf)) ?? gallery.shelves[0];
    if (shelf.name === CHALLENGES) document.title = shelf.sections[0].heading;
    drawShelf(shelf);
  }
}

/** @param {string} shelf the name of a screens::StartShelf or of an experiment; empty for the site's first page */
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
