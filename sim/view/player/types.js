// The data that sim/view/page writes into the page. Times are nanoseconds unless stated otherwise. A "position" is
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
 * `style`, `text`, `tip` and `path` are indices. An arc's two turns follow its centre. `event` and `node` count from 1.
 * @typedef {[style: number, coordinates: number[], text?: number, tip?: number, event?: number, node?: number,
 *   motion?: [from: number, duration: number, path: number, outside: number]]} StoredShape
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
 * @property {{type?: string, name?: string, node?: number}} [subject] what it stands for, in the live page
 * @property {{from: number, to: number, path: Point[], outside: string}} [motion]
 */

/** @typedef {(pointer: Point) => Shape | undefined} FindShape */

/**
 * @typedef {object} Mapping
 * @property {(point: Point) => Point} toPixels
 * @property {number} scale of sizes, stroke widths and text
 * @property {number} [time] for shapes in motion
 * @property {number} [watched] time of playback, for repeating motion, which keeps its speed at any pace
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
 * @property {number[]} tickSteps the times between two ticks for each zoom, ascending
 */

/**
 * A picture at the ascending times, laid out for ascending widths.
 * @template Extra
 * @typedef {{at: number[], views: ({width: number, height: number, frames: Delta[]} & Extra)[]}} Frames
 */

/**
 * `outlines` has a shape for each node, or -1. The tracks have strings, by time.
 * @typedef {Frames<{outlines: number[]}> & {headlines: Track<number>, summaries: Track<number>}} SceneFrames
 */

/**
 * The `growing` shapes are shown up to the playhead.
 * @typedef {Frames<{growing: number[]}> & {readings: Track<[value: string, caption: number, colour: Colour]>}} Timeline
 */

/**
 * @typedef {object} Pace
 * @property {number[]} times at which the speed changes
 * @property {number[]} watched milliseconds of playback up to each of those times
 * @property {number[]} holds positions at which playback rests for a moment
 */

/**
 * @typedef {object} EventKind
 * @property {string} what
 * @property {string} name
 * @property {boolean} takesTime
 * @property {string} [awaited] what a timer waits for, in plain words
 * @property {{hidden: boolean, lost: string, line: Style, end?: Style, reach: number}} [message] as charts::MessageMarks
 */

/** @typedef {{at: number, time: number, who: string, node: number, tone: string, text: string}} Note */
/**
 * `phase` is the event that began the phase of a supervised instance.
 * @typedef {{up: boolean, paused: boolean, since: number, phase?: string,
 *   fields: Record<string, {text: string, since: number}>}} NodeState
 */

/**
 * @typedef {object} Run
 * @property {string} label
 * @property {string} title
 * @property {string} story
 * @property {string} result
 * @property {string} [consequence] on the live page: the closing headline after a change
 * @property {number} [changedAt] another time at which that headline is shown
 * @property {number} [reached] on the live page: how far a run is known that is not yet complete
 * @property {string} scenario
 * @property {string} variant
 * @property {string} seed
 * @property {string} fingerprint
 * @property {string} picture the diagram or panel to open with
 * @property {number} first the number of the first exported event
 * @property {number} count
 * @property {number} begin
 * @property {number} end
 * @property {{name: string, kind: string, hidden: boolean}[]} nodes
 * @property {NodeState[]} state before the first exported event
 * @property {Note[]} notes
 * @property {{kind: string, subject: string, evidence: string, part: number, text: string, suspicion: string, begin: number | null, isNotable: boolean, hasRequests: boolean}[]} findings
 * @property {{claim: string, figure: string, verdict: string}[]} expectations
 * @property {EventKind[]} kinds
 * @property {string[]} texts
 * @property {number[]} tickSteps as those of a panel
 * @property {[number, number][]} passages the ranges of positions in which no event is omitted
 * @property {SceneFrames} scene
 * @property {Timeline} timeline
 * @property {Pace} pace
 * @property {number} [opening] on the live page: the time of the first harm
 * @property {Diagram[]} diagrams
 * @property {Panel[]} panels
 */

/**
 * @typedef {object} Page
 * @property {Run[]} runs
 * @property {Style[]} styles
 * @property {StoredShape[]} shapes
 * @property {string[]} strings
 * @property {Point[][]} paths the offsets of moving shapes, at equal intervals
 * @property {{regular: number[], bold: number[]}} advances of the printable ASCII characters, in hundredths of the font size
 */

export {};
