// The data that sim/teaching/page writes into a lesson's page. Times are nanoseconds; scenes are referred to by index.

/**
 * `stop` is the picture at the stop. `followed` has the messages that lead to the stop and to narrated events.
 * @typedef {import("../types.js").Frames<{stop: number[]}> & {followed: Span[]}} Stage
 */

/** @typedef {[from: number, to: number]} Span */

/**
 * It has either `diagram` or `stage`.
 * @typedef {object} Scene
 * @property {number} run its index
 * @property {{diagram: string, panel: string}} view the ids of its pictures
 * @property {string} title of its run
 * @property {number} from
 * @property {number} to the stop
 * @property {string} summary
 * @property {[label: string, value: string][]} figures
 * @property {{time: number, who: string, tone: string, text: string}[]} notes
 * @property {{frames: import("../types.js").Diagram["frames"], outlines: number[]}} [diagram]
 * @property {Stage} [stage]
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

/** @typedef {{title: string, url: string, about: string}} Reading */

/**
 * @typedef {object} Step
 * @property {string} title
 * @property {string} say
 * @property {string[]} points
 * @property {string[][]} table
 * @property {Reading[]} [readings]
 * @property {number[]} scenes
 * @property {string} explanation
 * @property {Question} [question]
 * @property {Task} [task]
 */

/** @typedef {{name: string, anchor: string, definitions: string[]}} Term */

/** @typedef {{type: string, title: string, href: string}} ItemLink an item of the course; `href` is relative to the site's first page */

/**
 * What a lesson knows of the site that it is part of. The text of a run includes the lesson's changes and seed;
 * `run` is its fingerprint.
 * @typedef {object} Site
 * @property {string} home
 * @property {import("../saved/migration.js").CourseIdentity} identity
 * @property {string} name of the lesson
 * @property {{scenario: string, variant: string, run: string, text: string}[]} runs
 * @property {{title: string, href: string, step: number}} [exercise] with the step that links to it
 * @property {ItemLink} [next]
 * @property {ItemLink} [challenge]
 */

/**
 * @typedef {object} Lesson
 * @property {string} title
 * @property {string} seed
 * @property {Term[]} terms
 * @property {Step[]} steps
 * @property {{index: string, glossary: string}} [course]
 * @property {{title: string, file: string}} [next]
 * @property {Site} [site]
 */

/** @typedef {import("../types.js").Page & {lesson: Lesson, scenes: Scene[], emblem: {width: number, height: number, shapes: number[]} | null}} LessonPage */

export {};
