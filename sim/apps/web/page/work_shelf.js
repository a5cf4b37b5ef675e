// The page "Your work": all that this browser has saved for the course, with its backup and restore.
import { currentForm } from "../../../view/player/saved/entries.js";
import { element, make, setText } from "../../../view/player/support.js";
import { backupText, MOST_BACKUP_BYTES, readBackup, restoreEntries } from "./backup.js";
import { download, inputOf, messageOf, notify } from "./controls.js";
import { course, store } from "./course.js";
import { pushStep } from "./history_steps.js";
import { withStagesDigest } from "./released_checks.js";
import { earlierVersions, workCards } from "./work_cards.js";

async function showPersistence() {
  const isPersistent = await (store.persistence ?? navigator.storage?.persisted?.().catch(() => false));
  element("persistence").className = store.unsaved.size ? "failing" : "quiet";
  setText(element("persistence"), store.unsaved.size
    ? "This browser has refused to store some of this work. Download it before you close the page."
    : isPersistent ? "This browser has agreed to keep your work until you clear the site's data."
      : "This browser may delete your work if it runs out of space or you stay away for a week, so keep a download.");
}

export function drawWork() {
  element("saved-work").replaceChildren(...Object.entries(workCards())
    .flatMap(([title, cards]) => cards.length ? [make("h2", "", title), ...cards] : []));
  element("versions-delete").hidden = !earlierVersions().length;
  element("backup-download").toggleAttribute("disabled", !store.entries().length);
  setText(element("backup-result"), "");
  showPersistence();
}

/** @param {File} file */
export async function restoreWork(file) {
  try {
    const backup = readBackup(new Uint8Array(await file.slice(0, MOST_BACKUP_BYTES + 1).arrayBuffer()));
    const question = `This file comes from another course, “${backup.title.slice(0, 100)}”. Add its work to this one?`;
    if (backup.course !== course.identity.id && !confirm(question)) return;
    const result = restoreEntries(store, backup.entries.map(currentForm).map(withStagesDigest));
    if (location.hash !== "#shelf=work") pushStep({}, "#shelf=work");
    dispatchEvent(new Event("popstate"));
    setText(element("backup-result"), result);
  } catch (error) {
    notify(`${file.name} cannot be restored: ${messageOf(error)}. Your work is unchanged.`, true);
  }
}

element("backup-download").onclick = () => download(`${course.identity.id}-work.json`,
  backupText({ course: course.identity.id, title: course.title, entries: store.entries() }));
element("versions-delete").onclick = () => {
  if (!confirm("Delete all earlier versions, with the best designs among them? This cannot be undone.")) return;
  for (const { name } of earlierVersions()) store.remove("version", name);
  drawWork();
};
addEventListener("shelved", drawWork);
element("backup-restore").onclick = () => element("backup-file").click();
element("backup-file").onchange = async () => {
  const file = inputOf("backup-file").files?.[0];
  if (file) await restoreWork(file);
  inputOf("backup-file").value = "";
};
