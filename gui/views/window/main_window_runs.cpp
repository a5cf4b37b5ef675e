// The runs that the window has: how a branch begins, is entered, left and compared with another.
#include <QFileInfo>
#include <QMenu>
#include <QMenuBar>

#include <QProgressBar>
#include <QStackedWidget>

#include "models/qt_text.h"
#include "presenters/branches.h"
#include "presenters/lesson_export.h"
#include "run/run_file/closing.h"
#include "scenario/loader.h"
#include "scenario/reference/shelves.h"
#include "views/build/edit_column.h"
#include "views/build/stage_builder.h"
#include "views/common/failure_note.h"
#include "views/common/later.h"
#include "views/common/look.h"
#include "views/common/top_bar.h"
#include "views/compare/compare_room.h"

#include "views/editor/editor_desk.h"
#include "views/parts/screen_view.h"
#include "views/stage/stage.h"
#include "views/window/analysis_desk.h"
#include "views/window/first_harm.h"
#include "views/window/main_window.h"
#include "views/window/run_list_button.h"
#include "views/window/run_room.h"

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
      if (workspace_.wants(branches, branch)) enter(branches, branch);
    });
  });
  connectAfterDialogs(&branches, &Branches::warned,
                      [this](const QString& text) { banner_->tell(text, {}, tr("⚠ Warning")); });
  connectAfterDialogs(&branches, &Branches::failed, [this, &branches](int branch, const QString& why) {
    if (!branches.path(branch).isEmpty()) {
      if (room_ != nullptr && &room_->branches() == &branches &&
          (room_->branch() == branch || branches.isAside(branch)))
        room_->showFailure(why);
      return;
    }
    if (!branches.isAnyStarting() && room_ != nullptr) workspace_.setWantedMoment({});
    const RunOrder order = branches.order(branch);
    const bool isNew = &branches == workspace_.coming();
    if (isNew) workspace_.abandonComing();
    // A text with errors is opened where they stand under their lines.
    if (!isNew || sketch_ != nullptr || !(hasMistakes(order) || desk_->opensWithNext()) || !openToMend(order))
      return showFailure(why, order);
    if (desk_->order()) showBanner(why);
    emit failed(why);
  });
}

void MainWindow::showStarting() { starting_->setVisible(workspace_.isStarting() || comingLesson_ != nullptr); }

void MainWindow::enter(Branches& branches, int branch) {
  auto room = RunRoom::open(branches, branch);
  if (!room) return showFailure(room.error());
  const bool isFromBatch = showsBatch();
  banner_->hide();
  failure_.clear();
  const std::optional<RunRoom::Sight> sight = room_ != nullptr ? std::optional(room_->sight()) : std::nullopt;
  const bool wasCovered = room_ != nullptr && room_->session().isCovered();
  const bool isFirst = &branches == workspace_.coming();
  // The editor and the Analyse panel outlive the room, and keep the keyboard.
  const bool keepsFocus =
      builder_->column().isAncestorOf(focusWidget()) || analysis_->panel().isAncestorOf(focusWidget());
  const QPointer<QWidget> typedIn = keepsFocus ? focusWidget() : nullptr;
  {
    // There is no moment without the document, which would close its form and its drawers.
    const QSignalBlocker steady(rooms_);
    leaveRoom();
    leaveSketch();
    room_ = room->release();
    rooms_->addWidget(room_);
    rooms_->setCurrentWidget(room_);
  }
  workspace_.show(branches, branch);
  // A file of one's own, not a name of the library.
  if (const QString scenario = branches.order(branch).scenario; QFileInfo::exists(scenario)) remember(scenario);
  fillRoomMenus();
  room_->setPresenting(isPresenting_);
  if (sight) room_->restore(*sight);
  const bool hasMoment = workspace_.wantedMoment().has_value();
  // The user's own file and the run of a batch are opened for their result. A demo begins with its story.
  const bool showsResult =
      (isFromBatch && branches.isOfBatch(branch)) ||
      (isFirst && !isPresenting_ && room_->child() != nullptr && isOwnFile(room_->order().scenario));
  const bool isToBeWatched = !showsResult && !workspace_.hasRunsOfBatch() && room_->child() != nullptr;
  if (showsResult && !hasMoment) goToFirstHarm(*room_);
  if (isToBeWatched && isFirst && !hasMoment) room_->introduce();
  room_->readClaims(runsVariants_ ? program_ : QString());
  // What was recorded before lies open. A branch inherits the cover.
  if (isToBeWatched && (isFirst || !hasMoment || wasCovered)) room_->session().setCovered(true);
  tellRoom();
  seekWhenThere();
  setWindowTitle(tr("%1[*] · Orrery").arg(room_->title()));
  desk_->attach(*room_);
  builder_->workOn(*room_);
  fitToLesson();
  followPage();
  analysis_->enter(*room_);
  typedIn != nullptr && typedIn->isVisible() ? typedIn->setFocus() : room_->stage().setFocus();
  emit roomOpened();
}

