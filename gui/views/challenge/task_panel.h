// Beside the scene of a challenge: the brief, the budget, the stages, the hints, Check, and the explanation after
// passing.
#pragma once

#include <QWidget>

#include "views/challenge/design_viewer.h"

class QBoxLayout;
class QProgressBar;
class QScrollArea;

namespace orrery::gui {

class Pill;
class StageCard;

class TaskPanel final : public QWidget {
  Q_OBJECT
 public:
  // Both must outlive this.
  TaskPanel(ChallengeSession& session, DesignViewer& viewer, QWidget* parent);

 signals:
  void nextWanted(const QString& subject);
  void savingBestWanted();

 private:
  void addBudget(QBoxLayout& column);
  void addStages(QBoxLayout& column);
  void addHints(QBoxLayout& column);
  void addEnding(QBoxLayout& column);
  QWidget* makeBestRow();
  QLayout* makeFooter();
  void refresh();
  void showBudget();
  void showBest();
  void showFooter();
  void revealResult();
  void reveal(QWidget* part);

  ChallengeSession& session_;
  DesignViewer& viewer_;
  QScrollArea* scroll_;
  QLabel *budget_ = nullptr, *problems_ = nullptr, *toBeat_ = nullptr, *points_ = nullptr;
  QProgressBar* spent_ = nullptr;
  std::vector<StageCard*> cards_;
  QList<QWidget*> hints_;
  QWidget *ending_ = nullptr, *bestRow_ = nullptr;
  QLabel* best_ = nullptr;
  Pill *check_ = nullptr, *hint_ = nullptr, *next_ = nullptr;
};

}  // namespace orrery::gui
