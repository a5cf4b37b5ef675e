// On a phone, one tab at a time shares the screen with the scene.
import { element, isNarrow } from "../../../view/player/support.js";
import { showTab } from "./controls.js";

const desk = element("desk"), drawer = element("drawer");

const tabs = new MutationObserver(changes => {
  // A challenge also has room for only one of them.
  if ((isNarrow() || document.body.matches(".at-challenge")) && !desk.hidden && !drawer.hidden) {
    if (changes.some(({ target }) => target === desk)) element("more").click();
    else showTab("");
  }
  document.body.classList.toggle("has-tab", !desk.hidden || !drawer.hidden);
});
for (const tab of [desk, drawer]) tabs.observe(tab, { attributeFilter: ["hidden"] });
