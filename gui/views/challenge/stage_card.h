// One stage of a challenge: its title, its latest result and, while it is watched, its goals.
#pragma once

#include <QFrame>

#include "presenters/challenge_session.h"

class QLabel;

namespace orrery::gui {

class Pill;

class StageCard final : public QFrame {
  Q_OBJECT
 public:
  // The session must outlive this.
  StageCard(const ChallengeSession& session, std::size_t stage, QWidget* parent);

  void refresh(bool isWatched);

 signals:
  void watchWanted();

 protected:
  void mousePressEvent(QMouseEvent* event) override;

 private:
  const ChallengeSession& session_;
  std::size_t stage_;
  QLabel *mark_, *summary_, *goals_;
  Pill* watch_;
};

}  // namespace orrery::gui
