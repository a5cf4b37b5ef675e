// "Weak points": the matrix of the open scenario. A cell opens its run as a copy, so the user's document stays as it
// is.
#pragma once

#include <map>
#include <optional>

#include <QDialog>

#include "core/time.h"
#include "presenters/weak_point_search.h"

class QLabel;
class QProgressBar;
class QPushButton;

namespace orrery::gui {

class MainWindow;
class WeakPointMatrix;

inline constexpr QLatin1StringView kWeakPointsView("weak-points");

class WeakPointsDialog final : public QDialog {
  Q_OBJECT
 public:
  // Adds its action to the window. `program` is the command orrery.
  WeakPointsDialog(MainWindow& window, const QString& program);

  QAction* action() const { return action_; }
  bool isBusy() const { return search_.isRunning(); }
  // Stops the search. After a cell was opened, it goes on instead.
  void reject() override;

 signals:
  // The order is to be shown as this new document, from that time on.
  void runWanted(const orrery::gui::RunOrder& order, const QString& name, orrery::Instant at, int document);

 private:
  // The document of a cell's run.
  struct Copy {
    QString text;
    std::optional<int> original;  // the branch of the user's own run
    bool awaitsRemedies = false;
  };

  void makeLayout();
  void begin();
  void showSearch();
  void showDetails(int position);
  void openCell(int position);
  void onRoomOpened();

  MainWindow& window_;
  WeakPointSearch search_;
  QAction* action_ = nullptr;
  QLabel *headlines_ = nullptr, *details_ = nullptr, *notes_ = nullptr, *status_ = nullptr;
  WeakPointMatrix* matrix_ = nullptr;
  QProgressBar* progress_ = nullptr;
  QPushButton* stop_ = nullptr;
  QString refusal_;             // why there is nothing to search
  std::map<int, Copy> copies_;  // by document; the text is empty for those of an earlier search
};

}  // namespace orrery::gui
