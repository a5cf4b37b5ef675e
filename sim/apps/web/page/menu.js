// A button that opens the list after it. A choice, Escape or a click elsewhere closes the list.

/** @param {HTMLElement} opener @param {HTMLElement} list */
export function connectMenu(opener, list) {
  const isOpen = () => opener.getAttribute("aria-expanded") === "true";
  let opened = new AbortController();

  function close() {
    if (!isOpen()) return;
    opened.abort();
    if (list.contains(document.activeElement)) opener.focus({ preventScroll: true });
    opener.setAttribute("aria-expanded", "false");
  }

  /** @param {Event} event */
  function closeIfOutside({ target }) {
    if (target instanceof Node && !opener.contains(target) && !list.contains(target)) close();
  }

  /** @param {KeyboardEvent} event */
  function onKey(event) {
    const step = new Map([["ArrowDown", 1], ["ArrowUp", -1]]).get(event.key);
    if (event.key === "Escape") close();
    else if (!step || event.target instanceof HTMLSelectElement) return;
    event.preventDefault();
    event.stopPropagation();
    const entries = Array.from(list.querySelectorAll("button")).filter(entry => entry.offsetParent);
    if (step) entries[Math.max(0, entries.findIndex(entry => entry === document.activeElement) + step)]?.focus();
  }

  function open() {
    const { signal } = opened = new AbortController();
    opener.setAttribute("aria-expanded", "true");
    for (const name of ["pointerdown", "focusin"]) addEventListener(name, closeIfOutside, { signal });
    addEventListener("keydown", onKey, { signal, capture: true });
    addEventListener("popstate", close, { signal });
  }

  opener.setAttribute("aria-expanded", "false");
  opener.addEventListener("click", () => isOpen() ? close() : open());
  list.classList.add("menu-list", "own-keys");
  // The list closes first, so that a dialog which the choice opens returns the focus to the opener.
  list.addEventListener("click", ({ target }) => target instanceof HTMLButtonElement && close(), { capture: true });
}
