// On a phone, the commands fold into a menu, and one tab at a time shares the screen with the scene.
import { element, isNarrow } from "../../export/player/support.js";
import { showTab } from "./controls.js";

const menu = element("menu"), desk = element("desk"), drawer = element("drawer");

menu.onclick = () => menu.setAttribute("aria-expanded", String(menu.getAttribute("aria-expanded") !== "true"));
element("commands").addEventListener("click", ({ target }) => {
  if (target instanceof HTMLButtonElement) menu.setAttribute("aria-expanded", "false");
});

const tabs = new MutationObserver(changes => {
  // A challenge also has room for only one of them.
  if ((isNarrow() || document.body.matches(".at-challenge")) && !desk.hidden && !drawer.hidden) {
    if (changes.some(({ target }) => target === desk)) element("more").click();
    else showTab("");
  }
  document.body.classList.toggle("has-tab", !desk.hidden || !drawer.hidden);
});
for (const tab of [desk, drawer]) tabs.observe(tab, { attributeFilter: ["hidden"] });
