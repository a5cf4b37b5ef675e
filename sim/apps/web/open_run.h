// A run file that the page shows.
#pragma once

#include <string>

#include "apps/web/handlers.h"
#include "view/claim/claim.h"
#include "view/page/source.h"
#include "view/requests/request_viewer.h"
#include "view/scene/scene.h"

namespace orrery::web {

struct OpenRun {
  explicit OpenRun(const std::string& path) : file(required(run_file::RunFile::open(path))) {}

  // The state at the request's time `at`, but after no more than its `count` of events. Valid until the next call.
  const run_file::Frame& frame_at(const Json& request);

  run_file::RunFile file;
  page::Source source{{file, RecordId{1}, file.last()}};
  run_file::FrameReader frames{file};
  scene::Scene scene{file};
  run_file::Frame stepped = frames.after(RecordId{});
  std::unique_ptr<requests::RequestViewer> followed;  // made by the first on_follow()
};

// That of on_open().
OpenRun& shown_run();
// Its claim; nullptr if that could not be measured.
const scene::Claim* shown_claim();

}  // namespace orrery::web
