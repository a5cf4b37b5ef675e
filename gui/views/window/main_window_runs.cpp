// The runs that the window has: how a branch begins, is entered, compared with another and saved.
#include <QFileInfo>
#include <QMenu>
#include <QMenuBar>

#include <QProgressBar>
#include <QStackedWidget>


#include "editing/branch_scenario.h"
#include "models/qt_text.h"
#include "reference/shelves.h"
#include "models/qt_text.h"
#include "models/save_file.h"
#include "presenters/branches.h"
#include "presenters/lesson_export.h"
#include "run_file/closing.h"
#include "scenario/loader.h"
#include "views/build/stage_builder.h"
#include "views/common/failure_note.h"
#include "views/common/later.h"
#include "views/common/look.h"
#include "views/common/save_dialog.h"
#include "views/common/top_bar.h"
#include "views/compare/compare_room.h"

#include "views/stage/stage.h"
#include "views/editor/editor_desk.h"
#include "views/window/failure_finder.h"
#include "views/window/first_harm.h"
#include "views/window/main_window.h"
#include "views/window/run_room.h"
#include "views/window/weak_points_dialog.h"

namespace orrery::gui {

namespace {

bool hasMistakes(const RunOrder& order) {
  return order.draft.isEmpty() && !load_scenario(order.scenario.toStdString()) &&
         read_scenario_text(order.scenario.toStdString()).has_value();
}

}  // namespace

void MainWindow::watch(Branches& branches) {
  connect(&branches, &Branches::opened, &branches, [this, &branches](int branch) {
    afterGestures(branches, [this, &branches, branch] {
      if (branches.isAside(branch)) return starting_->setVisible(branches.isAnyStarting());
      // A tree whose first run failed is about to be deleted.
      if (&branches == coming_.get() || (&branches == branches_.get() && branch >= firstWanted_))
        enter(branches, branch);
    });
  });
  connectAfterDialogs(&branches, &Branches::warned,
                      [this](const QString& text) { banner_->tell(text, {}, tr("⚠ Warning")); });
  connectAfterDialogs(&branches, &Branches::failed, [this, &branches](int branch, const QString& why) {
    starting_->setVisible(branches.isAnyStarting());
    if (!branches.path(branch).isEmpty()) {
      if (room_ != nullptr && &room_->branches() == &branches &&
          (room_->branch() == branch || branches.isAside(branch)))
        room_->showFailure(why);
      return;
    }
    if (!branches.isAnyStarting() && room_ != nullptr) seekTo_.reset();
    const RunOrder order = branches.order(branch);
    const bool isNew = &branches == coming_.get();
    if (isNew) coming_.release()->deleteLater();
    // A text with errors is opened where they stand under their lines.
    if (!isNew || sketch_ != nullptr || !(hasMistakes(order) || desk_->opensWithNext()) || !openToMend(order))
      return showFailure(why, order);
    if (desk_->order()) showBanner(why);
    emit failed(why);
  });
}

void MainWindow::enter(Branches& branches, int branch) {
  starting_->setVisible(branches.isAnyStarting());
  auto room = RunRoom::open(branches, branch);
  if (!room) return showFailure(room.error());
  const bool isFromBatch = showsBatch();
  banner_->hide();
  failure_.clear();
  const std::optional<RunRoom::Sight> sight = room_ != nullptr ? std::optional(room_->sight()) : std::nullopt;
  const bool wasCovered = room_ != nullptr && room_->session().isCovered();
  const bool isFirst = &branches == coming_.get();
  // Whoever types in the text or on a card goes on doing so.
  const QPointer<QWidget> typedIn =
      desk_->drawer().isAncestorOf(focusWidget()) || builder_->card() != nullptr ? focusWidget() : nullptr;
  {
    // There is no moment without the document, which would close its card and its drawers.
    const QSignalBlocker steady(rooms_);
    leaveRoom();
    leaveSketch();
    room_ = room->release();
    rooms_->addWidget(room_);
    rooms_->setCurrentWidget(room_);
  }
  if (isFirst) {
    branches_ = std::move(coming_);
    firstWanted_ = 0;
  }
  branches.setShown(branch);
  // A file of one's own, not a name of the library.
  if (const QString scenario = branches.order(branch).scenario; QFileInfo::exists(scenario)) remember(scenario);
  fillRoomMenus();
  room_->setPresenting(isPresenting_);
  if (sight) room_->restore(*sight);
  // The user's own file and the run of a batch are opened for their result. A demo begins with its story.
  const bool showsResult =
      (isFromBatch && branches.isOfBatch(branch)) ||
      (isFirst && !isPresenting_ && room_->child() != nullptr && isOwnFile(room_->order().scenario));
  if (showsResult && !seekTo_) goToFirstHarm(*room_);
  if (isFirst && !showsResult && !seekTo_ && &branches != batchTree_ && room_->child() != nullptr) room_->introduce();
  room_->readClaims(runsVariants_ ? program_ : QString());
  // What was recorded before lies open. A branch inherits the cover.
  if ((isFirst || !seekTo_ || wasCovered) && !showsResult && &branches != batchTree_ && room_->child() != nullptr)
    room_->session().setCovered(true);
  tellRoom();
  seekWhenThere();
  setWindowTitle(tr("%1[*] · Orrery").arg(room_->title()));
  desk_->attach(*room_);
  builder_->workOn(*room_);
  fitToLesson();
  followPage();
  typedIn != nullptr && typedIn->isVisible() ? typedIn->setFocus() : room_->stage().setFocus();
  if (isFromBatch && branches.isOfBatch(branch))
    room_->showDone(tr("%1. This is a copy; Escape returns to the batch results.").arg(branches.name(branch)));
  emit roomOpened();
}

void MainWindow::showBanner(const QString& why, const QString& heading) {
  const bool canBeMended =
      failed_ && sketch_ == nullptr && read_scenario_text(failed_->scenario.toStdString()).has_value();
  banner_->tell(why, canBeMended ? tr("Open in the editor") : QString(), heading);
}

void MainWindow::fillRoomMenus() {
  room_->fillMenus(*play_, *whatIf_, *view_);
  whatIf_->addActions({weakPoints_->action(), finder_->action()});
  for (const QMenu* menu : {play_, whatIf_}) menu->menuAction()->setEnabled(true);
}

void MainWindow::offerNext() {
  if (const reference::Entry* next = reference::scenario_after(room_->session().file().head().scenario))
    room_->setNext({qt(next->name), 1, {}, {}}, qt(next->summary));
}

void MainWindow::tellRoom() {
  room_->topBar().setMenus(menuBar()->actions());
  room_->addTool(weakPoints_->action());
  room_->addTool(finder_->action());
  connectLater(&room_->topBar(), &TopBar::backWanted, [this] { showGallery(); });
  connect(room_, &RunRoom::editorWanted, this, [this] { desk_->isOpen() ? desk_->close() : desk_->open(); });
  // Later: a moment is being shown.
  connectLater(room_, &RunRoom::ended, [this] { offerNext(); });
  connectLater(room_, &RunRoom::nextWanted, [this](const RunOrder& order) {
    if (order.variant.isEmpty()) return runScenario(order);
    runAgain(order);
    seekTo_.reset();
  });
  connect(room_, &RunRoom::runWanted, this, [this](const RunOrder& order) { runAgain(order); });
  connect(room_, &RunRoom::variationWanted, this, [this] { vary({}); });
  connect(room_, &RunRoom::breakWanted, this,
          [this](const RunOrder& order, const QString& name, Instant at) { desk_->change(order, name, at); });
  connect(room_, &RunRoom::comparisonWanted, this, &MainWindow::compare);
  connect(room_, &RunRoom::saveWanted, this, &MainWindow::saveBranch);
  // Later: the room that asks is left.
  connectLater(room_, &RunRoom::branchChosen, [this](int branch) {
    if (branch == room_->branch() || branches_->path(branch).isEmpty()) return;
    seekTo_ = room_->session().time();
    enter(*branches_, branch);
  });
}

// A run that is still written may not be there yet.
void MainWindow::seekWhenThere() {
  if (!seekTo_) return;
  const auto seek = [this, room = room_] {
    if (!seekTo_ || room != room_) return;
    if (room->session().isRecording() && room->session().reached() < *seekTo_) return;
    room->session().seek(*seekTo_);
    seekTo_.reset();
    if (room->branches().takeAction(room->branch())) room->playback().play();
  };
  connect(&room_->session(), &RunSession::grew, room_, seek);
  // The run has gone on while the room was built, so its first picture can often be the right one.
  if (room_->session().isRecording()) room_->session().lookAgain();
  seek();
}

void MainWindow::tellIfBeyond(Instant asked) {
  const auto tell = [room = room_, asked] {
    if (const QString why = room->session().findBeyond(asked); !why.isEmpty()) room->showFailure(why);
  };
  if (room_->session().isRecording()) connect(&room_->session(), &RunSession::grew, room_, tell);
  tell();
}

void MainWindow::compare(int a, int b) {
  auto comparison = Comparison::open(branches_->path(a), branches_->path(b));
  if (!comparison) return showFailure(comparison.error());
  const Instant time = room_->session().time();
  room_->playback().pause();
  leaveComparison();
  // The settings that differ; the variant, where that is what sets a run apart; otherwise what was done.
  const auto& sides = (*comparison)->sides();
  const bool areVariants = sides[0].session->file().head().variant != sides[1].session->file().head().variant;
  const Branches::Series series = branches_->seriesOf(b);
  const auto nameOf = [&](int branch, const run_file::RunFile& file) {
    QStringList values;
    for (const DifferenceWords& one : series.changes)
      values << qt(one.part + ": " + one.setting + " " + (branch == a ? one.before : one.after));
    // One step with many settings, such as a remedy, is better known by its name.
    const bool isLargeStep = values.size() > 2 && branches_->parentOf(b) == a;
    if (a == series.start && !values.isEmpty() && !isLargeStep) return values.join(QLatin1String(", "));
    const RunOrder& order = branches_->order(branch);
    const auto parent = branches_->parentOf(branch);
    const bool beginsVariant = parent ? branches_->order(*parent).variant != order.variant : order.results.isEmpty();
    if (const auto scenario = run_file::scenario_of(file); scenario && (areVariants || beginsVariant))
      for (const Variant& variant : scenario->variants)
        if (variant.id == file.head().variant) return qt(variant.title.empty() ? variant.id : variant.title);
    return branches_->name(branch);
  };
  QStringList names{nameOf(a, sides[0].session->file()), nameOf(b, sides[1].session->file())};
  if (names[0] == names[1]) names = {branches_->name(a), branches_->name(b)};
  compareRoom_ = new CompareRoom(*std::move(comparison), names[0], names[1], this);
  connectLater(compareRoom_, &CompareRoom::left, [this] { leaveComparison(); });
  compareRoom_->topBar().setMenus(menuBar()->actions());
  rooms_->addWidget(compareRoom_);
  rooms_->setCurrentWidget(compareRoom_);
  resetRoomMenus();
  compareRoom_->fillMenu(*play_);
  play_->menuAction()->setEnabled(true);
  compareRoom_->comparison().sides()[0].session->seek(time);
  compareRoom_->stage(0).setFocus();
  isPairOfBatch_ = false;
  emit compareOpened();
}

// A run that did not come of the one shown stands beside it as a trunk of its own.
void MainWindow::compareWith(const QString& path) {
  const auto file = run_file::RunFile::open(path.toStdString());
  if (!file) return showFailure(QString::fromStdString(file.error()));
  compare(room_->branch(), branches_->take(path, orderOf(file->head()), QFileInfo(path).fileName()));
}

void MainWindow::leaveComparison() {
  if (compareRoom_ == nullptr) return;
  const Instant time = compareRoom_->comparison().sides()[0].session->time();
  rooms_->removeWidget(compareRoom_);
  delete compareRoom_;
  compareRoom_ = nullptr;
  if (room_ == nullptr) return;
  showRoom();
  room_->session().seek(time);
}

void MainWindow::showRoom() {
  resetRoomMenus();
  fillRoomMenus();
  rooms_->setCurrentWidget(room_);
  room_->stage().setFocus();
  setWindowTitle(tr("%1[*] · Orrery").arg(room_->title()));
}

void MainWindow::saveBranch(int branch) {
  const auto run = run_file::RunFile::open(branches_->path(branch).toStdString());
  if (!run) return showFailure(QString::fromStdString(run.error()));
  const auto text = scenarioOfBranch(run->head());
  if (!text) return showFailure(QString::fromStdString(text.error()));
  const QString name = QFileInfo(QString::fromStdString(run->head().scenario)).completeBaseName();
  const QString path = askSavePath(*this, tr("Save the branch \"%1\" as a scenario").arg(branches_->name(branch)),
                                   name + tr("-branch.yaml"), tr("Scenarios (*.yaml)"));
  if (path.isEmpty()) return;
  if (const QString error = saveFile(path, QByteArray::fromStdString(*text)); !error.isEmpty()) return showFailure(error);
  remember(path);
  room_->showDone(tr("Saved as %1").arg(path));
}

void MainWindow::cancelRuns() {
  comingLesson_.reset();
  fitToLesson();
  if (rooms_->count() == 0 && coming_ == nullptr) showGallery();
  coming_.reset();
  starting_->hide();
  if (branches_ == nullptr) return;
  for (int branch = 0; branch < branches_->count(); ++branch)
    if (branches_->progress(branch) == Branches::Progress::starting || branch == branches_->shown())
      branches_->cancel(branch);
}

}  // namespace orrery::gui
