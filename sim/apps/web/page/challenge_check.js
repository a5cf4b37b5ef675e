// Check for a challenge.
import { DESIGN_FILE, filesChecksum } from "../../../view/player/saved/entries.js";
import { complain } from "./controls.js";
import { withEngine } from "./engine.js";
import { bestDesign, markOf } from "./marks.js";

/** @typedef {import("./marks.js").SavedCheck} SavedCheck */

export class DesignCheck {
  /** @param {import("./course.js").CourseItem} item @param {import("./work.js").Homework} work @param {() => void} onChange */
  constructor(item, work, onChange) {
    this.item = item;
    this.work = work;
    this.onChange = onChange;
    /** @type {{stages: SavedCheck["stages"], life: AbortController} | undefined} */
    this.running = undefined;
  }

  /** @returns {{state: string, check?: Pick<SavedCheck, "stages" | "withoutForbidden">}} so far */
  result() {
    if (this.running) return { state: "running", check: this.running };
    const mark = markOf(this.item, this.work.files());
    return mark.check?.stages.length ? mark : { state: "none" };
  }

  best() {
    const best = bestDesign(this.item);
    return best && { text: best.value.work[DESIGN_FILE], points: best.points, price: best.price, isCurrent: true };
  }

  stop() {
    this.running?.life.abort();
    this.running = undefined;
  }

  /** @param {import("./types.js").Files} files @param {import("./types.js").Answers["gradeDesign"]} grade */
  save(files, { stages, points, price, pointsLine, progressLine, withoutForbidden }) {
    this.work.saveCheck(files, { files: filesChecksum(files), exercise: this.item.stagesDigest ?? "", stages, withoutForbidden,
      ...points === null ? { status: "Undecided" } : { status: pointsLine, progress: progressLine, points, price } });
  }

  async run() {
    this.stop();
    const files = this.work.beginCheck(), life = new AbortController(), mine = this.running = { stages: [], life };
    /** @param {Partial<SavedCheck>} progress */
    const onStage = ({ stages }) => {
      if (stages && Object.assign(mine, { stages }) === this.running) this.onChange();
    };
    this.onChange();
    await withEngine(life.signal, engine => engine.ask("gradeDesign", { challenge: this.item.name, text: files[DESIGN_FILE] }, onStage))
      .then(grade => this.save(files, grade), complain);
    if (this.running !== mine) return;
    this.stop();
    this.onChange();
  }
}
