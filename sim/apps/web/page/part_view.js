// Draws the parts of a presenter's view (screens/part.h). A part is updated in place while its type and id stay.
import { make, setText } from "../../../view/player/support.js";
import { button, setReason } from "./controls.js";
import { FieldControl } from "./field_part.js";
import { connectGridKeys, keepOneTabStop } from "./grid_keys.js";
import { connectMenu } from "./menu.js";

/** @typedef {import("./types.js").ViewPart} Part */

/**
 * What a view with fields or draggable tiles needs. Each function gets the id of a part.
 * @typedef {object} Inputs
 * @property {(id: string, value: string, insists: boolean) => Promise<unknown>} enter
 * @property {(node: HTMLElement, id: string) => void} makeDraggable
 */
/** @typedef {{act: (id: string) => void} & Partial<Inputs>} Actions */

/**
 * @typedef {object} Drawn
 * @property {HTMLElement} node
 * @property {HTMLElement} [label] has the part's text, if that is visible
 * @property {HTMLElement} [box] has the inner parts, after any label
 * @property {(part: Part) => void} [updateOwn] shows what only its type has
 * @property {Map<string, Drawn>} [inner] by their keys
 * @property {string} [place] what a card's buttons depend on: its position and its state
 * @property {number} [timer] ends the time in which a card ignores clicks
 */

// Longer than a reaction and than a double click.
const SETTLING_MS = 700;
const GRIDS = ["map", "smallMap", "matrix"], CLICKABLE = ["button", "link", "tab", "cell"];

/** @param {string} role @param {HTMLElement} node */
function withRole(role, node) {
  node.setAttribute("role", role);
  return node;
}

/** @param {HTMLElement} node @returns {Drawn} */
const leaf = node => ({ node, label: node });
/** @param {HTMLElement} node @returns {Drawn} */
const container = node => ({ node, box: node });

/** @param {Part} part @param {Actions} actions @returns {Drawn} */
function createTile({ id, isDraggable }, { act, makeDraggable }) {
  const label = make("b", ""), badge = make("small", ""), detail = make("span", "");
  const node = button("", () => act(id), isDraggable ? "draggable" : "");
  node.append(label, badge, detail);
  if (isDraggable) makeDraggable?.(node, id);
  return { node, label, updateOwn(part) {
    setText(badge, part.badge);
    setText(detail, part.detail);
    setAttribute(node, "title", part.tip);
  } };
}

/** @param {Part} part @param {import("./types.js").Field} field @param {Actions} actions @returns {Drawn} */
function createField({ id, text }, field, { enter }) {
  const control = new FieldControl(field, text, (value, insists) => enter?.(id, value, insists)), box = make("div", "");
  return { node: make("div", "", control.node, box), label: control.label, box,
    updateOwn: part => control.update(part.field ?? field, part.text, part.tip,
      part.parts.find(inner => inner.id.startsWith("error/"))?.text ?? "") };
}

/** @param {Part} part @param {Actions} actions @returns {Drawn} */
function create(part, actions) {
  const { type, id, field } = part, { act } = actions;
  if (field) return createField(part, field, actions);
  if (type === "tile") return createTile(part, actions);
  if (CLICKABLE.includes(type)) return leaf(button("", () => act(id)));
  if (GRIDS.includes(type)) return container(connectGridKeys(withRole("grid", make("div", ""))));
  if (type === "text") return leaf(make("p", ""));
  if (type === "heading" || type === "lead") return leaf(make("h3", ""));
  if (type === "progress") return { node: make("progress", "") };
  if (type === "table") return container(withRole("table", make("div", "")));
  if (type === "menu") {
    const label = make("button", ""), box = make("div", "");
    connectMenu(label, box);
    return { node: make("div", "", label, box), label, box };
  }
  if (type === "fold" || type === "row") {
    const label = make(type === "fold" ? "summary" : "span", "");
    return { ...container(type === "fold" ? make("details", "", label) : withRole("row", make("div", "", label))), label };
  }
  return container(withRole("group", make("div", "")));
}

