// The page's steps in the browser's history. Each knows how many steps of this page precede it, so Back can agree with the browser.
import { element } from "../../../view/player/support.js";

/** @type {number} */
let depth = history.state?.depth ?? 0;

/** @param {object} members replace those of the present step's state @param {string} [fragment] by default, the address stays */
export function amendStep(members, fragment) {
  history.replaceState({ ...history.state, ...members, depth }, "", fragment);
}

/** @param {object} state @param {string} fragment */
export function pushStep(state, fragment) {
  history.pushState({ ...state, depth: ++depth }, "", fragment);
}

/** @param {string} fragment where Back leads if the user came from outside this page */
export const setWayBack = fragment => element("go-back").setAttribute("href", fragment);

/** @param {Event} click on a link, which is followed only if the user came from outside this page */
export function goBack(click) {
  if (!depth) return;
  click.preventDefault();
  history.back();
}

// A step without a depth is new: the user has followed a link.
addEventListener("popstate", () => {
  const known = history.state?.depth;
  depth = known ?? depth + 1;
  if (known === undefined) amendStep({});
});
for (const id of ["go-back", "work-back"]) element(id).onclick = goBack;
amendStep({});
