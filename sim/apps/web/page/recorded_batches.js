// The recorded results of the shipped experiments.
import { make } from "../../../view/player/support.js";
import { gallery, table } from "./controls.js";
import { canvasOf } from "./thumbnails.js";

const batches = gallery.batches.map(batch => ({ ...batch, canvas: canvasOf(batch.picture) }));

/** @param {string} name */
export const findBatch = name => batches.find(batch => batch.name === name);

/** @param {typeof batches[0]} batch */
export function batchReport({ name, outcome, rows, source, canvas }) {
  const report = make("section", "tile", canvas, make("b", "", outcome),
    table(["Level", "Statistic", "Published", "Simulated", "Tolerance", "Result"], rows), make("p", "quiet", `Source: ${source}`),
    make("p", "quiet", "These results are recorded. To repeat the batch, run ", make("code", "", `orrery batch ${name}`)));
  report.style.cssText = "grid-column: 1 / -1; gap: 8px; max-width: 60em; overflow-x: auto";
  return report;
}
