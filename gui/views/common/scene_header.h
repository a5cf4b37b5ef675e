// The headline above a stage, with the claim's current value.
#pragma once

#include <QWidget>

#include "presenters/claims.h"
#include "presenters/run_session.h"
#include "views/common/text_equivalent.h"

namespace orrery::gui {

class Stage;

class SceneHeader final : public QWidget, public TextEquivalent {
  Q_OBJECT
 public:
  // `consequence` is what the user's latest change did, at any moment of the run.
  enum class Narration : std::uint8_t { none, condition, conditionThenResult, consequence };

  // All must outlive this. `position` is that of the session's run among the claims; without it, the run is the
  // first, and is compared with the others.
  SceneHeader(RunSession& session, Stage& stage, const Claims& claims, std::optional<std::size_t> position,
              QWidget* parent);

  void setNarration(Narration narration);
  QString textEquivalent() const override;

 protected:
  void paintEvent(QPaintEvent*) override;
  bool event(QEvent* happened) override;

 private:
  std::string headline() const;
  picture::Diagram draw() const;
  void fitHeight();

  RunSession& session_;
  Stage& stage_;
  const Claims& claims_;
  std::optional<std::size_t> position_;
  Narration narration_ = Narration::condition;
};

}  // namespace orrery::gui
