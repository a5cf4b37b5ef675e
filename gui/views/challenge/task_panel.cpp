#include "views/challenge/task_panel.h"

#include <QBoxLayout>

#include "models/qt_text.h"
#include "views/build/editor_driver.h"
#include "views/common/actions.h"
#include "views/common/later.h"
#include "views/parts/screen_view.h"

namespace orrery::gui {

TaskPanel::TaskPanel(ChallengeSession& session, DesignViewer& viewer, EditorDriver& driver, QWidget* parent)
    : QWidget(parent),
      session_(session),
      viewer_(viewer),
      driver_(driver),
      view_(new ScreenView(tr("Task"), this)),
      next_(teaching::next_in_course(teaching::ItemType::challenge, session.task().name)) {
  (new QVBoxLayout(this))->addWidget(view_);
  layout()->setContentsMargins(0, 0, 0, 0);
  makeAction(*this, tr("Check"), tr("Run the stages"), {Qt::CTRL | Qt::Key_Return, Qt::CTRL | Qt::Key_Enter},
             [this] { check(); });
  driver_.listenTo(*view_);
  connectLater(view_, &ScreenView::acted, [this](const QString& id) {
    if (const auto wish = presenter().act(id.toStdString())) carryOut(*wish);
  });
  // The driver postpones the drawing, which may delete the widget that has caused it.
  connect(&driver_, &EditorDriver::changed, this, &TaskPanel::draw);
  connect(&session_, &ChallengeSession::changed, &driver_, &EditorDriver::refresh);
  connect(&viewer_, &DesignViewer::runStarted, &driver_, &EditorDriver::refresh);
  connect(&session_, &ChallengeSession::checked, this, [this] { view_->reveal(presenter().result_id()); });
}

screens::Task TaskPanel::presenter() const {
  screens::TaskWork work = session_.taskWork();
  work.watched = viewer_.watched();
  if (next_) {
    work.next = next_->title;
    work.next_type = teaching::type_name(next_->type);
  }
  return {session_.task(), session_.design(), std::move(work)};
}

void TaskPanel::draw() { view_->setView(presenter().view(driver_.editor().form())); }

void TaskPanel::check() {
  driver_.cancel();
  session_.check();
}

void TaskPanel::carryOut(const screens::Task::Wish& wish) {
  using enum screens::Task::Wish::Type;
  switch (wish.type) {
    case check: return this->check();
    case stop_check: return session_.stopCheck();
    case show_hint:
      driver_.cancel();
      session_.showHint();
      return view_->reveal(presenter().hint_id());
    case watch: return viewer_.watch(wish.stage);
    case restore_best: return session_.restoreBest();
    case save_best: return emit savingBestWanted();
    case go_on: return emit nextWanted(next_);
    case list_challenges: return emit nextWanted(std::nullopt);
  }
}

}  // namespace orrery::gui
