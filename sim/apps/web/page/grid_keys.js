// A grid of buttons is one stop for the Tab key, and the arrow keys move inside it.

const STEPS = new Map([["ArrowUp", [-1, 0]], ["ArrowDown", [1, 0]], ["ArrowLeft", [0, -1]], ["ArrowRight", [0, 1]]]);

/** @param {Element} part a grid or one of its rows */
const cellsOf = part => Array.from(part.querySelectorAll("button"));

/** @param {HTMLElement} grid its stop is the cell that has the focus, or that had it last, or else the current one */
export function keepOneTabStop(grid) {
  const cells = cellsOf(grid);
  const stop = [":focus", "[tabindex='0']", "[aria-current]", "*"].map(query => cells.find(cell => cell.matches(query))).find(Boolean);
  for (const cell of cells) cell.tabIndex = cell === stop ? 0 : -1;
}

/** @param {HTMLElement} grid whose children are rows */
export function connectGridKeys(grid) {
  grid.addEventListener("focusin", () => keepOneTabStop(grid));
  grid.addEventListener("keydown", event => {
    const step = STEPS.get(event.key), rows = Array.from(grid.children, cellsOf).filter(cells => cells.length);
    const isFocused = (/** @type {Element} */ cell) => cell === event.target;
    const row = rows.findIndex(cells => cells.some(isFocused));
    if (!step || row < 0) return;
    event.preventDefault();
    const cells = rows[row + step[0]] ?? [];
    cells[Math.min(rows[row].findIndex(isFocused) + step[1], cells.length - 1)]?.focus();
  });
  return grid;
}
