// The rows of the table in patterns/panels.cpp.
#pragma once

#include "view/picture.h"

namespace orrery::picture::panels {

PanelKind ambassador_panel();
PanelKind breaker_panel();
PanelKind cqrs_panel();
PanelKind election_panel();
PanelKind event_store_panel();
PanelKind instances_panel();
PanelKind migration_panel();
PanelKind shards_panel();
PanelKind states_panel();
PanelKind topics_panel();

template <class Source>
std::unique_ptr<PanelSource> make_source(const run_file::RunFile& file) {
  return std::make_unique<Source>(file);
}

}  // namespace orrery::picture::panels
