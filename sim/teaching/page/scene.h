// The scenes of a lesson. A scene stores only its own pictures, from where it starts to its stop.
#pragma once

#include <cstddef>
#include <memory>
#include <string>
#include <vector>

#include <tl/expected.hpp>

#include "teaching/lesson/lesson.h"
#include "view/page/scene_frames.h"

namespace orrery::page {

// Also for tablets and for paper.
inline constexpr double kHalfSlideWidth = 590, kHalfSlideHeight = 360;

struct SceneOrder {
  lesson::Scene scene;
  bool is_question = false;        // shown before an answer, which the narration could give away
  double width = kHalfSlideWidth;  // of its picture on a laptop
  std::size_t bytes = 0;           // roughly what it may add to the page; the picture at the stop is stored in any case
  std::shared_ptr<orrery::scene::Layout> layout = {};  // of a stage that is compared with another
};

// Writes the scenes of one run. The arguments must outlive it.
class SceneWriter {
 public:
  SceneWriter(const run_file::RunFile& file, ShapeTable& shapes);

  // Writes a temporary file beside the run file. The error is one line.
  tl::expected<Json, std::string> write(const SceneOrder& order);

 private:
  // Never later than the scene's stop. Valid until the next call.
  const run_file::Frame& frame_at(const lesson::Scene& scene, Instant time);
  Json stage(const SceneOrder& order, const std::vector<run_file::Note>& notes, std::size_t bytes);
  void add_stop(const lesson::Scene& scene, const std::vector<scene::View>& views, Json& json);
  Json diagram(picture::DiagramSource& source, const lesson::Scene& scene, std::size_t bytes);
  tl::expected<Json, std::string> panel(const picture::PanelKind& kind, const lesson::Scene& scene, std::size_t bytes);

  const run_file::RunFile& file_;
  ShapeTable& shapes_;
  std::unique_ptr<scene::Scene> cards_;  // made on first use
  run_file::FrameReader frames_;
  run_file::Frame stop_;
  std::vector<picture::Offered<picture::DiagramSource>> diagrams_;
};

}  // namespace orrery::page
