// One open run of a lesson, with what the pictures of its scenes share.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "models/scene_pace.h"
#include "presenters/run_session.h"
#include "scenario/scenario.h"
#include "teaching/lesson/lesson.h"
#include "view/scene/scene.h"

namespace orrery::gui {

// Throws SqliteError where RunSession::open() returns an error.
std::unique_ptr<RunSession> openLessonSession(const std::string& path);
// Shows the scene at this time, and never an event after its stop.
void seekInScene(RunSession& session, const lesson::Scene& scene, Instant time);

// All members may throw SqliteError.
class LessonRun {
 public:
  explicit LessonRun(const std::string& path);

  RunSession& session() { return *session_; }
  scene::Scene& stage();
  // Null for the stage.
  picture::DiagramSource* diagram(const std::string& id);
  ScenePace paceOf(const lesson::Scene& scene);

 private:
  std::unique_ptr<RunSession> session_;
  std::unique_ptr<scene::Scene> stage_;  // made on first use
  Show show_;
  std::vector<picture::Offered<picture::DiagramSource>> diagrams_;
  view::SlowMotion slowMotion_;
};

}  // namespace orrery::gui
