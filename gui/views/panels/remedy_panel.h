// "What would help": the state of the search, a card for each remedy, the rejected changes and the tested causes.
#pragma once

#include <optional>
#include <vector>

#include <QWidget>

#include "models/remedy_report.h"

class QLabel;
class QProgressBar;
class QVBoxLayout;

namespace orrery::gui {

class FoldedList;
class Pill;
class RemedyCard;
class RemedyDesk;

class RemedyPanel final : public QWidget {
  Q_OBJECT
 public:
  // The desk must outlive this.
  explicit RemedyPanel(RemedyDesk& desk);

  // Whether the search is running, or a card has just appeared.
  bool isBusy() const;

 signals:
  void closeWanted();

 private:
  QLayout* makeHead();
  QWidget* makeBody();
  void refresh();
  void revealApplied();
  void showStatus();
  void showCards(const std::vector<ListedRemedy>& remedies);
  RemedyCard* makeCard(const ListedRemedy& remedy);
  void showCauses(const std::vector<CauseLine>& causes);
  void showRejected(const QStringList& changes);

  RemedyDesk& desk_;
  RemedyReport shown_;
  std::optional<ListedRemedy> shownApplied_;
  QLabel *status_ = nullptr, *error_ = nullptr, *runnersUp_ = nullptr, *summary_ = nullptr;
  QProgressBar* progress_ = nullptr;
  Pill *cancel_ = nullptr, *search_ = nullptr;
  QVBoxLayout* cardColumn_ = nullptr;
  std::vector<RemedyCard*> cards_;
  FoldedList *rejected_ = nullptr, *causes_ = nullptr;
};

}  // namespace orrery::gui
