// What the tests of homework share.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { scratch } from "./browser.mjs";

const { ORRERY_PROGRAM = "build/release/sim/cli/orrery" } = process.env;
const PROJECT = "tests/teaching/course_project/solution";

export const referenceSolution = name => name === "sharded-store"
  ? Object.fromEntries(readdirSync(PROJECT).filter(file => file.endsWith(".py")).map(file => [file, readFileSync(join(PROJECT, file), "utf8")]))
  : { "solution.py": readFileSync(`tests/teaching/exercises/solutions/${name.replace(/-/g, "_")}.py`, "utf8") };

export function folderWith(files) {
  const folder = mkdtempSync(join(scratch, "files-"));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  return folder;
}

export function nativeJson(...words) {
  const { stdout, stderr, status } = spawnSync(resolve(ORRERY_PROGRAM), [...words, "--json"], { cwd: folderWith({}), encoding: "utf8", maxBuffer: 1e9 });
  assert.ok(status === 0 || status === 1, stderr + stdout);
  return JSON.parse(stdout);
}

export const nativeGrade = (exercise, submission) => nativeJson("grade", exercise, submission, "--no-sandbox", "--no-shrink").submissions[0];
