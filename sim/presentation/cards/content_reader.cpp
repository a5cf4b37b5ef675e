#include "presentation/cards/content_reader.h"

#include "run_file/closing.h"

namespace orrery::scene {

ContentReader::ContentReader(const run_file::RunFile& file)
    : file_(file), marks_(file), scenario_(run_file::scenario_of(file)) {
  if (scenario_ && (scenario_->groups.empty() || scenario_->placements.size() != file.info().nodes.size()))
    scenario_.reset();
  if (scenario_)
    contributors_ = pattern_contributors({file, marks_, *scenario_, system_of(scenario_->groups[0].values)});
  refresh();
}

void ContentReader::refresh() {
  marks_.readOn();
  for (const auto& contributor : contributors_) contributor->refresh();
}

Content ContentReader::at(const run_file::Frame& frame) {
  Content content{.nodes = std::vector<Card>(frame.state.nodes.size())};
  for (const auto& contributor : contributors_) contributor->add(frame, content);
  return content;
}

}  // namespace orrery::scene
