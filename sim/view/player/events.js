// The events of a run, in columns. sim/view/page/events.h defines their encoding.
import { countUpTo, durationText } from "./support.js";

const LONGEST_CHAIN = 40;
export const OMITTED = "This page omits events here. To see them, export with --all-events, or with --since and --until.";
const LIFE_EVENTS = ["started", "restarted", "crashed", "paused", "resumed"];
/** The phases of a supervised instance, by the events that begin them. */
export const PHASES = new Map([
  ["instance_vacant", "no instance"], ["instance_created", "being created"], ["instance_starting", "starting"],
  ["instance_ready", "ready"], ["instance_not_ready", "not ready"], ["restart_delayed", "crash loop"],
  ["instance_terminating", "being removed"],
]);

export class Events {
  /** @param {import("./types.js").Run} run @param {string} encoded */
  constructor(run, encoded) {
    this.run = run;
    this.time = new Float64Array(run.count);
    /** When the message was sent or the wait began. */
    this.from = new Float64Array(run.count);
    this.kinds = new Uint32Array(run.count);
    /** -1 if there is none, like `peer` and `cause`. */
    this.node = new Int32Array(run.count);
    this.peer = new Int32Array(run.count);
    this.cause = new Int32Array(run.count);
    this.text = new Int32Array(run.count);
    this.longestMessage = 0;
    /**
     * The events that changed the node inspected last.
     * @type {{node: number, positions: number[]}}
     */
    this.changes = { node: -1, positions: [] };
    /** The positions of the messages that the scenario does not hide. */
    this.messages = Int32Array.from(this.decode(atob(encoded)));
    this.arrivals = Float64Array.from(this.messages, i => this.time[i]);
  }

  /** @param {string} bytes @returns {number[]} the positions of the messages */
  decode(bytes) {
    const { nodes } = this.run, messages = [];
    let at = 0, now = this.run.begin;
    const number = () => {
      let value = 0, scale = 1, byte;
      do {
        byte = bytes.charCodeAt(at++);
        value += (byte & 127) * scale;
        scale *= 128;
      } while (byte > 127);
      return value;
    };
    for (let i = 0; i < this.run.count; ++i) {
      const first = i;
      while (!(this.kinds[i] = number()) && at < bytes.length) i += number();
      this.time[i] = now += number();
      if (i > first) this.fillGap(first, i);
      this.node[i] = number() - 1;
      this.peer[i] = number() - 1;
      const back = number(), { takesTime, message } = this.kind(i);
      this.cause[i] = back ? Math.max(-1, i - back) : -1;
      this.from[i] = takesTime ? now - number() : now;
      this.text[i] = number();
      if (!message || message.hidden || (nodes[this.node[i]]?.hidden ?? true) || (nodes[this.peer[i]]?.hidden ?? true)) continue;
      messages.push(i);
      this.longestMessage = Math.max(this.longestMessage, now - this.from[i]);
    }
    return messages;
  }

  /**
   * Omitted events keep their numbers, and get evenly spaced times. The first and last events are never omitted.
   * @param {number} first @param {number} end
   */
  fillGap(first, end) {
    const begin = this.time[first - 1], step = (this.time[end] - begin) / (end - first + 1);
    for (let i = first; i < end; ++i) this.from[i] = this.time[i] = Math.ceil(begin + step * (i - first + 1));
    for (const column of [this.node, this.peer, this.cause]) column.fill(-1, first, end);
  }

  /** @param {number} i */
  kind(i) {
    return this.run.kinds[this.kinds[i]];
  }

  /**
   * The messages that are in flight at some time in the interval.
   * @param {number} begin @param {number} end
   */
  inFlight(begin, end) {
    const found = [];
    for (let k = countUpTo(this.arrivals, begin); this.arrivals[k] <= end + this.longestMessage; ++k)
      if (this.from[this.messages[k]] <= end) found.push(this.messages[k]);
    return found;
  }

  /**
   * A long run stores no sentence for most events; they are described by their names.
   * @param {number} i
   */
  sentence(i) {
    const { what, name, message, awaited } = this.kind(i), stored = this.run.texts[this.text[i] - 1];
    const took = durationText(this.time[i] - this.from[i]), peer = this.run.nodes[this.peer[i]]?.name;
    if (what === "state") return `${name} = ${stored}`;
    if (what === "omitted") return OMITTED;
    if (stored) return stored;
    if (message) return message.lost ? `x- ${peer ?? "-"}  ${name}  lost: ${message.lost}` : `<- ${peer ?? "-"}  ${name}  (${took})`;
    if (awaited) return `has waited ${took} for the ${awaited}`;
    return [what === "event" ? "" : what, name.replace(/_/g, " "), peer].filter(Boolean).join(" ");
  }

  /**
   * The causal chain, earliest first. It stops where a periodic timer repeats.
   * @param {number} last
   */
  causes(last) {
    const chain = [], fired = new Set();
    for (let i = last; i >= 0 && chain.length < LONGEST_CHAIN; i = this.cause[i]) {
      const { what, name } = this.kind(i), timer = `${this.node[i]} ${name}`;
      if (what === "timer_fired" && fired.has(timer)) break;
      if (what === "timer_fired") fired.add(timer);
      chain.unshift(i);
    }
    return chain;
  }

  /** @param {number} node @param {number} count @returns {import("./types.js").NodeState} */
  stateOf(node, count) {
    if (this.changes.node !== node) {
      const positions = [];
      for (let i = this.node.indexOf(node); i >= 0; i = this.node.indexOf(node, i + 1))
        if (this.kind(i).what === "state" || LIFE_EVENTS.includes(this.kind(i).what) || PHASES.has(this.kind(i).name))
          positions.push(i);
      this.changes = { node, positions };
    }
    const state = { ...this.run.state[node], fields: { ...this.run.state[node].fields } };
    for (const i of this.changes.positions) {
      if (i >= count) break;
      const { what, name } = this.kind(i), since = this.time[i];
      if (what === "state") state.fields[name] = { text: this.run.texts[this.text[i] - 1], since };
      else if (PHASES.has(name)) state.phase = name;
      else if (what === "paused" || what === "resumed") state.paused = what === "paused";
      else Object.assign(state, { up: what !== "crashed", paused: false, since }, what === "crashed" ? { fields: {} } : {});
    }
    return state;
  }
}
