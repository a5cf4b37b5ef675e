// The window's earlier versions: where they are listed, and how one is restored.
#include "models/qt_text.h"
#include "presenters/branches.h"
#include "scenario/loader.h"
#include "scenario/migration/migration.h"
#include "screens/words.h"
#include "views/challenge/challenge_room.h"
#include "views/editor/editor_desk.h"
#include "views/window/main_window.h"
#include "views/window/versions_dialog.h"

namespace orrery::gui {

void MainWindow::showVersions() {
  std::vector<Version> versions = storedVersions();
  if (challenge_ != nullptr)
    std::erase_if(versions,
                  [key = workKey(challenge_->session().task())](const Version& one) { return one.challenge != key; });
  (new VersionsDialog(*this, std::move(versions), [this](const Version& one) { restore(one); }))->open();
}

void MainWindow::restore(const Version& version) {
  if (version.challenge.isEmpty()) return restoreScenario(version.draft);
  const auto isOpen = [&] {
    return challenge_ != nullptr && workKey(challenge_->session().task()) == version.challenge;
  };
  if (!isOpen()) openChallenge(version.draft.subject);
  if (isOpen()) challenge_->session().replace(version.draft.text, qt(screens::word("beforeVersion")));
}

void MainWindow::restoreScenario(KeptDraft draft) {
  if (desk_->restore(draft)) return;
  const std::string subject = draft.subject.toStdString();
  const auto file = read_scenario_text(subject);
  draft.isCopy = draft.isCopy || !file;
  if (draft.isCopy) return openDraft(draft);
  // The version becomes an edit of what the file holds now.
  draft.source = qt(migration::editable_text(file->text));
  const LoadOptions options{draft.variant.toStdString(), {}};
  const auto original = load_scenario_text(*file, options),
             changed = load_scenario_text(scenario_text_as(draft.text.toStdString(), subject), options);
  if (!original || !changed) return openDraft(draft);
  // The original runs first, so that the two can be compared, and Undo leads to it.
  runScenario({draft.subject, changed->seed, draft.variant, {}});
  if (const Branches* runs = workspace_.coming())
    connect(this, &MainWindow::roomOpened, runs, [this, draft] { desk_->restore(draft); }, Qt::SingleShotConnection);
}

}  // namespace orrery::gui
