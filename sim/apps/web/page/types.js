// The answers of the handlers in sim/apps/web. The player's types.js describes runs and pictures.

/** @typedef {import("../../../view/player/types.js").Run} Run */
/** @typedef {import("../../../view/player/types.js").SceneFrames} SceneFrames */
/** @typedef {NonNullable<import("../../../view/player/types.js").Shape["subject"]>} Subject */

/**
 * What a request says about the scenario. Without `text`, it is the library's; without `seed`, the text's applies.
 * @typedef {{scenario: string, variant: string, text?: string, seed?: string, overrides?: Override[], challenge?: string,
 *   stage?: string}} Order with a `challenge`, the text is a design, which runs in that `stage`
 * @typedef {{path: string, value: string}} Override
 */

/**
 * As in screens/part.h.
 * @typedef {{type: string, id: string, text: string, shade: string, tip: string, disabledReason: string, share: number,
 *   detail: string, badge: string, isStrong: boolean, isCurrent: boolean, isEnabled: boolean, isDraggable: boolean,
 *   field: ?Field, parts: ViewPart[]}} ViewPart
 * @typedef {Record<"head" | "body" | "foot", ViewPart[]>} ScreenView
 */

/**
 * @typedef {object} Field
 * @property {string} path
 * @property {"switch" | "choice" | "text"} control
 * @property {string} value empty while `fallback` applies
 * @property {string} fallback
 * @property {string[]} choices
 * @property {string} less the next round values; empty if it has no number
 * @property {string} more
 */

/**
 * As in screens/start_screen.h.
 * @typedef {Record<"name" | "title" | "about" | "action", string> & {type: "pattern" | "scenario" | "batch" | "shelf" | "term"}} StartCard
 * @typedef {{name: string, sections: {heading: string, text: string, cards: StartCard[],
 *   own: "" | "course" | "challenges" | "itemsOfPattern"}[]}} StartShelf
 */

/**
 * What a presenter asks for, by its type; see screens/requests.h.
 * @typedef {object} Requests
 * @property {{job: number, command: "remedies" | "causes" | "weakPoints" | "randomFaults" | "seeds", order: Order,
 *   firstSeed: number, runs: number, expectations: boolean}} startJob
 * @property {{job: number}} cancelJob
 * @property {{text: string, name: string, beforeId: number, step: "apply" | "replace" | "undo"}} editText
 * @property {{order: Order & {text: string}, name: string, at?: number, plays: boolean}} openCopy
 * @property {{order: Order, name: string, isAfter: boolean}} compareRuns the run that is not shown
 * @property {{name: string}} openLesson
 * @property {{name: string, text: string}} saveFile
 * @property {{text: string}} showError
 */

/**
 * An entry of screens::RunList. The shown copy was opened from the one that `isOrigin`.
 * @typedef {{name: string, order: Order & {text: string}, document: number, isShown: boolean, isOrigin: boolean}} ListedRun
 */

/**
 * @typedef {{width: number, height: number, shapes: number[]}} StoredPicture
 * @typedef {object} Gallery
 * @property {string[]} scenarios the names of the shipped ones
 * @property {StartShelf[]} shelves
 * @property {{name: string, picture: StoredPicture}[]} patterns
 * @property {Record<string, string>} words those of screens/words.h, by their ids
 * @property {(Record<"name" | "title" | "story" | "scenario" | "source" | "outcome", string> & {rows: string[][], picture: StoredPicture})[]} batches
 * @property {string} template the text of a new system
 * @property {string} version
 * @property {number} mostBytes of a scenario's text
 */

/** @typedef {{severity: "error" | "warning", line: number, column: number, message: string}} Problem */

/**
 * A knob with a `position` is a slider over its `values`. `missing` names a part that it needs and the system lacks.
 * @typedef {{path: string, label: string, help: string, value: string, values: string[], position?: number, missing: string}} Knob
 */

/**
 * What the controls show of a valid text. `load` is 0 without clients.
 * @typedef {{seed: string, variant: string, variants: {id: string, title: string}[], knobs: Knob[], load: number, loadText: string}} Outline
 */

/** @typedef {{label: string, heading: string, fields: {path: string, value: string, fallback: string, help: string, choices: string[]}[]}} Command */
/** @typedef {{title: string, why: number, faults: string[], durations: string[], duration: string, commands: Command[]}} Offers */

