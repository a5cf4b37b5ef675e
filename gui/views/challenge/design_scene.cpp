#include "views/challenge/design_scene.h"

#include <QBoxLayout>

#include "models/qt_text.h"
#include "view/opening_time.h"
#include "view/scene/layout.h"
#include "views/common/pill.h"
#include "views/common/playback_actions.h"
#include "views/common/scene_header.h"
#include "views/common/timeline.h"
#include "views/stage/stage.h"
#include "views/stage/stage_actions.h"

namespace orrery::gui {

tl::expected<std::unique_ptr<DesignScene>, QString> DesignScene::open(std::unique_ptr<ChildRun> run) try {
  auto session = RunSession::open(run->path().toStdString());
  if (!session) return tl::unexpected(qt(session.error()));
  return std::unique_ptr<DesignScene>(new DesignScene(std::move(run), *std::move(session)));
} catch (const SqliteError& error) {
  return tl::unexpected(qt(error.what()));
}

DesignScene::DesignScene(std::unique_ptr<ChildRun> run, std::unique_ptr<RunSession> session)
    : run_(std::move(run)),
      session_(std::move(session)),
      marks_(session_->file()),
      playback_(*session_, marks_),
      findings_(session_->file().result().value_or(RunResult()).findings) {
  seekTrouble();
  makeStage();
  header_ = new SceneHeader(*session_, *stage_, claims_, std::nullopt, this);
  connect(session_.get(), &RunSession::moved, header_,
          [this] { header_->setNarration(SceneHeader::Narration::conditionThenResult); });
  auto* column = new QVBoxLayout(this);
  column->setContentsMargins(0, 0, 0, 0);
  column->setSpacing(0);
  column->addWidget(header_);
  column->addWidget(stage_, 1);
  column->addWidget(makeTransport());
  makeRequestActions(*this, *stage_);
  claims_.read({{.path = run_->path()}});
}

// The views refer to the members.
DesignScene::~DesignScene() { qDeleteAll(findChildren<QWidget*>(Qt::FindDirectChildrenOnly)); }

// Rates on the cards cover the recent past, so a fault needs some time to show.
void DesignScene::seekTrouble() {
  const Instant harm = scene::opening_time(session_->file(), marks_);
  const std::vector<scene::FaultBar> faults = scene::fault_bars(session_->file(), marks_, session_->reached());
  const bool followsFault = !faults.empty() && faults.front().from <= harm;
  trouble_ = followsFault ? faults.front().from : harm;
  session_->seek(followsFault ? std::max(harm, scene::opening_time({}, faults, session_->reached())) : harm);
}

void DesignScene::makeStage() {
  constexpr view::Vec2 kLaptopStage{966, 350};
  stage_ = new Stage(*session_, marks_, playback_, show_, this);
  stage_->setCardLayout(std::make_shared<scene::Layout>(scene::Layout{kLaptopStage}));
}

QWidget* DesignScene::makeTransport() {
  constexpr double kLowTimeline = 96;
  auto* timeline = new Timeline(*session_, marks_, claims_);
  timeline->setEditing(true);
  connect(timeline, &Timeline::scrubbed, &playback_, &Playback::pause);
  auto* transport =
      new Transport(*session_, playback_, makePlaybackActions(*this, playback_).transport, timeline, this);
  transport->setTimelineHeight(kLowTimeline);
  return transport;
}

void DesignScene::keepCardsOf(DesignScene& before) {
  stage_->setCardLayout(before.stage_->cardLayout());
  stage_->setOpenGroups(before.stage_->openGroups());
}

void DesignScene::compareWith(const DesignScene& before) {
  session_->seek(before.session_->time());
  session_->setAncestors({before.run_->path().toStdString()});
  header_->setNarration(SceneHeader::Narration::consequence);
}

void DesignScene::play() {
  session_->seek(trouble_ - std::min(trouble_.since_start(), session_->end().since_start() / 12));
  playback_.play();
}

}  // namespace orrery::gui
