// Compression by the browser.

/**
 * Gives up beyond `most` bytes of output, so that a small input cannot fill the memory.
 * @param {"CompressionStream" | "DecompressionStream"} direction @param {Blob} input
 */
export async function gzipped(direction, input, most = Infinity) {
  const reader = input.stream().pipeThrough(new (Reflect.get(self, direction))("gzip")).getReader(), chunks = [];
  for (let size = 0, chunk; !(chunk = await reader.read()).done;) {
    if ((size += chunk.value.length) > most) throw new RangeError(`its text is longer than ${most} bytes`);
    chunks.push(chunk.value);
  }
  return new Uint8Array(await new Blob(chunks).arrayBuffer());
}

/** @param {string} text */
export function fromBase64(text) {
  const binary = atob(text), bytes = new Uint8Array(binary.length);
  for (let i = 0; i < bytes.length; ++i) bytes[i] = binary.charCodeAt(i);
  return new Blob([bytes]);
}