/**
 * @typedef {object} Frame
 * @property {boolean} isFirst its tables replace the earlier ones
 * @property {string} tables as JSON
 * @property {SceneFrames & {subjects: (Subject & {shape: number})[], areas: Record<string, number[]>, spots: import("./spots.js").Spots}} scene an area is a centre and a size, in shares
 * @property {object} [layout]
 * @property {SceneFrames} [compared]
 * @property {{width: number, height: number, summary: string, shapes: number[]}} [chart] of the followed request
 * @property {Run["timeline"]} timeline
 * @property {Run["diagrams"][0]["frames"]} [diagram]
 * @property {Partial<Run["panels"][0]>} [panel]
 */

/**
 * @typedef {Record<string, string>} Files a student's, by name
 * @typedef {{name: string, title: string, folder: string, reference: string, skeletons: Files,
 *   stages: {id: string, title: string, points: number, file: string, seed: string}[]}} Exercise
 * @typedef {{points: ?number, points_max: number,
 *   stages: import("../../../view/player/saved/entries.js").SavedCheck["stages"]}} Grade
 */

/**
 * `hints` is their number, and `opening` the stage that is shown first.
 * @typedef {{name: string, title: string, start: string, hints: number, opening: {stage: string, seed: string}}} Challenge
 */

/**
 * The state of screens::Editor after an event. In a challenge, `view` is only its palette, and `task` has any form.
 * @typedef {object} EditorAnswer
 * @property {ScreenView} view
 * @property {{id: string, heading: string, title: string, spots: import("./spots.js").Spot[], canConnect: boolean, isOpen: boolean}[]} items
 * @property {import("./spots.js").Spot[]} marks
 * @property {boolean} isPlacing
 * @property {boolean} canRun
 * @property {{text: string, at?: number}} [change] with the time at which a new fault begins
 * @property {{view: ScreenView, stageLine: string, resultId: string, hintId: string, wish?: TaskWish}} [task]
 * @typedef {{type: "check" | "stopCheck" | "showHint" | "watch" | "restoreBest" | "saveBest" | "goOn" | "listChallenges", stage: string, seed: string}} TaskWish
 */

/**
 * By the name of the request.
 * @typedef {object} Answers
 * @property {StartShelf} search
 * @property {{picture: StoredPicture, tables: string}} thumbnail
 * @property {{text: string}} read
 * @property {{problems: Problem[], outline?: Outline, text?: string}} check of a changed example, `text` lacks what describes only the original
 * @property {{typed: number, options: {label: string, info: string}[]}} complete
 * @property {{text: string}} edit
 * @property {import("./sketch.js").Sketch} sketch
 * @property {EditorAnswer} editor
 * @property {{result: object, verdict: string, file?: Uint8Array}} run
 * @property {{sentence: string, consequence: string, data: string, badge: {light: number, text: string}, checks: {verdict: string, text: string}[],
 *   acceptLine: string, isSetAside: boolean, hasHarm: boolean, hasRequests: boolean}} verdict
 * @property {{view: ScreenView, tab: string, isRunning: boolean, requests: {type: keyof Requests}[]}} analysis
 * @property {{entries: ListedRun[]}} runList
 * @property {object} explain only a presenter reads it
 * @property {{report: object, hasFailed: boolean}} fuzz
 * @property {object} shrink likewise
 * @property {object} weakPoints likewise
 * @property {{isTraces: boolean}} isTraces
 * @property {object} importTraces only a presenter reads it
 * @property {{view: Record<"body" | "foot", ViewPart[]>, wish: string, keepsNames: boolean, draft?: {name: string, text: string}}} importScreen
 * @property {import("../../../view/player/events.js").Events & {precedent: object}} open without its methods
 * @property {Frame} frame
 * @property {{}} rival
 * @property {import("./comparison.js").Comparison} compare
 * @property {Exercise} exercise
 * @property {{}} python
 * @property {{}} submit
 * @property {{}} bind
 * @property {Grade} grade
 * @property {Challenge} challenge
 * @property {{problems: Problem[], outline?: Outline}} checkDesign
 * @property {Grade & {price: number, withoutForbidden?: string, pointsLine: string, progressLine: string}} gradeDesign
 * @property {{reason: string, at: ?number, warnings: string, prints: {time: number, node: string, text: string}[]}} program
 * @property {{title: string, event: number, hasPrevious: boolean, hasNext: boolean, hasHistory: boolean, showsHistory: boolean}} follow `event` is 0 without a request
 * @property {Offers} offers
 * @property {{text: string, label: string, at: number}} act
 */

/**
 * An instance of the WebAssembly module.
 * @typedef {object} Instance
 * @property {(request: number) => number} _orrery_call
 * @property {(pointer: number) => void} _free
 * @property {(text: string) => number} stringToNewUTF8
 * @property {(pointer: number) => string} UTF8ToString
 * @property {{readFile(path: string): Uint8Array, writeFile(path: string, bytes: Uint8Array, options: object): void}} FS
 */

export {};
