// The browser's substitute for fork(), as a library for Emscripten's linker. A run may make SimGrid's single engine,
// fail a check or trap. Afterwards the memory and the file descriptors are as before; only written files remain.
/* global addToLibrary, FS, HEAPU8, UTF8ToString, _sbrk, wasmTable, stackRestore, stackSave, stringToNewUTF8 */
/// <reference path="launch_web.d.ts" />
addToLibrary({
  orrery_isolated__deps: ["sbrk", "$FS", "$UTF8ToString", "$wasmTable", "$stackRestore", "$stackSave", "$stringToNewUTF8"],
  /** @param {number} callee @param {number} argument */
  orrery_isolated: (callee, argument) => {
    const memory = HEAPU8.slice(0, _sbrk(0)), stack = stackSave(), streams = [...FS.streams];
    let text;
    try {
      text = UTF8ToString(wasmTable.get(callee)(argument));
    } catch (error) {
      // The browser has run out of memory or stack, which says nothing about the simulated system.
      if (error instanceof RangeError) text = JSON.stringify({ error: `the run exceeds a limit of this browser: ${error.message}\n` });
      else text = JSON.stringify({ died: String(Object(error).message) });
    }
    HEAPU8.set(memory);
    stackRestore(stack);
    FS.streams = streams.map((stream, fd) => stream && Object.assign(stream, { fd }));
    return stringToNewUTF8(text);
  },
});
