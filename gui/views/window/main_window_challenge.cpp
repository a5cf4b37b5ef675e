// The window's challenge. Its work is always stored, so its page exists only while it is in front.
#include <QFileInfo>
#include <QMenuBar>
#include <QStackedWidget>

#include "models/qt_text.h"
#include "presenters/branches.h"
#include "teaching/exercise/catalog.h"
#include "views/challenge/challenge_room.h"
#include "views/common/failure_note.h"
#include "views/common/later.h"
#include "views/common/top_bar.h"
#include "views/editor/editor_desk.h"
#include "views/window/gallery.h"
#include "views/window/main_window.h"

namespace orrery::gui {

void MainWindow::openChallenge(const QString& subject) {
  auto task = challenge::read_challenge(exercise::exercise_file(subject.toStdString()).string());
  if (!task) return showFailure(qt(task.error()).trimmed());
  if (!desk_->mayLeave()) return;
  workspace_.dropComing();
  leaveRoom();
  leaveSketch();
  workspace_.close();
  closeLesson();
  leaveChallenge();
  banner_->hide();
  failure_.clear();
  if (QFileInfo(subject).isFile()) remember(subject);
  setWindowTitle(tr("%1 · Orrery").arg(qt(task->title)));
  auto* page = new ChallengeRoom(program_, *std::move(task), this);
  rooms_->addWidget(page);
  rooms_->setCurrentWidget(page);
  challenge_ = page;
  page->topBar().setMenus(menuBar()->actions());
  page->setFocus();
  // Back leads to the shelf from which the user came.
  connectLater(&page->topBar(), &TopBar::backWanted, [this] {
    const bool cameFromShelf = gallery_ != nullptr;
    showGallery();
    if (!cameFromShelf) gallery_->showShelf(qt(screens::kChallengeShelf));
  });
  connectLater(page, &ChallengeRoom::nextWanted,
               [this](const std::optional<teaching::ListedItem>& next) { openCourseItem(next); });
  connect(page, &ChallengeRoom::versionsWanted, this, &MainWindow::showVersions);
  connect(desk_, &EditorDesk::choiceWanted, page, &ChallengeRoom::toggleText);
  connect(page, &ChallengeRoom::sceneShown, this, [this](const QList<QAction*>& playActions) {
    play_->addActions(playActions);
    play_->menuAction()->setEnabled(true);
  });
}

void MainWindow::openCourseItem(const std::optional<teaching::ListedItem>& item) {
  if (item && item->type != teaching::ItemType::exercise) return open(qt(item->name));
  showGallery();
  // An exercise's name is also that of the shelf with its task.
  if (gallery_ != nullptr) gallery_->showShelf(qt(item ? item->name : screens::kChallengeShelf));
}

void MainWindow::leaveChallenge() {
  if (challenge_ == nullptr) return;
  challenge_->session().leave();
  disconnect(challenge_, nullptr, this, nullptr);
  std::exchange(challenge_, nullptr)->deleteLater();
}

}  // namespace orrery::gui
