#include "run/harm_watch.h"

#include <algorithm>
#include <cmath>
#include <iterator>

#include <fmt/format.h>

#include "parts/kit/captions.h"
#include "patterns/registry.h"
#include "patterns/risks.h"
#include "run/findings/incident.h"
#include "run/findings/text.h"
#include "scenario/expectations/warm_up.h"

namespace orrery {

namespace {

// A job cannot run before its group has had the time to elect a leader.
Window harm_window(const Metric& metric, const GroupSpec& group, Instant first_fault) {
  const std::optional<LeaderRole> leadership = leadership_of(group);
  if (metric.harm != Harm::failed_requests || !leadership) return {};
  return {std::min(first_fault, Instant::at(warm_up_of(metric, leadership->election)))};
}

struct RequestCount {
  double all = 0, failed = 0, hung = 0;

  double unserved() const { return failed + hung; }
};

RequestCount count_requests(const HarmWatch::Answers& answers, std::size_t query) {
  const std::size_t rate = answers.first + query;
  const double ended = answers.metrics.figure(rate + 1).value_or(0);
  const auto hung = static_cast<double>(answers.metrics.range(rate).value_or(FigureRange()).unanswered);
  return {ended + hung, std::round(ended * (1 - answers.metrics.figure(rate).value_or(1))), hung};
}

bool share_requests(const MetricQuery& a, const MetricQuery& b) {
  return a.window.begin < b.window.end && b.window.begin < a.window.end &&
         (a.operation == b.operation || a.operation == kNoName || b.operation == kNoName) &&
         std::ranges::find_first_of(a.nodes, b.nodes) != a.nodes.end();
}

}  // namespace

std::optional<SevereHarm> severe_harm_of(Harm kind, std::string_view evidence) {
  switch (kind) {
    case Harm::violation: return SevereHarm::violations;
    case Harm::lost_data: return SevereHarm::lost_writes;
    case Harm::repeated_data: return SevereHarm::repeated_effects;
    case Harm::wrong_data:
      if (evidence == "data_half_done" || evidence == "sagas_broken") return SevereHarm::half_done_operations;
      return evidence == stale_write_metric() ? SevereHarm::stale_writes : SevereHarm::wrong_data;
    case Harm::failed_requests:
      return evidence == "success_rate" ? SevereHarm::failed_requests : SevereHarm::failed_job_runs;
    case Harm::several_leaders:
    case Harm::no_leader: return SevereHarm::leader_outages;
    default: return std::nullopt;
  }
}

bool bounds_failed_requests(const Metric& metric) {
  return metric.name == "success_rate" || metric.name == "full_answer_rate";
}

HarmWatch::HarmWatch(const SystemGraph& system, std::span<const MetricQuery> bounds, Instant first_fault)
    : system_(system) {
  for (const GroupSpec& group : system.groups())
    for (const MetricFamily* family : metric_families()) {
      if (!family->concerns(*group.kind) || (family->is_of_callers && group.values.calls().empty())) continue;
      for (const Metric& metric : family->metrics)
        if (severe_harm_of(metric.harm, metric.name) && !findings::is_in_ledger(metric, group) &&
            (!is_of_leaders(metric.harm) || leadership_of(group)))
          queries_.push_back({&metric, "", group.nodes, harm_window(metric, group, first_fault), &system});
    }
  of_groups_ = queries_.size();
  for (const GroupSpec& group : system.groups())
    if (group.kind->has_operations) watch_client(group, bounds);
  for (std::size_t bound = 0; bound < bounds.size(); ++bound) {
    if (bounds[bound].window.end == Instant::max() || !can_allow_harm(*bounds[bound].metric)) continue;
    whole_runs_[bound] = queries_.size();
    queries_.emplace_back(bounds[bound]).window = {};
  }
}

std::size_t HarmWatch::ask_for_requests(MetricQuery query) {
  query.metric = find_metric("success_rate");
  query.is_bounded = true;
  queries_.push_back(query);
  query.metric = find_metric("operations");
  query.is_bounded = false;
  queries_.push_back(std::move(query));
  return queries_.size() - 2;
}

void HarmWatch::watch_client(const GroupSpec& group, std::span<const MetricQuery> bounds) {
  Client client{&group, ask_for_requests({nullptr, "", group.nodes, {}, &system_})};
  for (std::size_t bound = 0; bound < bounds.size(); ++bound) {
    MetricQuery own = bounds[bound];
    if (!bounds_failed_requests(*own.metric)) continue;
    std::erase_if(own.nodes, [&](NodeId node) { return system_.group_of(node) != &group; });
    // A bound without a period leaves out the warm-up on purpose.
    if (own.window.end == Instant::max()) own.window = {};
    if (!own.nodes.empty()) client.covered.push_back({bound, ask_for_requests(std::move(own))});
  }
  clients_.push_back(std::move(client));
}

std::optional<RunHarm> HarmWatch::outage_of(const Client& client, const Answers& answers, double declined) const {
  const RequestCount whole = count_requests(answers, client.query);
  const double harmed = whole.unserved() - declined, limit = kOutageShare * whole.all;
  if (harmed <= limit) return std::nullopt;
  RunHarm harm{{SevereHarm::failed_requests, client.group->name},
               "success_rate",
               harmed,
               fmt::format("{} of {} requests from {} {}", short_figure(MetricUnit::count, harmed),
                           short_figure(MetricUnit::count, whole.all), client.group->name,
                           whole.hung == 0 ? "failed" : "failed or hung")};
  // The bounds that cover the most come first, and no request counts twice.
  std::vector<Covered> covered = client.covered;
  std::ranges::stable_sort(covered, std::greater(),
                           [&](const Covered& one) { return count_requests(answers, one.query).unserved(); });
  std::vector<const MetricQuery*> counted;
  double uncovered = whole.unserved();
  bool all_hold = true;
  for (const Covered& one : covered) {
    const MetricQuery& query = queries_[one.query];
    all_hold = all_hold && answers.bounds[one.bound].holds;
    if (std::ranges::any_of(counted, [&](const MetricQuery* other) { return share_requests(query, *other); })) continue;
    counted.push_back(&query);
    uncovered -= count_requests(answers, one.query).unserved();
  }
  if (uncovered <= limit) harm.status = all_hold ? RunHarm::Status::accepted : RunHarm::Status::bounded;
  return harm;
}

std::vector<RunHarm> HarmWatch::harms(const Answers& answers, const std::map<NodeId, std::int64_t>& declined,
                                      Duration length) const {
  std::vector<RunHarm> harms;
  for (std::size_t query = 0; query < of_groups_; ++query) {
    const Metric& metric = *queries_[query].metric;
    const GroupSpec& group = *system_.group_of(queries_[query].nodes.front());
    const double amount = answers.metrics.figure(answers.first + query).value_or(0);
    if (amount <= (is_of_leaders(metric.harm) ? kOutageShare * static_cast<double>(length.nanoseconds()) : 0)) continue;
    const RunFinding finding{.kind = metric.harm,
                             .subject = group.name,
                             .evidence = std::string(metric.name),
                             .amount = amount,
                             .role = std::string(leadership_of(group).value_or(LeaderRole()).role)};
    harms.push_back({{severe_harm_of(metric.harm, metric.name).value_or(SevereHarm::wrong_data), group.name},
                     finding.evidence,
                     amount,
                     harm_text(finding)});
  }
  for (const Client& client : clients_) {
    std::int64_t refusals = 0;
    for (const auto& [node, count] : declined) refusals += system_.group_of(node) == client.group ? count : 0;
    if (const auto outage = outage_of(client, answers, static_cast<double>(refusals))) harms.push_back(*outage);
  }
  return harms;
}

std::vector<const MetricQuery*> HarmWatch::allowing_bounds(const Answers& answers) const {
  std::vector<const MetricQuery*> allowing;
  for (std::size_t i = 0; i < answers.bounds.size(); ++i) {
    const MetricBound& bound = answers.bounds[i];
    const auto whole = whole_runs_.find(i);
    if (bound.holds && bound.figure > 0 &&
        (whole == whole_runs_.end() || answers.metrics.figure(answers.first + whole->second) <= bound.figure))
      allowing.push_back(bound.query);
  }
  return allowing;
}

}  // namespace orrery
