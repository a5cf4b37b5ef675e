#include "export/run_svg.h"

#include "export/svg.h"
#include "presentation/scene/scene.h"

namespace orrery {

std::string moment_svg(const run_file::RunFile& file, Instant time, std::span<const run_file::RunFile> /*others*/) {
  scene::Scene scene(file);
  scene.refresh();
  run_file::FrameReader frames(file);
  return svg_of(scene.draw(scene.reader().at(frames.at(time)), time, {}), time, file.head().title);
}

}  // namespace orrery
