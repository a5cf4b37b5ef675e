// The line above a run that has program nodes: which files they run, and the offer to run again when one is saved.
#pragma once

#include <QFileSystemWatcher>
#include <QFrame>
#include <QTimer>

class QLabel;
class QToolButton;

namespace orrery::gui {

class MainWindow;

class ProgramBar final : public QFrame {
  Q_OBJECT
 public:
  explicit ProgramBar(MainWindow& window);
  ~ProgramBar() override;

  // From now on a file dialogue asks for each program that a run needs.
  static void askWithDialogues(QWidget& window);

 private:
  void followRoom();
  void readResult();
  void refresh();
  void chooseOthers();
  void runAgain();

  MainWindow& window_;
  QLabel* text_;
  QToolButton* rerun_;
  QFileSystemWatcher watcher_;
  QTimer settled_;      // an editor saves a file in several steps
  QStringList groups_;  // of the run that is shown
  QString warnings_;
  bool hasResult_ = false;
};

}  // namespace orrery::gui
