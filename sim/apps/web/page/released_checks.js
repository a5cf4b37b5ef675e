// Version 0.5.0 identified the stages of a check by a checksum of all published files, with their prose.
import { checksumOf } from "../../../view/player/saved/entries.js";
import { courseFiles, homeworkItem, store } from "./course.js";
import { toBase64 } from "./streams.js";

/** @typedef {import("../../../view/player/saved/entries.js").Entry} Entry */

const LIBRARY = "/share/orrery/scenarios/";

/** @param {import("./course.js").CourseItem} item */
function releasedChecksum({ type, name }) {
  if (type === "challenge") return checksumOf(new TextDecoder().decode(courseFiles[`${LIBRARY}challenges/${name}.yaml`]));
  return checksumOf(Object.entries(courseFiles).filter(([path]) => path.startsWith(`${LIBRARY}exercises/${name}/`))
    .map(([path, bytes]) => [path, btoa(atob(toBase64(bytes)).replace(/\nstage: true\n$/, ""))]));
}

/** @param {Entry} entry @returns {Entry} the same object, unless it has such a check of the present stages */
export function withStagesDigest(entry) {
  const { kind, name, value } = entry, check = kind === "check" ? value : kind === "version" && value.check;
  // Only a checksum has a dash.
  const item = check && check.exercise.includes("-") && homeworkItem(name);
  if (!item || ![releasedChecksum(item), ...item.releasedDigests ?? []].includes(check.exercise)) return entry;
  const migrated = { ...check, exercise: item.stagesDigest };
  return { kind, name, value: kind === "check" ? migrated : { ...value, check: migrated } };
}

for (const entry of [...store.list("check"), ...store.list("version")]) {
  const migrated = withStagesDigest(entry);
  if (migrated !== entry) store.write(entry.kind, entry.name, migrated.value);
}
