// The window's document: where its editor stands, its runs, and its page while it cannot run.
#include <QMenuBar>
#include <QProgressBar>
#include <QStackedWidget>

#include "presenters/branches.h"
#include "presenters/program_choices.h"
#include "scenario/migration/migration.h"
#include "views/build/edit_column.h"
#include "views/build/sketch_page.h"
#include "views/build/stage_builder.h"
#include "views/challenge/challenge_room.h"
#include "views/common/failure_note.h"
#include "views/common/later.h"
#include "views/common/top_bar.h"
#include "views/editor/changed_file_bar.h"
#include "views/editor/editor_desk.h"
#include "views/editor/scenario_editor.h"
#include "views/panels/story_panel.h"
#include "views/window/analysis_desk.h"
#include "views/window/gallery.h"
#include "views/window/main_window.h"
#include "views/window/run_room.h"

namespace orrery::gui {

void MainWindow::makeDesk(QWidget& centre) {
  desk_ = new EditorDesk(*this, program_);
  builder_ = new StageBuilder(*this, centre, *desk_);
  analysis_ = new AnalysisDesk(*this, program_);
  connect(analysis_, &AnalysisDesk::copyWanted, this,
          [this](const RunOrder& order, const QString& name, std::optional<Instant> playsFrom) {
            runDocument(order, name, playsFrom, Branches::newDocument());
            workspace_.setWantedMoment(playsFrom.value_or(Instant::start()));
          });
  centre.layout()->addWidget(makeChangedFileBar(*desk_, &centre));
  static_cast<QBoxLayout*>(centre.layout())->addWidget(rooms_, 1);

  connect(rooms_, &QStackedWidget::currentChanged, this, &MainWindow::followPage);
  connect(desk_, &EditorDesk::choiceWanted, this, [this] {
    if (gallery_ != nullptr && rooms_->currentWidget() == gallery_) gallery_->editCurrent();
  });
  connect(desk_, &EditorDesk::saved, this, [this](const QString& path) {
    remember(path);
    if (room_ != nullptr) room_->story().showSavedAs(QFileInfo(path).fileName());
  });
  connect(desk_, &EditorDesk::reloaded, this, [this](const QString& path) {
    const auto tell = [this, path] {
      room_->showDone(tr("Reloaded %1, which has changed on disk").arg(QFileInfo(path).fileName()));
    };
    connect(this, &MainWindow::roomOpened, desk_->editor(), tell, Qt::SingleShotConnection);
  });
  connect(desk_, &EditorDesk::runWanted, this,
          [this](const RunOrder& order, const QString& name, std::optional<Instant> at) {
            runDocument(order, name, at, desk_->document());
          });
  connect(desk_, &EditorDesk::incomplete, this, &MainWindow::showSketch);
  connect(desk_, &EditorDesk::newWanted, this, &MainWindow::openDraft);
  connect(desk_, &EditorDesk::recoveryWanted, this, &MainWindow::restore);
  connect(desk_, &EditorDesk::failed, this, [this](const QString& why) { showFailure(why); });
  connect(builder_, &StageBuilder::failed, this, [this](const QString& why) { showFailure(why); });
  connectLater(builder_, &StageBuilder::variationWanted, [this](const QString& path) { vary(path); });
  connect(this, &MainWindow::failed, desk_, [this] {
    if (desk_->opensWithNext()) desk_->close();
  });
}

void MainWindow::followPage() {
  const QWidget* page = rooms_->currentWidget();
  desk_->setInFront(page != nullptr && (page == room_ || page == sketch_));
  if (page != challenge_) leaveChallenge();
}

SketchPage* MainWindow::sketch() { return rooms_->currentWidget() == sketch_ ? sketch_ : nullptr; }

void MainWindow::openDraft(const KeptDraft& draft) {
  if (!desk_->mayLeave()) return;
  cancelRuns();
  leaveRoom();
  leaveSketch();
  workspace_.close();
  banner_->hide();
  workspace_.setWantedMoment({});
  ProgramChoices::instance().openAnother();
  desk_->begin(draft);
}

bool MainWindow::openToMend(const RunOrder& order) {
  const auto read = read_scenario_text(order.scenario.toStdString());
  if (!read) return false;
  const QString source = QString::fromStdString(migration::editable_text(read->text));
  openDraft({order.scenario, order.variant, source, order.draft.isEmpty() ? source : order.draft});
  if (sketch_ != nullptr) desk_->setTextShown(true);
  return sketch_ != nullptr;
}

void MainWindow::showSketch() {
  // The run of an earlier text must not replace the page.
  workspace_.supersede();
  if (room_ != nullptr) room_->playback().pause();
  if (sketch_ == nullptr) {
    sketch_ = new SketchPage(*desk_, this);
    sketch_->topBar().setMenus(menuBar()->actions());
    connectLater(&sketch_->topBar(), &TopBar::backWanted, [this] { showGallery(); });
    rooms_->addWidget(sketch_);
    builder_->workOn(*sketch_);
  }
  setWindowTitle(tr("%1[*] · Orrery").arg(QFileInfo(desk_->editor()->draft().fileName()).fileName()));
  rooms_->setCurrentWidget(sketch_);
  followPage();
  if (!builder_->column().isAncestorOf(focusWidget())) sketch_->setFocus();
}

void MainWindow::leaveSketch() {
  if (sketch_ == nullptr) return;
  SketchPage* page = std::exchange(sketch_, nullptr);
  rooms_->removeWidget(page);
  page->hide();
  page->deleteLater();
}

void MainWindow::runDocument(const RunOrder& order, const QString& name, std::optional<Instant> at,
                             std::optional<int> document) {
  if (room_ != nullptr) {
    workspace_.change(order, name.isEmpty() ? changeText(order) : name, room_->session().time(), at, document);
    return;
  }
  // In the middle there is traffic to see, and room for a fault on either side.
  const std::optional<Scenario>& scenario = desk_->editor()->draft().check().scenario;
  workspace_.setWantedMoment(Instant::at(scenario ? scenario->run_for / 2 : Duration()));
  workspace_.beginNext().run(order, document);
}

QString MainWindow::changeText(const RunOrder& order) const {
  return room_->withLabels(Branches::changeText(room_->order(), order, room_->textAsRun()));
}

}  // namespace orrery::gui