void MainWindow::showBanner(const QString& why, const QString& heading) {
  const bool canBeMended =
      failed_ && sketch_ == nullptr && read_scenario_text(failed_->scenario.toStdString()).has_value();
  banner_->tell(why, canBeMended ? tr("Open in the editor") : QString(), heading);
}

void MainWindow::fillRoomMenus() {
  room_->fillMenus(*play_, *whatIf_, *view_);
  for (const QMenu* menu : {play_, whatIf_}) menu->menuAction()->setEnabled(true);
}

void MainWindow::offerNext() {
  if (const reference::Entry* next = reference::scenario_after(room_->session().file().head().scenario))
    room_->setNext({qt(next->name), 1, {}, {}}, qt(next->summary));
}

void MainWindow::tellRoom() {
  room_->topBar().setMenus(menuBar()->actions());
  room_->topBar().setWayBack(wayBack().tip);
  connectLater(&room_->topBar(), &TopBar::backWanted, [this] { goBack(); });
  room_->runList().addCommand(desk_->tools().save);
  room_->runList().addCommand(versions_);
  connectLater(room_, &RunRoom::entryWanted, [this](const screens::RunList::Entry& entry) {
    runDocument(orderOf(entry.source), qt(entry.name), std::nullopt, entry.document);
  });
  connect(room_, &RunRoom::editorWanted, this, [this] { desk_->isOpen() ? desk_->close() : desk_->open(); });
  // Later: a moment is being shown.
  connectLater(room_, &RunRoom::ended, [this] { offerNext(); });
  connectLater(room_, &RunRoom::nextWanted, [this](const RunOrder& order) {
    if (order.variant.isEmpty()) return runScenario(order);
    runAgain(order);
    workspace_.setWantedMoment({});
  });
  connect(room_, &RunRoom::runWanted, this, [this](const RunOrder& order) { runAgain(order); });
  connect(room_, &RunRoom::variationWanted, this, [this] { vary({}); });
  connect(room_, &RunRoom::breakWanted, this,
          [this](const RunOrder& order, const QString& name, Instant at) { desk_->change(order, name, at); });
  connect(room_, &RunRoom::comparisonWanted, this, &MainWindow::compare);
  // Later: the room that asks is left.
  connectLater(room_, &RunRoom::branchChosen, [this](int branch) {
    if (branch == room_->branch() || room_->branches().path(branch).isEmpty()) return;
    workspace_.setWantedMoment(room_->session().time());
    enter(room_->branches(), branch);
  });
}

void MainWindow::goBack() {
  using enum Workspace::WayBack::Place;
  const Workspace::WayBack way = wayBack();
  switch (way.place) {
    case batch: return showBatch();
    case original: return returnFromCopy(way.original);
    case lesson: return showLesson();
    case startScreen: return showGallery();
  }
}

void MainWindow::returnFromCopy(int origin) {
  const std::optional<AnalysisDesk::Departure> departure = analysis_->departure();
  workspace_.setWantedMoment(departure ? departure->time : room_->session().time());
  enter(room_->branches(), origin);
  if (departure) room_->showAnalysis(departure->tab);
}

// A run that is still written may not be there yet.
void MainWindow::seekWhenThere() {
  if (!workspace_.wantedMoment()) return;
  const auto seek = [this, room = room_] {
    const std::optional<Instant> wanted = workspace_.wantedMoment();
    if (!wanted || room != room_) return;
    if (room->session().isRecording() && room->session().reached() < *wanted) return;
    room->session().seek(*wanted);
    workspace_.setWantedMoment({});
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
  auto comparison = Comparison::open(room_->branches().path(a), room_->branches().path(b));
  if (!comparison) return showFailure(comparison.error());
  const Instant time = room_->session().time();
  room_->playback().pause();
  leaveComparison();
  compareRoom_ = new CompareRoom(*std::move(comparison), qt(room_->branches().runs().name_of(a)),
                                 qt(room_->branches().runs().name_of(b)), this);
  connectLater(compareRoom_, &CompareRoom::left, [this] { isPairOfBatch_ ? showBatch() : leaveComparison(); });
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
  compare(room_->branch(), room_->branches().take(path, orderOf(file->head()), QFileInfo(path).fileName()));
}

void MainWindow::leaveComparison() {
  if (compareRoom_ == nullptr) return;
  rooms_->removeWidget(compareRoom_);
  delete compareRoom_;
  compareRoom_ = nullptr;
  if (room_ != nullptr) showRoom();
}

void MainWindow::showRoom() {
  resetRoomMenus();
  fillRoomMenus();
  rooms_->setCurrentWidget(room_);
  room_->stage().setFocus();
  setWindowTitle(tr("%1[*] · Orrery").arg(room_->title()));
}

void MainWindow::cancelRuns() {
  comingLesson_.reset();
  fitToLesson();
  if (rooms_->count() == 0 && workspace_.coming() == nullptr) showGallery();
  workspace_.supersede();
  if (Branches* runs = workspace_.runs(); runs != nullptr && runs->count() > 0) runs->cancel(runs->shown());
}

}  // namespace orrery::gui
