// SipHash-1-3 (Aumasson and Bernstein, 2012) with a key of zero: the hash of strings in a native Python with
// PYTHONHASHSEED=0. Each 64-bit word is a low and a high half, because BigInt is several times slower.
const INITIAL = Int32Array.of(0x70736575, 0x736f6d65, 0x6e646f6d, 0x646f7261, 0x6e657261, 0x6c796765, 0x79746573, 0x74656462);
const V0 = 0, V1 = 2, V2 = 4, V3 = 6;
const state = new Int32Array(8);

/**
 * a += b, and b = (b rotated by `bits`) ^ a.
 * @param {number} a @param {number} b @param {number} bits @param {0 | 1} swap 1 then rotates a by 32 bits
 */
function mix(a, b, bits, swap) {
  const low = state[b], high = state[b + 1];
  const sumLow = state[a] + low | 0, sumHigh = state[a + 1] + high + +(sumLow >>> 0 < low >>> 0) | 0;
  state[b] = (low << bits | high >>> 32 - bits) ^ sumLow;
  state[b + 1] = (high << bits | low >>> 32 - bits) ^ sumHigh;
  state[a + swap] = sumLow;
  state[a + 1 - swap] = sumHigh;
}

/** @param {number} low @param {number} high a word of the message */
function round(low, high) {
  state[V3] ^= low;
  state[V3 + 1] ^= high;
  mix(V0, V1, 13, 1);
  mix(V2, V3, 16, 0);
  mix(V0, V3, 21, 0);
  mix(V2, V1, 17, 1);
  state[V0] ^= low;
  state[V0 + 1] ^= high;
}

/** @param {Uint8Array} memory @param {number} start @param {number} size @returns {number} the low half */
export function sipHash(memory, start, size) {
  state.set(INITIAL);
  for (let at = 0; at <= size; at += 8) {
    let low = 0, high = size - at < 8 ? size << 24 : 0;
    for (let i = 0; i < 8 && at + i < size; ++i) {
      if (i < 4) low |= memory[start + at + i] << 8 * i;
      else high |= memory[start + at + i] << 8 * (i - 4);
    }
    round(low, high);
  }
  state[V2] ^= 0xff;
  for (let i = 0; i < 3; ++i) round(0, 0);
  return state[V0] ^ state[V1] ^ state[V2] ^ state[V3];
}
