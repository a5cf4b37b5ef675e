// The data that sim/export/page writes into the page. Times are nanoseconds unless stated otherwise. A "position" is
// an event's index in the exported part of its run; a "count" is the number of those events that have happened.

/** @typedef {[number, number]} Point */
/** @typedef {[ink: number, index: number, opacity: number]} Colour */
/** @typedef {CanvasRenderingContext2D} Canvas */

/**
 * The members of picture::Shape that many shapes share.
 * @typedef {object} Style
 * @property {"cell" | "series" | "arc" | "marker" | "label"} form
 * @property {Colour} [fill]
 * @property {Colour} [stroke]
 * @property {number} [width]
 * @property {boolean} [dashed]
 * @property {boolean} [hatched]
 * @property {boolean} [arrow]
 * @property {number} [size]
 * @property {"disc" | "square" | "diamond" | "triangle" | "cross"} [symbol]
 * @property {Colour} [textColour]
 * @property {number} [textSize]
 * @property {boolean} [bold]
 * @property {"center" | "left" | "right"} [align]
 */

/**
 * `style`, `text` and `tip` are indices. An arc's two turns follow its centre. `event` and `node` count from 1.
 * @typedef {[style: number, coordinates: number[], text?: number, tip?: number, event?: number, node?: number,
 *   motion?: [from: number, to: number, x: number, y: number]]} StoredShape
 */

/**
 * @typedef {object} Shape
 * @property {Style} style
 * @property {Point[]} points
 * @property {number[]} [turns]
 * @property {string} [text]
 * @property {string} [tip]
 * @property {number} [event] its number in the run
 * @property {number} [node]
 * @property {number[]} [motion]
 */

/** @typedef {(pointer: Point) => Shape | undefined} FindShape */

/**
 * @typedef {object} Mapping
 * @property {(point: Point) => Point} toPixels
 * @property {number} scale of sizes, stroke widths and text
 * @property {number} [time] for shapes in motion
 * @property {number} [width] of a lane's visible part: cells are cut to it, and labels are moved into it
 */

/**
 * A value that changes at the ascending keys.
 * @template T
 * @typedef {{at: number[], values: T[]}} Track
 */

/**
 * A list as edits of the previous one: a number is an item, a pair copies a range of the previous list.
 * @typedef {(number | [start: number, length: number])[]} Delta
 */

/**
 * @typedef {object} Diagram
 * @property {string} id
 * @property {string} title
 * @property {Track<[width: number, height: number, summary: number, shapes: Delta]>} frames by time
 */

/**
 * @typedef {object} Lane
 * @property {number} label a string's index, like the texts of the legend
 * @property {number} height
 * @property {[text: number, colour: Colour, hatched: boolean][]} [legend]
 * @property {number} [captionY]
 * @property {boolean} [heading]
 * @property {boolean} [marked] a lesson highlights it
 */

/**
 * The part of a panel that shows one moment. Each lane has the next `count` of the shapes.
 * @typedef {[headlines: [text: number, isAlert: boolean][], details: (Lane & {count: number})[], shapes: Delta]} Moment
 */

/**
 * @typedef {object} Panel
 * @property {string} id
 * @property {string} title
 * @property {{pixels: number, lanes: (Lane & {shapes: number[]})[]}[]} widths the panel as laid out for each width, ascending
 * @property {Track<number>[]} captions for each lane, by time
 * @property {Track<Moment>} moments by time
 * @property {number} detailsWidth in pixels
 */

/** @typedef {{shapes: number[], requests: number[], caption: string, standing: string}} Glyph */

/**
 * A node on the stage, or a crowd of clients.
 * @typedef {object} Spot
 * @property {string} name
 * @property {string} group
 * @property {string} inscription
 * @property {number} node
 * @property {Track<number>} glyphs by count
 * @property {Track<[set: number, due: number] | null>} timers by count
 */

/**
 * Places in a rectangle of height 1 and width `aspect`.
 * @typedef {object} Layout
 * @property {number} aspect
 * @property {Point[]} places
 * @property {Point[]} outward
 * @property {[name: string, centre: Point, radius: number][]} regions
 * @property {[from: number, to: number, via: Point[]][]} links
 * @property {[from: number, to: number, via: Point[]][]} detours of messages between spots without a link
 */

/**
 * A flow, a traffic share or a data transfer, drawn along the link between two spots.
 * @typedef {[from: number, to: number, style: number, label: string, isFlow: boolean]} Band
 */

/** @typedef {{from: number, to: number, text: string, cuts: [number, number][]}} Fault `from` and `to` are counts */

/**
 * @typedef {object} Stage
 * @property {number} radius at which the shapes of glyphs and messages are given
 * @property {number} requestsWidth of the shapes of a client's recent requests
 * @property {Spot[]} spots
 * @property {number[]} spotOf by node; -1 if it is hidden
 * @property {Glyph[]} glyphs
 * @property {Layout[]} layouts
 * @property {Track<Band[]>} bands by count
 * @property {Fault[]} faults
 * @property {[text: string, shapes: number[], scale: number][]} legend
 */

/**
 * @typedef {object} Pace
 * @property {number[]} times at which the speed changes
 * @property {number[]} watched milliseconds of playback up to each of those times
 * @property {number[]} holds positions at which playback rests for a moment
 * @property {Track<[node: number, caption: string][]>} waits by time
 * @property {Track<boolean>} isSlow by time
 */

/**
 * @typedef {object} EventKind
 * @property {string} what
 * @property {string} name
 * @property {boolean} takesTime
 * @property {{label: string, shapes: number[], hidden: boolean, faint: boolean, bad: boolean, lost: string}} [message]
 */

/** @typedef {{at: number, time: number, who: string, node: number, tone: string, text: string}} Note */
/** @typedef {{up: boolean, paused: boolean, since: number, fields: Record<string, {text: string, since: number}>}} NodeState */

/**
 * @typedef {object} Run
 * @property {string} label
 * @property {string} title
 * @property {string} story
 * @property {string} result
 * @property {string} scenario
 * @property {string} variant
 * @property {string} seed
 * @property {string} fingerprint
 * @property {string} picture the diagram or panel to open with
 * @property {number} first the number of the first exported event
 * @property {number} count
 * @property {number} begin
 * @property {number} end
 * @property {{name: string, kind: string}[]} nodes
 * @property {NodeState[]} state before the first exported event
 * @property {Note[]} notes
 * @property {{at: number, time: number}[]} violations
 * @property {{claim: string, figure: string, verdict: string}[]} expectations
 * @property {EventKind[]} kinds
 * @property {string[]} texts
 * @property {Stage} stage
 * @property {Pace} pace
 * @property {Diagram[]} diagrams
 * @property {Panel[]} panels
 */

/** @typedef {{runs: Run[], styles: Style[], shapes: StoredShape[], strings: string[]}} Page */

export {};
