#include "presenters/lesson_run.h"

#include <algorithm>
#include <utility>

#include "view/followed.h"
#include "view/requests/history_chart.h"
#include "view/run_scenario.h"

namespace orrery::gui {

std::unique_ptr<RunSession> openLessonSession(const std::string& path) {
  auto session = RunSession::open(path);
  if (!session) throw SqliteError::damage(session.error());
  return *std::move(session);
}

void seekInScene(RunSession& session, const lesson::Scene& scene, Instant time) {
  const RecordId last{scene.event};
  time = std::min(time, Instant::nanoseconds(scene.time_ns));
  session.file().last_until(time) > last ? session.seekEvent(last) : session.seek(time);
}

LessonRun::LessonRun(const std::string& path)
    : session_(openLessonSession(path)), diagrams_(requests::lesson_diagrams_of(session_->file())) {
  if (const auto scenario = run_file::scenario_of(session_->file())) show_ = scenario->show;
  slowMotion_ = view::slowMotionOf(session_->file(), show_);
}

scene::Scene& LessonRun::stage() {
  if (stage_ == nullptr) {
    stage_ = std::make_unique<scene::Scene>(session_->file());
    stage_->refresh();
  }
  return *stage_;
}

picture::DiagramSource* LessonRun::diagram(const std::string& id) {
  const auto found = std::ranges::find(diagrams_, id, &picture::Offered<picture::DiagramSource>::id);
  if (found == diagrams_.end()) return nullptr;
  found->source->refresh();
  return found->source.get();
}

ScenePace LessonRun::paceOf(const lesson::Scene& scene) {
  const Instant from = Instant::nanoseconds(scene.from_ns), to = Instant::nanoseconds(scene.time_ns);
  if (from >= to) return ScenePace::uniform(to, to, 0);
  if (const picture::DiagramSource* source = diagram(scene.diagram))
    return ScenePace::byChanges(from, to, source->changes());
  // More than this cannot be followed within one step.
  constexpr std::size_t kMostStretches = 40;
  std::vector<view::PacedStretch> stretches;
  for (Instant at = from; at < to && stretches.size() <= kMostStretches;) {
    const Instant next = slowMotion_.nextChange(at);
    if (const view::PacedStretch* slow = slowMotion_.at(at)) stretches.push_back({at, next, slow->rate, {}, {}});
    at = next;
  }
  if (stretches.size() > kMostStretches) stretches.clear();
  if (scene.event != 0) {
    view::EventBlocks events(session_->file());
    const view::Hidden hidden(show_.hide.begin(), show_.hide.end());
    const std::vector<view::PacedStretch> approach =
        view::paceOf(view::followedAround(events, RecordId{scene.event}, Duration(), hidden));
    if (approach.size() <= kMostStretches) stretches.insert(stretches.end(), approach.begin(), approach.end());
  }
  return ScenePace::bySlowMotion(from, to, stretches);
}

}  // namespace orrery::gui
