// The label and the control of a field in a presenter's view. Each value is reported as soon as it is entered.
import { make, setText } from "../../../view/player/support.js";
import { button, chooser } from "./controls.js";
import { trackCommit } from "./typed_field.js";

/** @typedef {import("./types.js").Field} Field */
/** @typedef {(value: string, insists: boolean) => Promise<unknown> | void} Enter */

const SWITCHED_ON = "{}";
let fieldCount = 0;

/** @param {Field} field @returns {HTMLInputElement | HTMLSelectElement} */
function controlOf({ control, choices, fallback }) {
  if (control === "switch") return Object.assign(make("input", ""), { type: "checkbox" });
  if (control === "choice") return make("select", "", new Option(fallback, ""), ...choices.map(text => new Option(text)));
  return Object.assign(make("input", ""), { spellcheck: false, autocapitalize: "off" });
}

export class FieldControl {
  /** @param {Field} field @param {string} name @param {Enter} enter */
  constructor(field, name, enter) {
    this.field = field;
    this.report = enter;
    /** The control has a text that the presenter does not know yet. */
    this.isTyped = false;
    this.unanswered = 0;
    const input = this.input = Object.assign(controlOf(field), { id: `field-${++fieldCount}`, name: field.path });
    const isText = field.control === "text";
    input.oninput = () => this.isTyped = isText;
    input.onchange = () => this.enter(field.control !== "switch" ? input.value.trim() : input.matches(":checked") ? SWITCHED_ON : "", !isText);
    // Enter in a field that still has its refused value insists on it.
    input.onkeydown = ({ key }) => void (key === "Enter" && isText && !this.isTyped && this.enter(input.value.trim(), true));
    // A datalist would offer only the values that contain the present one.
    this.list = isText && field.choices.length ? chooser(`Choices for ${name}`, field.choices, -1) : undefined;
    this.list?.addEventListener("change", () => this.enter(this.list?.value ?? "", false));
    this.steppers = [button("−", () => this.enter(this.field.less, false)), button("+", () => this.enter(this.field.more, false))];
    this.steppers.forEach((stepper, i) => stepper.setAttribute("aria-label", `${i ? "Increase" : "Decrease"} ${name}`));
    this.label = Object.assign(make("label", ""), { htmlFor: input.id });
    this.node = make("div", "setting", this.label, make("span", "", input, this.list ?? "", ...this.steppers));
  }

  /** @param {string} value @param {boolean} insists */
  async enter(value, insists) {
    this.isTyped = false;
    ++this.unanswered;
    await Promise.allSettled([trackCommit(Promise.resolve(this.report(value, insists)))]);
    --this.unanswered;
    this.showValue();
  }

  showValue() {
    const { input, field: { value, control } } = this;
    if (this.isTyped || this.unanswered) return;
    if (input instanceof HTMLSelectElement && !Array.from(input.options).some(option => option.value === value)) input.add(new Option(value));
    if (control === "switch") Object.assign(input, { checked: Boolean(value) });
    else if (input.value !== value) input.value = value;
    if (this.list) this.list.value = value;
  }

  /** @param {Field} field @param {string} name @param {string} help @param {string} error empty unless the value was refused */
  update(field, name, help, error) {
    if (field.value !== this.field.value) this.isTyped = false;
    this.field = field;
    setText(this.label, name);
    this.input.setCustomValidity(error);
    this.input.setAttribute("aria-description", this.label.title = help);
    if (this.input instanceof HTMLInputElement && field.control === "text") this.input.placeholder = field.fallback;
    for (const stepper of this.steppers) stepper.hidden = field.control !== "text" || !field.more;
    this.showValue();
  }
}
