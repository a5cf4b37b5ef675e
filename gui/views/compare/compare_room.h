// Two runs side by side under one playhead, with the moment at which they part and what that came to.
#pragma once

#include <array>
#include <memory>

#include <QWidget>

#include "presenters/claims.h"
#include "presenters/comparison.h"

class QMenu;
class QTableWidget;
class QTextBrowser;

namespace orrery::gui {

class ChartsView;
class ComparisonSummary;
class Stage;
class Timeline;
class TopBar;

class CompareRoom final : public QWidget {
  Q_OBJECT
 public:
  // The first run is the one before the change. The names of the two are those of their branches.
  CompareRoom(std::unique_ptr<Comparison> comparison, const QString& a, const QString& b, QWidget* parent = nullptr);
  ~CompareRoom() override;

  Comparison& comparison() { return *comparison_; }
  Stage& stage(std::size_t side) { return *stages_[side]; }
  TopBar& topBar() { return *bar_; }
  const Claims& claims() const { return claims_; }
  // What is said of how the two differ.
  QString summary() const;
  void fillMenu(QMenu& play) const;
  // To the moment at which the two part, as soon as that is known.
  void goToParting();

 signals:
  void left();  // back to the room that it was opened from

 private:
  QString titleOf(std::size_t side) const;
  QWidget* makeSide(std::size_t side);
  void makeTable();
  QWidget* makeLead();
  void showFound();
  void fillMetrics(const view::RunsCompared& found);

  std::unique_ptr<Comparison> comparison_;
  std::array<QString, 2> names_;
  std::size_t leading_;  // the side whose faults and solid line the timeline shows
  Claims claims_;
  std::array<Stage*, 2> stages_{};
  ComparisonSummary* summary_ = nullptr;
  QTextBrowser* notes_ = nullptr;
  TopBar* bar_ = nullptr;
  Timeline* timeline_ = nullptr;
  ChartsView* charts_ = nullptr;
  QTableWidget* metrics_ = nullptr;
  QList<QAction*> actions_;
  bool isPartingWanted_ = false;
};

}  // namespace orrery::gui
