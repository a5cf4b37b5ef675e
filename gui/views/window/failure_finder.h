// "Find a failure": a dialog that follows a search of the open scenario, and shows the shrunk run at its violation.
#pragma once

#include <optional>

#include <QDialog>

#include "presenters/failure_search.h"

class QLabel;
class QProgressBar;
class QPushButton;

namespace orrery::gui {

class MainWindow;
class RunRoom;

class FailureFinder final : public QDialog {
  Q_OBJECT
 public:
  // Adds its action to the window. `program` is the command orrery.
  FailureFinder(MainWindow& window, const QString& program);

  QAction* action() const { return action_; }
  // Cancels the search.
  void reject() override;

 signals:
  // The shrunk scenario is to be run and shown under this name.
  void runWanted(const orrery::gui::RunOrder& order, const QString& name);

 private:
  void begin();
  void searchOn();
  void onEnded(const SearchOutcome& outcome);
  void tell(const QString& heading, const QString& text, bool offersMore = false);
  void onRoomOpened();
  static void showViolation(RunRoom& room, const FoundFailure& found);

  MainWindow& window_;
  FailureSearch search_;
  QAction* action_ = nullptr;
  QLabel* text_;
  QProgressBar* progress_;
  QPushButton *more_ = nullptr, *toggle_ = nullptr;
  int expectations_ = 0;  // that a search can check
  bool checksExpectations_ = false;
  QPushButton* close_ = nullptr;
  RunOrder order_;
  int seedsDone_ = 0, runsDone_ = 0;   // by earlier searches of order_
  QStringList unexercised_;            // in all of them
  std::optional<FoundFailure> found_;  // until its room is open
};

}  // namespace orrery::gui
