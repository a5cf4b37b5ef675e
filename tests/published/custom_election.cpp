#include "published/custom_election.h"

#include <algorithm>

#include <fmt/format.h>

#include "published/measurement.h"
#include "study/experiment/planning/plan.h"

namespace orrery::published {

using namespace experiment;

const Parameters election_parameters{
    {"servers", ParameterType::integer, "5", "1..99", "Number of servers, including the leader that crashes"},
    {"ineligible", ParameterType::integer, "2", "0..99", "Number of followers whose logs are too short to win"},
    {"election_timeout", ParameterType::duration_range, "150ms..300ms", "1ms..1h", "Range of the random timeout"},
    {"heartbeat", ParameterType::duration, "0ms", "0ms..1h", "Heartbeat interval; 0ms means half the minimum timeout"},
    {"one_way", ParameterType::distribution, "uniform 0.1ms..0.5ms", "0ms..1h", "One-way network latency"},
    {"candidate_disk", ParameterType::duration, "2ms", "0ms..1h", "Time a candidate takes to persist its own vote"},
    {"voter_disk", ParameterType::distribution, "uniform 7ms..13ms", "0ms..1h", "Time a voter takes to persist a vote"},
    {"limit", ParameterType::duration, "10s", "1ms..1h", "Time after which a trial without a new leader ends"},
};

namespace {

tl::expected<ParameterValues, std::string> parse_settings(const std::vector<std::string>& settings) {
  ParameterValues values(election_parameters);
  for (const std::string& setting : settings) {
    const std::size_t equals = setting.find('=');
    const std::string path = setting.substr(0, equals);
    if (equals == std::string::npos || election_parameters.find(path) == nullptr)
      return tl::unexpected(fmt::format("--set needs PATH=VALUE with a path listed by --help, found '{}'", setting));
    if (const auto set = values.set(path, setting.substr(equals + 1)); !set)
      return tl::unexpected(fmt::format("{}: {}", path, set.error().text));
  }
  if (values.integer("ineligible") >= values.integer("servers"))
    return tl::unexpected(std::string("ineligible must be less than servers, or no server can be elected"));
  return values;
}

Question election_question(const ParameterValues& values, const Seeds& seeds) {
  // Times are in nanoseconds.
  const DurationRange timeout = values.duration_range("election_timeout");
  std::int64_t heartbeat = values.duration("heartbeat").nanoseconds();
  if (heartbeat == 0) heartbeat = timeout.low.nanoseconds() / 2;
  const std::int64_t limit = values.duration("limit").nanoseconds();
  const std::int64_t settled = Duration::seconds(1).nanoseconds() + 10 * timeout.high.nanoseconds();
  const std::int64_t scenario_length = Duration::seconds(12).nanoseconds();  // its expectations refer to this time

  // The last server starts first, so that even equal timeouts produce an initial leader.
  std::string faults;
  for (std::int64_t server = 1; server < values.integer("servers"); ++server)
    faults += fmt::format("{{ at: 0s, crash: server-{}, for: {}ns }}, ", server, timeout.high.nanoseconds());
  faults += fmt::format("{{ id: leader-dies, at: {}ns..{}ns, crash: leader of server, optional: true }}", settled,
                        settled + heartbeat);

  const auto text = [&](std::string_view path) { return std::string(values.text(path)); };
  Question question;
  question.scenario = "experiments/raft-elections";
  question.set = {{"system.server.count", text("servers")},
                  {"system.server.short_logs", text("ineligible")},
                  {"system.server.election_timeout", text("election_timeout")},
                  {"system.server.heartbeat", fmt::format("{}ns", heartbeat)},
                  {"system.server.campaign_sync", text("candidate_disk")},
                  {"system.server.disk.sync", text("voter_disk")},
                  {"network.conditions", fmt::format("[{{ link: server <-> server, delay: {} }}]", text("one_way"))},
                  {"run_for", fmt::format("{}ns", std::max(scenario_length, settled + heartbeat + limit))},
                  {"faults", fmt::format("[{}]", faults)}};
  for (const char* metric : {"leaderless_time", "elections", "split_votes"})
    question.measures.push_back(fmt::format("{} of server during leader-dies..leader-dies + {}ns", metric, limit));
  question.seeds = seeds;
  question.is_judged = false;
  return question;
}

std::string election_summary(const Measurement& result) {
  const auto nonzero = [](const std::vector<SeedFigure>& sample) {
    return std::ranges::count_if(sample, [](const SeedFigure& one) { return one.figure > 0; });
  };
  const auto time = [](double value) { return mean_text(MetricUnit::duration, value); };
  const LevelFigures& leaderless = result.summary.figures[0][0];
  return fmt::format(
      "{} trials, {} elected within the limit, {} with a split vote; "
      "time without a leader: mean {}, median {}, p90 {}, p99 {}, maximum {}",
      result.summary.runs, nonzero(result.samples[1]), nonzero(result.samples[2]), time(leaderless.mean.value),
      time(leaderless.median.value), time(leaderless.p90.value), time(leaderless.p99.value), time(leaderless.most));
}

}  // namespace

tl::expected<std::string, std::string> run_custom_election(const std::vector<std::string>& settings,
                                                           const Seeds& seeds) {
  const auto values = parse_settings(settings);
  if (!values) return tl::unexpected(values.error());
  return plan(election_question(*values, seeds)).and_then(measure).map(election_summary);
}

}  // namespace orrery::published
