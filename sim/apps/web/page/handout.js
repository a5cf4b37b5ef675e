// What a student reads beside the editor: the task, the Python API, and the exercise's files.
import { element, fillTabs, make } from "../../../view/player/support.js";
import { button, download } from "./controls.js";
import { courseFiles } from "./course.js";
import { markdownNodes } from "./markdown.js";
import { toBase64 } from "./streams.js";

const TABS = ["Task", "Python API", "Files"], FILES_TAB = 2;
const MOST_SHOWN_BYTES = 200000;

/** @param {number} chosen */
function showPart(chosen) {
  fillTabs(element("handout-tabs"), TABS, chosen, showPart);
  element("handout").childNodes.forEach((part, index) => Object.assign(part, { hidden: index !== chosen }));
}

/** @param {string} path */
function revealFile(path) {
  showPart(FILES_TAB);
  Object.assign(element("file:" + path), { open: true }).scrollIntoView();
}

/** @param {string} path @param {string} alt */
const imageOf = (path, alt) => Object.assign(make("img", ""),
  { alt, src: `data:image/${path.endsWith(".svg") ? "svg+xml" : path.split(".").pop()};base64,${toBase64(courseFiles[path])}` });

/** @param {string} page the path of a Markdown file @returns {import("./markdown.js").LinkMaker} */
const linksOf = page => (href, label, isImage) => {
  if (/^(https?|mailto):/.test(href)) return Object.assign(make("a", "", label), { href, target: "_blank", rel: "noreferrer" });
  const target = new URL("./" + href, "file://" + page).pathname;
  const path = Object.keys(courseFiles).find(one => encodeURI(one) === target);
  if (!path || path === page) return label;
  return isImage ? imageOf(path, label.textContent ?? "") : button(label.textContent ?? "", () => revealFile(path), "plain");
};

/** @param {string} path */
function contentOf(path) {
  const bytes = courseFiles[path], text = new TextDecoder().decode(bytes), name = path.replace(/.*\//, "");
  if (path.endsWith(".md")) return markdownNodes(text, linksOf(path));
  if (/\.(png|jpe?g|gif|svg|webp)$/.test(path)) return [imageOf(path, name)];
  if (bytes.length > MOST_SHOWN_BYTES || text.includes("\uFFFD")) return [button("Save " + name, () => download(name, bytes))];
  return [Object.assign(make("pre", "", text), { tabIndex: 0 })];
}

/** @param {import("./types.js").Exercise} exercise */
export function showHandout({ folder, reference }) {
  const task = folder + "task.md", paths = Object.keys(courseFiles).filter(path => path.startsWith(folder));
  const files = paths.map(path => Object.assign(
    make("details", "", make("summary", "", path.slice(folder.length)), ...contentOf(path)), { id: "file:" + path }));
  const parts = [paths.includes(task) ? contentOf(task) : [make("p", "", "This exercise has no written task. Its stages are under Files.")],
    markdownNodes(reference, linksOf(task)), files];
  element("handout").replaceChildren(...parts.map(nodes => Object.assign(make("div", "", ...nodes), { tabIndex: 0 })));
  showPart(0);
}
