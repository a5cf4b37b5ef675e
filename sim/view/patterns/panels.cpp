// The table of the patterns' panels.
#include "view/patterns/panels/panel_kinds.h"

namespace orrery::picture {

std::span<const PanelKind> panel_kinds() {
  static const PanelKind kinds[] = {panels::breaker_panel(),     panels::ambassador_panel(), panels::cqrs_panel(),
                                    panels::event_store_panel(), panels::shards_panel(),     panels::migration_panel(),
                                    panels::topics_panel(),      panels::election_panel(),   panels::instances_panel(),
                                    panels::states_panel()};
  return kinds;
}

std::vector<Offered<PanelSource>> panels_of(const run_file::RunFile& file) {
  std::vector<Offered<PanelSource>> offered;
  for (const PanelKind& kind : panel_kinds())
    if (kind.applies(file)) offered.push_back({std::string(kind.id), std::string(kind.title), kind.make(file)});
  return offered;
}

}  // namespace orrery::picture
