// Adds files to an instance of the module.

/** @param {import("./types.js").Instance} instance @param {Record<string, Uint8Array>} files by absolute path */
export function addFiles({ FS }, files) {
  for (const [path, bytes] of Object.entries(files)) {
    Reflect.get(FS, "mkdirTree")(path.slice(0, path.lastIndexOf("/")));
    FS.writeFile(path, bytes, { canOwn: false });
  }
}
