// The parts of Emscripten's runtime that launch_web.js uses.
declare const FS: { streams: ({ fd: number } | null)[] };
declare const HEAPU8: Uint8Array;
declare const wasmTable: WebAssembly.Table;
declare function addToLibrary(symbols: object): void;
declare function stackRestore(pointer: number): void;
declare function stackSave(): number;
declare function stringToNewUTF8(text: string): number;
declare function UTF8ToString(pointer: number): string;
declare function _sbrk(increment: number): number;
