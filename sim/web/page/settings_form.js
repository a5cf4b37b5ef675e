// A form for the fields of fields_json(). Each change is reported at once.
import { make, setText } from "../../export/player/support.js";
import { button, chooser, messageOf } from "./controls.js";

/**
 * @typedef {object} Field
 * @property {string} path
 * @property {string} label
 * @property {string} help
 * @property {"switch" | "choice" | "text"} control
 * @property {string} section the path of the switch that it depends on, if any
 * @property {string} value empty while `fallback` applies
 * @property {string} fallback
 * @property {string[]} choices
 * @property {string} less the next round values; empty if it has no number
 * @property {string} more
 * @property {boolean} isMain
 */
/** @typedef {(path: string, value: string) => Promise<unknown>} Change */

const SWITCHED_ON = "{}";
let rowCount = 0;

/** @param {Field} field @returns {[HTMLInputElement | HTMLSelectElement, HTMLSelectElement?]} */
function controlOf({ control, choices, fallback, label }) {
  if (control === "switch") return [Object.assign(make("input", ""), { type: "checkbox" })];
  if (control === "choice") return [make("select", "", new Option(fallback ? `default (${fallback})` : "default", ""), ...choices.map(text => new Option(text)))];
  const input = Object.assign(make("input", ""), { placeholder: fallback, spellcheck: false, autocapitalize: "off" });
  // A datalist would offer only the values that contain the present one.
  const list = chooser(`Choices for ${label}`, choices, -1);
  list.onchange = () => {
    input.value = list.value;
    input.dispatchEvent(new Event("change"));
  };
  return choices.length ? [input, list] : [input];
}

class Row {
  /** @param {Field} field @param {Change} change */
  constructor(field, change) {
    const [input, list] = controlOf(field), id = input.id = `setting-${++rowCount}`;
    this.field = field;
    this.input = input;
    this.list = list;
    this.error = make("p", "failing");
    this.error.setAttribute("role", "alert");
    const enter = (/** @type {string} */ value) => change(field.path, value).then(() => setText(this.error, ""), error => {
      if (field.control !== "text") this.showValue();
      setText(this.error, messageOf(error));
    });
    input.onchange = () => enter(field.control !== "switch" ? input.value.trim() : input.matches(":checked") ? SWITCHED_ON : "");
    input.setAttribute("aria-describedby", id + "-help");
    input.name = field.path;
    this.steppers = [button("−", () => enter(this.field.less)), button("+", () => enter(this.field.more))];
    this.steppers.forEach((stepper, i) => stepper.setAttribute("aria-label", `${i ? "Increase" : "Decrease"} ${field.label}`));
    this.line = make("div", field.section ? "setting inner" : "setting", Object.assign(make("label", "", field.label), { htmlFor: id }),
      make("span", "", input, list ?? "", ...this.steppers), this.error,
      Object.assign(make("p", "quiet", field.help.replace(/ \([^)]*\)/g, "").split(/\. /)[0]), { id: id + "-help", title: field.help }));
    this.showValue();
  }

  showValue() {
    const { input, field: { value, control, more } } = this;
    if (input instanceof HTMLSelectElement && !Array.from(input.options).some(option => option.value === value)) input.add(new Option(value));
    Object.assign(input, control === "switch" ? { checked: Boolean(value) } : { value });
    if (this.list) this.list.value = value;
    for (const stepper of this.steppers) stepper.hidden = control !== "text" || !more;
    setText(this.error, "");
  }

  /**
   * What is being typed stays, and so does a row whose value was just removed.
   * @param {Field} field
   */
  update(field) {
    const old = this.field;
    this.field = { ...field, isMain: field.isMain || old.isMain };
    if (field.value !== old.value) this.showValue();
    if (this.input instanceof HTMLInputElement && field.control === "text") this.input.placeholder = field.fallback;
  }
}

class Form {
  /** @param {HTMLElement} host @param {Field[]} fields @param {Change} change */
  constructor(host, fields, change) {
    this.change = change;
    this.showsAll = false;
    const rows = fields.map(field => new Row(field, (path, value) => this.change(path, value)));
    /** @type {Map<string, Row>} */
    this.rows = new Map(rows.map(row => [row.field.path, row]));
    /** @type {HTMLElement} */
    this.toggle = button("", () => {
      const first = rows.find(({ line, field }) => line.hidden && this.isInUse(field));
      this.showsAll = !this.showsAll;
      this.arrange();
      first?.input.focus();
    }, "plain");
    host.classList.add("settings", "own-keys");
    host.replaceChildren(...rows.map(({ line }) => line), this.toggle);
  }

  /** @param {Field} field @returns {boolean} */
  isInUse({ section }) {
    const outer = this.rows.get(section)?.field;
    return !outer || (Boolean(outer.value) && this.isInUse(outer));
  }

  arrange() {
    for (const { line, field } of this.rows.values()) line.hidden = !this.isInUse(field) || !(field.isMain || this.showsAll);
    this.toggle.hidden = [...this.rows.values()].every(({ field }) => field.isMain);
    setText(this.toggle, this.showsAll ? "Fewer settings" : "More settings");
  }
}

/** @type {WeakMap<HTMLElement, Form>} */
const forms = new WeakMap();

/**
 * If the host already shows these fields, only their values change.
 * @param {HTMLElement} host @param {Field[]} fields @param {Change} change rejects an invalid value
 */
export function showFields(host, fields, change) {
  const old = forms.get(host), isSame = old && host.contains(old.toggle) && old.rows.size === fields.length && fields.every(({ path }) => old.rows.has(path));
  const form = isSame ? Object.assign(old, { change }) : new Form(host, fields, change);
  forms.set(host, form);
  for (const field of fields) form.rows.get(field.path)?.update(field);
  form.arrange();
}
