// The window's batch: its page, and the runs that are chosen there.
#include <algorithm>
#include <array>

#include <QMenuBar>
#include <QProgressBar>
#include <QStackedWidget>

#include "models/qt_text.h"
#include "presenters/branches.h"
#include "presenters/program_choices.h"
#include "scenario/editing/overrides.h"
#include "scenario/migration/migration.h"
#include "study/experiment/planning/measures.h"
#include "study/experiment/tuning/tuning_text.h"
#include "views/build/stage_builder.h"
#include "views/challenge/challenge_room.h"
#include "views/common/failure_note.h"
#include "views/common/later.h"
#include "views/compare/batch_room.h"
#include "views/compare/compare_room.h"
#include "views/editor/editor_desk.h"
#include "views/editor/scenario_editor.h"
#include "views/window/main_window.h"
#include "views/window/run_room.h"

namespace orrery::gui {

bool MainWindow::showsBatch() const { return batchRoom_ != nullptr && rooms_->currentWidget() == batchRoom_; }

bool MainWindow::mayDiscardBatch() {
  if (batchRoom_ == nullptr || !batchRoom_->batch().isUnsaved()) return true;
  showBatch();
  return batchRoom_->mayDiscard();
}

void MainWindow::takeBatch(std::unique_ptr<BatchRoom> room) {
  delete batchRoom_;
  batchRoom_ = room.release();
  rooms_->addWidget(batchRoom_);
  connect(batchRoom_, &BatchRoom::runWanted, this, &MainWindow::watchRun);
  connect(batchRoom_, &BatchRoom::pairWanted, this, &MainWindow::runPair);
  connect(batchRoom_, &BatchRoom::applyWanted, this, &MainWindow::applyLevel);
  batchRoom_->topBar().setMenus(menuBar()->actions());
  connect(&batchRoom_->topBar(), &TopBar::backWanted, this, &MainWindow::returnToDocument);
  connect(&batchRoom_->batch(), &SeedBatch::ended, this, [this] {
    if (showsBatch()) setWindowTitle(tr("%1[*] · Orrery").arg(batchRoom_->title()));
  });
  for (QAction* action : ofBatch_) action->setEnabled(true);
  banner_->hide();
  failure_.clear();
  showBatch();
}

void MainWindow::vary(const QString& path) {
  if (!desk_->isActive()) return;
  const std::optional<RunOrder> edited = desk_->order();
  const std::optional<Scenario>& scenario = desk_->editor()->draft().check().scenario;
  if (!edited || !scenario) return showFailure(tr("The scenario has errors, so it cannot be varied yet."));
  // A scenario that was not edited keeps its name and its overrides.
  const bool isShown = room_ != nullptr && room_->order().draft.isEmpty() && !desk_->editor()->isModified();
  const RunOrder order = isShown ? room_->order() : *edited;
  const int document = desk_->document();
  if (batchRoom_ == nullptr || !batchRoom_->varies(order)) {
    auto room = std::make_unique<BatchRoom>(program_, this);
    const scene::Claim* claim = room_ != nullptr ? room_->claims().at(0) : nullptr;
    const bool isOfHarm = claim != nullptr && !claim->legacy.metric.empty();
    const scene::Precedent precedent = isOfHarm ? claim->legacy : scene::Precedent();
    room->offerVariation(order, *scenario, desk_->system().root(),
                         isOfHarm ? experiment::figure_request(claim->figure) : "");
    if (!mayDiscardBatch()) return;
    takeBatch(std::move(room));
    workspace_.varyShown(precedent);
  }
  batchDocument_ = document;
  showBatch();
  if (!path.isEmpty()) batchRoom_->chooseSetting(path);
}

void MainWindow::openBatch(const QString& subject, bool isExperiment) {
  auto room = std::make_unique<BatchRoom>(program_, this);
  if (const QString error = isExperiment ? QString() : room->openResults(subject); !error.isEmpty())
    return showFailure(error);
  if (!mayDiscardBatch()) return;
  ProgramChoices::instance().openAnother();
  if (isExperiment) room->runExperiment(subject);
  takeBatch(std::move(room));
  workspace_.varyOther();
  batchDocument_ = 0;
}

void MainWindow::showBatch() {
  leaveComparison();
  if (room_ != nullptr) room_->playback().pause();
  resetRoomMenus();
  rooms_->setCurrentWidget(batchRoom_);
  batchRoom_->takeFocus();
  setWindowTitle(tr("%1[*] · Orrery").arg(batchRoom_->title()));
}

void MainWindow::leaveBatch() {
  // A run that is still starting, or has failed, may have closed the sketch's document.
  if (desk_->document() == 0) leaveSketch();
  if (sketch_ != nullptr) return showSketch();
  if (room_ != nullptr) return showRoom();
  if (lesson_ != nullptr) return showLesson();
  showGallery();
}

void MainWindow::returnToDocument() {
  const auto own = room_ != nullptr && sketch_ == nullptr ? workspace_.runs()->lastOwn() : std::nullopt;
  if (!own || *own == room_->branch()) return leaveBatch();
  workspace_.setWantedMoment(room_->session().time());
  enter(*workspace_.runs(), *own);
}

void MainWindow::applyLevel(std::size_t level) {
  const experiment::Experiment& experiment = batchRoom_->batch().results().experiment;
  const experiment::Level chosen = experiment.levels.at(level);
  const std::optional<LoadOptions> settings = variedSettings(experiment, level);
  if (batchDocument_ != 0 && desk_->document() != 0) returnToDocument();
  if (!settings || !desk_->isActive() || desk_->document() != batchDocument_) return openWithOverrides(chosen.scenario);
  const ScenarioDraft& draft = desk_->editor()->draft();
  const std::string before = draft.text().toStdString();
  const EditedText text = editing::with_overrides(scenario_text_as(before, draft.subject().toStdString()), *settings);
  if (!text) return showFailure(qt(text.error()));
  const QString variant = qt(settings->variant);
  if (*text == before) {
    if (room_ == nullptr) return;
    RunOrder order = room_->order();
    if (std::exchange(order.variant, variant) != variant) return runAgain(order);
    return room_->showDone(tr("The scenario already has these settings."));
  }
  const auto tell = [this, name = qt(chosen.name)] { room_->showDone(tr("Applied %1. Ctrl+Z undoes it.").arg(name)); };
  connect(this, &MainWindow::roomOpened, desk_->editor(), tell, Qt::SingleShotConnection);
  desk_->edit(*text, tr("tuned settings"), variant == draft.variant() ? std::nullopt : std::optional(variant));
}

// If the scenario's file has changed since the batch, the stored text opens as a copy.
void MainWindow::openWithOverrides(const Scenario& stored) {
  const EditedText text =
      editing::with_overrides(scenario_text_as(stored.source, stored.name), {stored.variant, stored.overrides});
  if (!text) return showFailure(qt(text.error()));
  const auto file = read_scenario_text(stored.name);
  openDraft({qt(stored.name), qt(experiment::variant_to_run(stored)), qt(stored.source), qt(*text),
             !file || migration::editable_text(file->text) != stored.source});
}

// Nothing here discards results: it only changes the page.
void MainWindow::escape() {
  const bool showsRoom = room_ != nullptr && rooms_->currentWidget() == room_;
  if (showsRoom && room_->endMode()) return;
  if ((challenge_ != nullptr ? challenge_->driver() : builder_->driver()).cancel()) return;
  if (lesson_ != nullptr && !showsLesson() && !showsBatch() && compareRoom_ == nullptr) return showLesson();
  if (isPresenting_) return setPresenting(false);
  // Escape never drops the runs.
  if (showsRoom && wayBack().place != Workspace::WayBack::Place::startScreen) return goBack();
  if (showsBatch()) {
    if (room_ != nullptr || sketch_ != nullptr) leaveBatch();
    return;
  }
  if (workspace_.hasRunsOfBatch() && (compareRoom_ == nullptr || isPairOfBatch_)) return showBatch();
  leaveComparison();
}

int MainWindow::runOfBatch(const RunOrder& order) {
  return workspace_.runOfBatch(order, room_ != nullptr ? std::optional(changeText(order)) : std::nullopt);
}

void MainWindow::watchRun(const RunOrder& order) {
  if (workspace_.batchRuns() == nullptr && !desk_->mayLeave()) return;
  const int branch = runOfBatch(order);
  if (Branches* runs = workspace_.batchRuns(); runs != nullptr && !runs->path(branch).isEmpty()) enter(*runs, branch);
}

void MainWindow::runPair(const RunOrder& a, const RunOrder& b) {
  if (workspace_.batchRuns() == nullptr && !desk_->mayLeave()) return;
  const std::array<int, 2> pair{runOfBatch(a), runOfBatch(b)};
  Branches* const tree = workspace_.batchRuns();
  if (tree == nullptr) return;
  const auto haveEnded = [tree, pair] {
    return std::all_of(pair.begin(), pair.end(),
                       [&](int branch) { return tree->progress(branch) == Branches::Progress::ended; });
  };
  const auto show = [this, tree, pair] {
    // A return to the lesson keeps the branches, but not their room.
    if (room_ == nullptr) enter(*tree, pair[0]);
    if (tree != workspace_.runs() || room_ == nullptr) return;
    compare(pair[0], pair[1]);
    isPairOfBatch_ = true;
    if (compareRoom_ != nullptr) compareRoom_->goToParting();
  };
  if (haveEnded()) return show();
  auto* waiting = new QObject(tree);
  // Later: a branch that has just begun is entered first.
  const auto look = [tree, waiting, show, haveEnded, isOver = false]() mutable {
    if (isOver || !haveEnded()) return;
    isOver = true;
    waiting->deleteLater();
    afterDialogs(*tree, show);
  };
  connect(tree, &Branches::changed, waiting, look, Qt::QueuedConnection);
}

}  // namespace orrery::gui
