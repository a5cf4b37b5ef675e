// The story of a run as chapters: every sentence that was told so far, whole. A click goes there.
#pragma once

#include <vector>

#include <QListWidget>
#include <QTabWidget>

#include "presenters/run_session.h"

namespace orrery::gui {

class ChaptersView final : public QListWidget {
  Q_OBJECT
 public:
  ChaptersView(RunSession& session, QWidget* parent);

 private:
  void readOn();
  void followMoment();
  int countUpTo(RecordId event) const;

  RunSession& session_;
  std::vector<run_file::Note> notes_;
  RecordId read_{};
};

// The chapters, and behind them the log of every event and what the signs on the stage mean. The one that was chosen
// last is in front.
class LogView final : public QTabWidget {
  Q_OBJECT
 public:
  LogView(RunSession& session, QWidget* parent);
};

}  // namespace orrery::gui
