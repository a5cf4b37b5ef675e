// One remedy, with its figures and its buttons.
import { clamp, make } from "../../export/player/support.js";
import { button, download, gallery } from "./controls.js";
import { courseItems } from "./course.js";

/** @typedef {import("./types.js").Remedy} Remedy */
/** @typedef {"best" | "other" | "applied" | "alternative"} Role an alternative replaces the remedy that is applied */

// Longer than a reaction and than a double click.
const SETTLING_MS = 700;
const EDIT_LABELS = { best: "Apply", other: "Apply", applied: "Undo", alternative: "Apply instead" };

/** @param {string} name in the library @returns {string} the pattern's shelf if this site lacks the lesson; may be empty */
function lessonAddress(name) {
  const lesson = courseItems.find(item => item.type === "lesson" && `lessons/${item.name}` === `${name}.html`);
  if (lesson) return lesson.href;
  if (gallery.scenarios.some(one => one.name === name)) return "#scenario=" + name;
  const shelf = gallery.shelves.find(one => name === "lessons/" + one.name);
  return shelf ? "#shelf=" + shelf.name : "";
}

/** @param {Remedy} remedy */
function lessonLink({ lesson }) {
  const href = lessonAddress(lesson);
  return href && Object.assign(make("a", "serving", "Lesson ›"), { href, target: "_blank", title: "Opens in a new tab" });
}

/** @param {Remedy} remedy */
function harmBar({ left }) {
  const percent = 100 * clamp(left, 0, 1), fill = make("i", ""), bar = make("div", "harm", percent ? fill : "");
  fill.style.width = percent + "%";
  bar.setAttribute("role", "img");
  bar.title = `${Math.round(percent)}% of the harm remains`;
  return bar;
}

/** @param {Remedy} remedy @returns {(HTMLElement | string)[]} a button, and the list that it unfolds */
function exportControls({ exports }) {
  if (!exports.length) return ["", ""];
  const list = make("div", "exports", ...exports.map(({ label, file, text }) => button(label, () => download(file, text), "plain")));
  const toggle = button("Export…", () => setOpen(list.hidden));
  const setOpen = (/** @type {boolean} */ isOpen) => {
    list.hidden = !isOpen;
    toggle.setAttribute("aria-expanded", String(isOpen));
  };
  setOpen(false);
  return [toggle, list];
}

/**
 * A new card ignores clicks for a moment, because the user was aiming at what stood there before.
 * @param {HTMLElement} card
 */
function settle(card) {
  card.setAttribute("aria-busy", "true");
  setTimeout(() => card.removeAttribute("aria-busy"), SETTLING_MS);
  card.addEventListener("click", event => {
    if (!card.hasAttribute("aria-busy")) return;
    event.preventDefault();
    event.stopPropagation();
  }, { capture: true });
}

/** @param {Remedy} remedy @param {Role} role @param {{edit: () => void, compare: () => void}} actions */
export function remedyCard(remedy, role, { edit, compare }) {
  const { name, detail, figures, price, holds, fragile } = remedy, [exportButton, exportList] = exportControls(remedy);
  const card = make("section", "remedy " + role,
    make("div", "ends", make("h3", "", name), lessonLink(remedy)),
    make("p", "", detail),
    harmBar(remedy),
    make("div", "ends", make("b", fragile ? "" : "held", figures)),
    make("p", fragile ? "failed" : "", holds),
    make("p", "quiet", "Price: " + price),
    make("div", "actions", button(EDIT_LABELS[role], edit, role === "best" ? "edit primary" : "edit"), button("Compare", compare, "compare"),
      exportButton, role === "applied" ? make("b", "held", "✓ Applied") : ""),
    exportList);
  card.setAttribute("role", "group");
  card.setAttribute("aria-label", name);
  settle(card);
  return card;
}
