// Check for a challenge. It saves the latest result, and the best design so far.
import { checksumOf, isBetterDesign } from "../../export/player/saved/entries.js";
import { complain } from "./controls.js";
import { store } from "./course.js";
import { currentText } from "./editor.js";
import { withEngine } from "./engine.js";

/** @typedef {import("../../export/player/saved/entries.js").SavedCheck} SavedCheck */

export class DesignCheck {
  /** @param {import("./types.js").Challenge} challenge @param {() => void} onChange */
  constructor({ name, source }, onChange) {
    this.name = name;
    this.checksum = checksumOf(source);
    this.onChange = onChange;
    /** @type {SavedCheck & {life: AbortController} | undefined} */
    this.running = undefined;
  }

  /** @returns {SavedCheck | undefined} so far */
  result() {
    return this.running ?? store.read("check", this.name);
  }

  /** @returns {string} why the result does not apply to the editor's text; empty if it does */
  staleness() {
    const result = this.result();
    if (result && result.exercise !== this.checksum) return "The challenge has changed since this check.";
    return result && result.files !== checksumOf(currentText()) ? "You have changed the design. Check it again." : "";
  }

  best() {
    const best = store.read("best", this.name);
    return best?.challenge === this.checksum ? best : undefined;
  }

  stop() {
    this.running?.life.abort();
    this.running = undefined;
  }

  /** @param {string} text @param {import("./types.js").Answers["gradeDesign"]} grade */
  save(text, { stages, points, price, pointsLine, progressLine }) {
    const status = points === null ? "Undecided" : pointsLine, best = this.best();
    store.write("check", this.name, { files: checksumOf(text), exercise: this.checksum, stages, status });
    if (points && (!best || isBetterDesign({ points, price }, best)))
      store.write("best", this.name, { text, points, price, status: progressLine, challenge: this.checksum });
  }

  async run() {
    this.stop();
    const text = currentText(), life = new AbortController();
    const mine = this.running = { files: checksumOf(text), exercise: this.checksum, status: "Checking…", stages: [], life };
    /** @param {Partial<SavedCheck>} progress */
    const onStage = ({ stages }) => {
      if (stages && Object.assign(mine, { stages }) === this.running) this.onChange();
    };
    this.onChange();
    await withEngine(life.signal, engine => engine.ask("gradeDesign", { challenge: this.name, text }, onStage))
      .then(grade => this.save(text, grade), complain);
    if (this.running !== mine) return;
    this.stop();
    this.onChange();
  }
}
