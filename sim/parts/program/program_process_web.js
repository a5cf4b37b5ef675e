// Passes the calls of program_process_web.cpp to orrery_web.py, as a library for Emscripten's linker.
/* global addToLibrary, Module, UTF8ToString, stringToNewUTF8 */
/// <reference path="program_process_web.d.ts" />
addToLibrary({
  /** @param {number} path */
  orrery_program_start: (path) => Module.programs.start(UTF8ToString(path)),
  /** @param {number} id */
  orrery_program_stop: (id) => Module.programs.stop(id),
  orrery_program_exchange__deps: ["$UTF8ToString", "$stringToNewUTF8"],
  /** @param {number} id @param {number} line */
  orrery_program_exchange: (id, line) => stringToNewUTF8(Module.programs.exchange(id, UTF8ToString(line))),
});
