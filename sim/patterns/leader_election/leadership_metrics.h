// Who led, for how long no one did, and what it took to elect the next.
//
// Read from what every elected kind shows: the field `role`, and the events `campaign_started` and `became_leader` with
// the term in a. Elections without terms have their own events for a candidacy.
#pragma once

#include "parts/election/leader_history.h"
#include "parts/kit/measure.h"

namespace orrery {

class LeadershipMeasure final : public Measure {
 public:
  using Measure::Measure;

  bool reads(RecordKind kind, NameId name) const override;
  void on_record(const Record& record) override;
  std::optional<double> figure(std::string_view metric, std::string_view statistic) const override;
  Histogram histogram(std::string_view) const override { return election_time_.summary(); }

 private:
  void on_event(const Record& record);
  // The length of the periods that have ended, and of the current one if it counts.
  double length_of(const Periods& ended, bool counts_current) const;

  LeaderHistory history_;
  Periods leaderless_{window()}, split_brain_{window()};
  Count elections_{window()}, campaigns_{window()}, split_votes_{window()};
  Samples election_time_{window()};
  std::int64_t latest_campaign_ = 0;  // its term; 0 before the first
  std::int64_t candidates_ = 0;       // of that term
  std::int64_t latest_win_ = 0;
};

extern const MetricFamily leadership_metrics;

}  // namespace orrery