/** @param {HTMLElement} node @param {string} name @param {string} value empty to remove the attribute */
function setAttribute(node, name, value) {
  if (!value) node.removeAttribute(name);
  else if (node.getAttribute(name) !== value) node.setAttribute(name, value);
}

/**
 * A card that is new, has moved or has changed its state ignores clicks for a moment. The user aimed at something else.
 * @param {Drawn} card @param {string} place
 */
function settle(card, place) {
  if (card.place === place) return;
  card.place = place;
  card.node.setAttribute("aria-busy", "true");
  clearTimeout(card.timer);
  card.timer = window.setTimeout(() => card.node.removeAttribute("aria-busy"), SETTLING_MS);
}

/** @param {Drawn} drawn @param {Part} part @param {boolean} isInRow */
function update({ node, label, updateOwn }, part, isInRow) {
  const { type, text, tip } = part;
  updateOwn?.(part);
  setAttribute(node, "data-type", type);
  setAttribute(node, "data-id", part.id);
  setAttribute(node, "data-shade", part.shade);
  node.classList.toggle("strong", part.isStrong);
  if (label) setText(label, text);
  else setAttribute(node, "aria-label", text);
  if (isInRow) setAttribute(node, "role", type === "cell" ? "gridcell" : "cell");
  if (type === "row" && label) setAttribute(label, "role", text && "rowheader");
  if (type === "tab") setAttribute(node, "aria-pressed", String(part.isStrong));
  if (type === "button") setAttribute(node, "aria-label", part.detail);
  if (type === "text") setAttribute(node, "role", isInRow ? "cell" : part.shade === "bad" && part.id ? "alert" : "");
  if (type === "cell") setAttribute(node, "aria-label", tip || text);
  if (type === "progress") setAttribute(node, "value", part.share < 0 ? "" : String(part.share));
  setAttribute(node, "aria-current", part.isCurrent ? "true" : "");
  if (!label || (type !== "menu" && !CLICKABLE.includes(type))) return;
  setReason(label, part.disabledReason, tip);
  if (type !== "menu") setAttribute(label, "aria-disabled", String(!part.isEnabled));
}

/** @param {Part[]} parts @returns {string[]} a part without an id is known by its position among those of its type */
function keysOf(parts) {
  const counts = new Map();
  return parts.map(({ type, id }) => {
    const name = `${type} ${id}`;
    counts.set(name, (counts.get(name) ?? 0) + 1);
    return `${name} ${counts.get(name)}`;
  });
}

/** @param {Drawn} parent @param {Part[]} parts @param {Actions} actions */
function drawInto(parent, parts, actions) {
  const { box, label } = parent, old = parent.inner ?? new Map(), keys = keysOf(parts);
  if (!box) return;
  for (const [key, { node }] of old) if (!keys.includes(key)) node.remove();
  const inner = parent.inner = new Map();
  let next = label?.parentElement === box ? label.nextElementSibling : box.firstElementChild;
  parts.forEach((part, position) => {
    const drawn = old.get(keys[position]) ?? create(part, actions);
    inner.set(keys[position], drawn);
    if (drawn.node === next) next = drawn.node.nextElementSibling;
    else box.insertBefore(drawn.node, next);
    update(drawn, part, box.dataset.type === "row");
    drawInto(drawn, part.parts, actions);
    if (part.type === "card") settle(drawn, `${position} ${part.shade}`);
    if (GRIDS.includes(part.type)) keepOneTabStop(drawn.node);
  });
}

export class PartView {
  /** @param {HTMLElement} host an empty element @param {(id: string) => void} act gets the id of a clicked part @param {Inputs} [inputs] */
  constructor(host, act, inputs) {
    this.root = container(host);
    this.actions = { act, ...inputs };
    host.addEventListener("click", event => {
      if (event.target instanceof Element && event.target.closest("[data-type=card][aria-busy]")) event.stopPropagation();
    }, { capture: true });
  }

  /** @param {Part[]} parts */
  draw(parts) {
    const focused = document.activeElement;
    drawInto(this.root, parts, this.actions);
    // A part that was moved has lost the focus.
    if (focused instanceof HTMLElement && focused !== document.activeElement && focused.isConnected) focused.focus({ preventScroll: true });
  }
}
