#include "views/panels/chapters.h"

#include <algorithm>

#include <QSettings>
#include <QTabBar>
#include <QTextBrowser>

#include "models/qt_text.h"
#include "views/common/local_commands.h"
#include "views/common/look.h"
#include "views/common/pill.h"
#include "views/panels/event_log.h"
#include "views/panels/why.h"
#include "views/stage/stage_legend.h"

namespace orrery::gui {

ChaptersView::ChaptersView(RunSession& session, QWidget* parent) : QListWidget(parent), session_(session) {
  setAccessibleName(tr("Narration"));
  setObjectName(QStringLiteral("choices"));
  setWordWrap(true);
  setItemDelegate(makeRailDelegate(*this));
  setResizeMode(QListView::Adjust);
  setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
  setToolTip(tr("Click to go to the event; press W to show its causes"));
  const auto goThere = [this] {
    if (currentRow() < 0) return;
    const RecordId event = notes_[static_cast<std::size_t>(currentRow())].event;
    session_.seekEvent(event);
    session_.selectEvent(event);
  };
  connect(this, &QListWidget::itemClicked, this, goThere);
  addLocalCommand(*this, tr("Go to this event"), QKeySequence(Qt::Key_Return), goThere);
  connect(&session_, &RunSession::grew, this, &ChaptersView::readOn);
  connect(&session_, &RunSession::moved, this, &ChaptersView::followMoment);
  connect(&session_, &RunSession::coverChanged, this, &ChaptersView::followMoment);
  connect(&Look::instance(), &Look::changed, this, &QListView::doItemsLayout);
  readOn();
}

void ChaptersView::readOn() {
  // The last event may get more sentences when the run ends.
  std::erase_if(notes_, [this](const run_file::Note& note) { return note.event == read_; });
  try {
    std::ranges::move(session_.file().notes(read_, session_.last()), std::back_inserter(notes_));
    read_ = session_.last();
  } catch (const SqliteError& error) {
    session_.fail(error);
  }
  followMoment();
}

int ChaptersView::countUpTo(RecordId event) const {
  return static_cast<int>(std::ranges::upper_bound(notes_, event, {}, &run_file::Note::event) - notes_.begin());
}

void ChaptersView::followMoment() {
  // Every row is measured whenever one is added.
  constexpr int kMost = 1000;
  const int seen = std::min(kMost, countUpTo(session_.lastSeen()));
  while (count() > seen) delete takeItem(count() - 1);
  while (count() < seen) {
    const run_file::Note& note = notes_[static_cast<std::size_t>(count())];
    const QString told = sentenceOf(note.who, note.text);
    auto* chapter = new QListWidgetItem(qt(to_text(note.time)) + "   " + told, this);
    chapter->setData(WhyModel::timeRole, qt(to_text(note.time)));
    chapter->setData(WhyModel::whoRole, qt(note.who));
    chapter->setData(WhyModel::toneRole, static_cast<int>(note.tone));
    chapter->setData(WhyModel::whatRole,
                     count() < kMost ? qt(note.text) : tr("For the rest, open \"All events\" and select \"Story only\""));
  }
  setCurrentRow(std::min(seen, countUpTo(session_.event())) - 1);
  if (currentRow() < 0) scrollToTop();
}

LogView::LogView(RunSession& session, QWidget* parent) : QTabWidget(parent) {
  const QString kInFront = QStringLiteral("rooms/log");
  setAccessibleName(tr("Log"));
  tabBar()->setObjectName(QStringLiteral("segments"));
  addTab(new ChaptersView(session, this), tr("Story"));
  addTab(new EventLogView(session, this), tr("All events"));
  auto* signs = new QTextBrowser(this);
  signs->setAccessibleName(tr("Legend"));
  signs->setFrameShape(QFrame::NoFrame);
  addTab(signs, tr("Legend"));
  followLook(*signs, [signs] { signs->setHtml(legendHtml()); });
  setCurrentIndex(QSettings().value(kInFront).toInt());
  connect(this, &QTabWidget::tabBarClicked, this, [kInFront](int tab) { QSettings().setValue(kInFront, tab); });
}

}  // namespace orrery::gui
