// The start screen: the patterns, the scenarios of one of them, the results of a search, or the drafts.
import { shapesOf } from "../../export/player/data.js";
import { paintDiagram } from "../../export/player/diagram.js";
import { element, make, setText } from "../../export/player/support.js";
import { button, gallery, inputOf } from "./controls.js";
import { storedDrafts } from "./drafts.js";
import { deskEngine } from "./engine.js";

const DRAFTS = "drafts";
const OTHER_SHELVES = [
  { name: "composed", title: "All eight together", about: "A whole shop, and other large systems" },
  { name: "experiments", title: "Experiments", about: "Systems from papers and books" },
];
// Decoded now, because a run replaces the tables.
const emblems = gallery.patterns.map(pattern => ({ ...pattern, shapes: shapesOf(pattern.shapes), time: 0, summary: "", canvas: make("canvas", "") }));
// The lessons are files beside index.html, which the single file lacks.
const lessons = element("engine").dataset.href ? gallery.lessons : [];
let shownShelf = "";

/** @param {string} href @param {string} classes @param {(Node | string)[]} children */
const anchor = (href, classes, ...children) => Object.assign(make("a", classes, ...children), { href });
/** @param {string} href @param {string} title @param {string} text */
const tile = (href, title, text) => anchor(href, "tile", make("b", "", title), make("span", "", text));
/** @param {string} shelf */
const scenariosOf = shelf => gallery.scenarios.filter(({ name }) => name.startsWith(shelf + "/"));
/** @param {typeof gallery.scenarios[0]} scenario */
const scenarioTile = ({ name, title, summary }) => tile("#scenario=" + name, title, summary);
/** @param {import("./drafts.js").Draft} draft */
const editedText = ({ edited }) => "edited " + new Date(edited).toLocaleString("en", { dateStyle: "medium", timeStyle: "short" });

/** @param {typeof emblems[0]} pattern */
function patternCard({ name, title, question, starter, canvas }) {
  const watch = anchor("#scenario=" + starter, "watch", "▶︎ Watch"), all = anchor("#shelf=" + name, "", `${scenariosOf(name).length} scenarios ›`);
  const lesson = lessons.find(({ pattern }) => pattern === name);
  watch.setAttribute("aria-label", "Watch " + title);
  canvas.setAttribute("aria-hidden", "true");
  return make("article", "", canvas, make("h2", "", title), make("p", "quiet", question),
    make("div", "links", watch, lesson ? anchor("course/" + lesson.file, "", "Lesson") : "", all));
}

/** @param {import("./drafts.js").Draft} draft */
const draftTile = draft => make("div", "draft", tile("#draft=" + draft.id, draft.scenario, editedText(draft)), button("Delete", () => {
  if (confirm(`Delete the draft of ${draft.scenario}?`)) localStorage.removeItem(draft.id);
  return drawStartScreen();
}));

/** @param {string} title empty for the patterns @param {string} about @param {HTMLElement[]} items */
function fill(title, about, items) {
  element("shelf-head").hidden = !title;
  setText(element("shelf-title"), title);
  setText(element("shelf-about"), about);
  element("shelf").replaceChildren(...items);
}

export function paintEmblems() {
  for (const emblem of emblems) paintDiagram(emblem.canvas, emblem, 1);
}

async function drawStartScreen() {
  const query = inputOf("search").value.trim(), drafts = storedDrafts();
  const shelf = [...gallery.patterns, ...OTHER_SHELVES].find(({ name }) => name === shownShelf);
  if (query) {
    const { names, corrected } = await deskEngine().ask("search", { query });
    if (query !== inputOf("search").value.trim()) return;
    fill(`${names.length || "Nothing"} found for “${corrected || query}”`, "", names.flatMap(name => gallery.scenarios.filter(one => one.name === name)).map(scenarioTile));
  } else if (shelf) {
    fill(shelf.title, shelf.about, scenariosOf(shelf.name).map(scenarioTile));
  } else if (shownShelf === DRAFTS) {
    fill("Your drafts", "Each scenario that you edit is kept here, in this browser only. Download what you must not lose.", drafts.map(draftTile));
  } else {
    fill("", "", [...emblems.map(patternCard), ...lessons.length ? [tile("course/index.html", "The course", `${lessons.length} lessons with questions`)] : [],
      ...OTHER_SHELVES.map(({ name, title, about }) => tile("#shelf=" + name, title, about)),
      tile("#shelf=" + DRAFTS, "Continue", drafts.length ? `${drafts[0].scenario.split("/").pop()}, ${editedText(drafts[0])}` : "Your drafts will be here")]);
    paintEmblems();
  }
}

/** @param {string} shelf a folder of the library or "drafts"; empty for the patterns */
export function showStartScreen(shelf) {
  shownShelf = shelf;
  inputOf("search").value = "";
  document.title = "Orrery";
  document.body.classList.add("at-start");
  scrollTo(0, 0);
  return drawStartScreen();
}

element("search").oninput = drawStartScreen;
element("search").onkeydown = ({ key }) => void (key === "Enter" && element("shelf").querySelector("a")?.click());
element("all-patterns").onclick = () => showStartScreen("");
