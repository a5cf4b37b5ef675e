// An event store's log at one moment, as a row of cells. Writers stand above their latest event and readers below their
// next one, so that lag is a distance.
#pragma once

#include "presentation/patterns/event_sourcing/log_model.h"
#include "presentation/picture.h"

namespace orrery::picture::panels {

struct LogStrip {
  const run_file::RunFile& file;
  const diagrams::LogModel& model;
  RecordId now = {};
  std::optional<std::int64_t> stream = {};    // its events are highlighted
  std::optional<std::int64_t> position = {};  // it is kept in view

  // For PanelMoment::details: the strip, then a lane for each reader.
  std::vector<Lane> lanes(double pixels) const;
  // "mailer lags by 3"
  std::string reader_text(const diagrams::LogModel::Subscription& reader) const;
};

// "account 7, version 24: withdrawn 5 (log position 205)"
std::string stored_event_text(const Commit& stored);

}  // namespace orrery::picture::panels
