// The data that sim/export/lesson writes into a lesson's page. Times are nanoseconds; scenes are referred to by index.

/**
 * The part of a run that the stage shows in a scene. Of Run it has `begin`, `count`, `kinds` and `stage`.
 * @typedef {object} StagedParts
 * @property {string} encoded its events, followed by the messages that are in flight at the stop
 * @property {number} past how many of these have happened at the stop
 * @property {number} layouts an index into the page's layouts
 * @property {Span[]} followed the flights of the messages that lead to the stop and to narrated events
 * @property {number[]} markedNodes
 * @property {[from: number, to: number] | null} markedMessage
 */

/** @typedef {[from: number, to: number]} Span */

/**
 * It has either `diagram` or `run`.
 * @typedef {object} Scene
 * @property {string} title of its run
 * @property {number} from
 * @property {number} to the stop
 * @property {string} summary
 * @property {[label: string, value: string][]} figures
 * @property {{time: number, who: string, tone: string, text: string}[]} notes
 * @property {{frames: import("../types.js").Diagram["frames"], outlines: number[]}} [diagram]
 * @property {import("../types.js").Run & StagedParts} [run]
 * @property {import("../types.js").Panel[]} [panel] laid out for ascending widths
 */

/**
 * @typedef {object} Question
 * @property {string} text
 * @property {string} context
 * @property {boolean} isMultiple
 * @property {{text: string, isRight: boolean, feedback: string}[]} choices
 * @property {number[]} reveal
 */

/** @typedef {{options: number[], scene: number, meetsGoal: boolean}} Attempt */

/**
 * @typedef {object} Task
 * @property {{label: string, options: string[], isCommand: boolean}[]} controls
 * @property {Attempt[]} attempts
 * @property {string} hint
 */

/**
 * @typedef {object} Step
 * @property {string} title
 * @property {string} say
 * @property {string[]} points
 * @property {string[][]} table
 * @property {number[]} scenes
 * @property {string} explanation
 * @property {Question} [question]
 * @property {Task} [task]
 */

/** @typedef {{name: string, anchor: string, definitions: string[]}} Term */

/**
 * @typedef {object} Lesson
 * @property {string} title
 * @property {string} seed
 * @property {Term[]} terms
 * @property {Step[]} steps
 * @property {{index: string, glossary: string}} [course]
 * @property {{title: string, file: string}} [next]
 */

/** @typedef {import("../types.js").Page & {lesson: Lesson, scenes: Scene[], layouts: import("../types.js").Layout[][]}} LessonPage */

export {};
