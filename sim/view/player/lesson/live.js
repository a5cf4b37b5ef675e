// On a site, opens a scene's run in the live page. That page lies over the lesson, which therefore keeps its state.
import { element, make, setText } from "../support.js";
import { isUnanswered, lesson, lessonPage, progress, siteAddress } from "./progress.js";
import { screening, setPlaying } from "./scenes.js";

/** @typedef {{scene: import("./types.js").Scene, now: number}} Moment */

export const liveDialog = /** @type {HTMLDialogElement} */ (element("live"));

/** @returns {Moment[]} what the step shows; without a picture, the latest stop before it, or else the first run's start */
function liveMoments() {
  if (screening.views.length) return screening.views;
  const earlier = lesson.steps.slice(0, progress.step)
    .flatMap(({ scenes, task }, k) => task ? task.attempts[progress.tasks[k]?.attempt ?? 0].scene : scenes);
  const scene = lessonPage.scenes[earlier[earlier.length - 1] ?? 0];
  return [{ scene, now: earlier.length ? scene.to : 0 }];
}

/** @param {Moment} moment @returns {Promise<string>} a link as web/page/link.js reads it */
async function liveAddress({ scene, now }) {
  const run = lesson.site?.runs[scene.run], gzip = new (Reflect.get(window, "CompressionStream"))("gzip");
  const bytes = new Uint8Array(await new Response(new Response(run?.text).body?.pipeThrough(gzip)).arrayBuffer());
  const text = btoa(Array.from(bytes, byte => String.fromCharCode(byte)).join(""));
  // A scenario's title and headline can tell what is going to happen.
  const narration = isUnanswered(progress.step) ? "off" : "on";
  const options = new URLSearchParams({ ...run, ...scene.view, narration, text, at: String(Math.floor(now)) });
  return siteAddress(`#${options}`);
}

/** @param {Moment} moment */
async function showLive(moment) {
  const src = await liveAddress(moment), name = isUnanswered(progress.step) ? "orrery-question" : "orrery-lesson";
  if (liveDialog.open) element("live-page").replaceChildren(Object.assign(make("iframe", ""), { src, name, title: "Your own run" }));
}

export function openLive() {
  if (element("explore").hidden) return;
  setPlaying(false);
  const moments = liveMoments(), choice = /** @type {HTMLSelectElement} */ (element("live-run"));
  choice.replaceChildren(...moments.map(({ scene }, k) => make("option", "", scene.title || `Run ${k + 1}`)));
  choice.selectedIndex = moments.length - 1;
  choice.hidden = moments.length < 2;
  choice.onchange = () => showLive(moments[choice.selectedIndex]);
  setText(element("resume"), `‹ Back to step ${progress.step + 1}`);
  // The browser's Back button also returns to the lesson.
  history.pushState({ ...history.state, isLive: true }, "");
  liveDialog.showModal();
  showLive(moments[choice.selectedIndex]);
}

Object.assign(element("explore"), { hidden: !lesson.site || !lessonPage.scenes.length, onclick: openLive });
element("resume").onclick = () => liveDialog.close();
addEventListener("popstate", () => liveDialog.close());
liveDialog.addEventListener("close", () => {
  element("live-page").replaceChildren();  // ends its Workers
  if (history.state?.isLive) history.back();
});
