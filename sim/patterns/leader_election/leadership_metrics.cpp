#include "patterns/leader_election/leadership_metrics.h"

#include <algorithm>

#include "base/core/check.h"
#include "engine/faults/selector.h"
#include "parts/election/election_events.h"
#include "parts/kit/node_kind.h"
#include "patterns/leader_election/classic/classic_events.h"

namespace orrery {

using namespace election;

namespace {

constexpr Metric kOfLeaders[] = {
    {.name = "leaderless_time",
     .unit = MetricUnit::duration,
     .help = "Total time during which no running node is leader, including the time before the first election. A "
             "partitioned or paused leader counts as leader until it steps down or crashes",
     .summary = "figure",
     .caption = {"total time without a leader[ in ]", Aggregation::total, Better::lower}},
    {.name = "elections",
     .unit = MetricUnit::count,
     .help = "Number of elections won, including the first election of the run",
     .summary = "figure",
     .caption = {"election~ won[ in ]", Aggregation::total, Better::lower},
     .harm = Harm::mechanism,
     .finding = "{group} held {amount} election{s}",
     .harmless = 1},
    {.name = "campaigns",
     .unit = MetricUnit::count,
     .help = "Number of times a node became a candidate, whether or not it won the election",
     .summary = "figure",
     .caption = {"election~ started[ in ]", Aggregation::total, Better::lower}},
    {.name = "split_votes",
     .unit = MetricUnit::count,
     .help = "Number of Raft terms (election rounds) with two or more candidates and no winner. Such a term is counted "
             "once a later election starts",
     .summary = "figure",
     .caption = {"split vote~[ in ]", Aggregation::total, Better::zero}},
    {.name = "election_time",
     .unit = MetricUnit::duration,
     .form = MetricForm::histogram,
     .help = "Time from the loss of the last leader (by crashing or stepping down) until a new leader is elected. The "
             "first election is measured from the start of the run",
     .summary = "p50 max",
     .caption = {"time to elect a leader[ of ]", Aggregation::so_far, Better::lower}},
    {.name = "split_brain_time",
     .unit = MetricUnit::duration,
     .help = "Total time during which two or more nodes believe that they are leader. A partitioned or paused leader "
             "counts until it steps down or crashes",
     .caption = {"total time with several leaders[ in ]", Aggregation::total, Better::zero},
     .is_safety = true},
};

}  // namespace

constinit const MetricFamily leadership_metrics{"the role leader", [](const NodeKind& kind) { return can_lead(kind); },
                                                kOfLeaders, make_measure<LeadershipMeasure>};

bool LeadershipMeasure::reads(RecordKind kind, NameId name) const {
  return kind == RecordKind::event || kind == RecordKind::crashed ||
         (kind == RecordKind::state && name == kRoleField.id());
}

void LeadershipMeasure::on_record(const Record& record) {
  if (record.kind == RecordKind::event) return on_event(record);
  const std::optional<LeaderHistory::Period> ended = history_.follow(record, kLeader);
  if (!ended) return;
  if (ended->leaders != 1) (ended->leaders == 0 ? leaderless_ : split_brain_).add(ended->began.time, record.time);
  if (ended->leaders < history_.current().leaders) elections_.add(record.time);
  if (ended->leaders == 0) election_time_.add(record.time, (record.time - ended->began.time).nanoseconds());
}

double LeadershipMeasure::length_of(const Periods& ended, bool counts_current) const {
  const Duration current = counts_current ? window().overlap(history_.current().began.time, end()) : Duration();
  return static_cast<double>((ended.total() + current).nanoseconds());
}

void LeadershipMeasure::on_event(const Record& record) {
  if (record.name == kBecameLeader.id()) latest_win_ = std::max(latest_win_, kBecameLeader.of(record).term);
  constexpr CountedEvents kCandidacies{kCampaignStarted, kElectionCalled, kCandidateQueued, kTakeoverStarted};
  if (kCandidacies.contains(record.name)) campaigns_.add(record.time);
  if (record.name != kCampaignStarted.id()) return;
  const std::int64_t term = kCampaignStarted.of(record).term;
  if (term == latest_campaign_) ++candidates_;
  if (term <= latest_campaign_) return;
  const bool earlier_vote_was_split = candidates_ > 1 && latest_win_ < latest_campaign_;
  if (earlier_vote_was_split) split_votes_.add(record.time);
  latest_campaign_ = term;
  candidates_ = 1;
}

std::optional<double> LeadershipMeasure::figure(std::string_view metric, std::string_view statistic) const {
  if (metric == "leaderless_time") return length_of(leaderless_, history_.leaders().empty());
  if (metric == "split_brain_time") return length_of(split_brain_, history_.leaders().size() > 1);
  if (metric == "elections") return elections_.total();
  if (metric == "campaigns") return campaigns_.total();
  if (metric == "split_votes") return split_votes_.total();
  ORRERY_CHECK(metric == "election_time", "a metric of leadership");
  return election_time_.statistic(statistic);
}

}  // namespace orrery
