#include "run/run_finding.h"

#include <algorithm>

#include <nlohmann/json.hpp>

#include "patterns/registry.h"
#include "run/findings_text.h"

namespace orrery {

namespace {

constexpr std::pair<const char*, std::string RunFinding::*> kFindingTexts[] = {
    {"subject", &RunFinding::subject}, {"evidence", &RunFinding::evidence}, {"series", &RunFinding::series},
    {"example", &RunFinding::example}, {"occasion", &RunFinding::occasion}, {"saturated", &RunFinding::saturated},
    {"blamed", &RunFinding::blamed},   {"setting", &RunFinding::setting},   {"risk", &RunFinding::risk}};
constexpr std::pair<const char*, bool RunFinding::*> kFindingFlags[] = {
    {"ongoing", &RunFinding::is_ongoing}, {"minor", &RunFinding::is_minor}, {"expected", &RunFinding::is_expected}};

}  // namespace

void Episode::merge_earlier(const Episode& earlier) {
  if (earlier.begin <= begin) std::tie(begin, record) = std::pair(earlier.begin, earlier.record);
  if (earlier.longest >= longest) std::tie(longest, usual) = std::pair(earlier.longest, earlier.usual);
  amount += earlier.amount;
  late += earlier.late;
}

void RunFinding::add(Episode added) {
  if (episodes.empty() || added.begin < episodes.front().begin) record = added.record;
  if (added.longest > longest) std::tie(longest, usual) = std::pair(added.longest, added.usual);
  amount += static_cast<double>(added.amount);
  while (!episodes.empty() &&
         (added.begin - episodes.back().last < kEpisodeGap + resolution || episodes.size() == kEpisodesMax)) {
    added.merge_earlier(episodes.back());
    episodes.pop_back();
  }
  episodes.push_back(std::move(added));
}

const Episode* RunFinding::episode_at(Instant time) const {
  const auto later = std::ranges::upper_bound(episodes, time, {}, &Episode::begin);
  return later != episodes.begin() && time - (later - 1)->last < kEpisodeGap ? &*(later - 1) : nullptr;
}

const Episode* RunFinding::largest_episode() const {
  return episodes.empty() ? nullptr : &*std::ranges::max_element(episodes, {}, [](const Episode& one) {
    return std::tuple(one.amount, one.longest, one.last - one.begin);
  });
}

RunFinding whole_harm(const RunFinding& like, std::span<const RunFinding> all) {
  RunFinding whole{.kind = like.kind, .subject = like.subject, .evidence = like.evidence, .is_minor = true};
  for (const RunFinding& one : all) {
    if (!one.is_same_harm(like)) continue;
    if (one.part == 0) return one;
    whole.amount =
        one.total > 0 || !one.profile.empty() ? whole.amount + one.amount : std::max(whole.amount, one.amount);
    whole.total = one.total;
    whole.is_minor &= one.is_minor;
    if (one.longest > whole.longest) std::tie(whole.longest, whole.usual) = std::pair(one.longest, one.usual);
  }
  return whole;
}

double requests_in_period(const RunFinding& like, std::span<const RunFinding> all) {
  std::int64_t sum = 0;
  for (const RunFinding& one : all)
    if (one.is_same_harm(like) && one.is_declined == like.is_declined)
      for (const auto& [second, count] : one.profile)
        if (like.covers(Instant::at(Duration::seconds(second)))) sum += count;
  return static_cast<double>(sum);
}

nlohmann::ordered_json run_finding_json(const RunFinding& finding) {
  nlohmann::ordered_json json{{"kind", kHarmNames[static_cast<std::size_t>(finding.kind)]},
                              {"text", finding_text(finding)},
                              {"amount", finding.amount},
                              {"total", finding.total},
                              {"part", finding.part},
                              {"from_ns", finding.from.nanoseconds()},
                              {"declined", finding.is_declined},
                              {"profile", finding.profile},
                              {"record", number(finding.record)},
                              {"resolution_ns", finding.resolution.nanoseconds()},
                              {"longest_ns", finding.longest.nanoseconds()},
                              {"usual_ns", finding.usual.nanoseconds()}};
  for (const auto& [key, text] : kFindingTexts) json[key] = finding.*text;
  for (const auto& [key, flag] : kFindingFlags) json[key] = finding.*flag;
  if (finding.until != Instant::max()) json["until_ns"] = finding.until.nanoseconds();
  json["operation"] = finding.operation;
  json["mechanism"] = finding.mechanism;
  json["episodes"] = nlohmann::ordered_json::array();
  for (const Episode& episode : finding.episodes)
    json["episodes"].push_back({{"begin_ns", episode.begin.nanoseconds()},
                                {"last_ns", episode.last.nanoseconds()},
                                {"amount", episode.amount},
                                {"longest_ns", episode.longest.nanoseconds()},
                                {"faults", episode.faults},
                                {"occasion", episode.occasion}});
  return json;
}

RunFinding run_finding_from(const nlohmann::ordered_json& json) {
  RunFinding finding{
      .kind = static_cast<Harm>(std::ranges::find(kHarmNames, json.at("kind").get<std::string>()) - kHarmNames),
      .amount = json.at("amount"),
      .total = json.at("total"),
      .part = json.value("part", 0),
      .from = Instant::nanoseconds(json.value("from_ns", std::int64_t{0})),
      .until = Instant::nanoseconds(json.value("until_ns", Instant::max().nanoseconds())),
      .is_declined = json.value("declined", false),
      .profile = json.value("profile", decltype(RunFinding::profile)()),
      .resolution = Duration::nanoseconds(json.at("resolution_ns")),
      .record = RecordId{json.at("record").get<std::uint64_t>()},
      .longest = Duration::nanoseconds(json.at("longest_ns")),
      .usual = Duration::nanoseconds(json.at("usual_ns")),
      .operation = json.value("operation", ""),
      .mechanism = json.value("mechanism", std::vector<std::string>())};
  for (const auto& [key, text] : kFindingTexts) finding.*text = json.at(key);
  for (const auto& [key, flag] : kFindingFlags) finding.*flag = json.at(key);
  for (const nlohmann::ordered_json& one : json.at("episodes"))
    finding.episodes.push_back({Instant::nanoseconds(one.at("begin_ns")), Instant::nanoseconds(one.at("last_ns")),
                                one.at("amount"), one.at("faults").get<std::vector<std::string>>(), one.at("occasion"),
                                Duration::nanoseconds(one.value("longest_ns", std::int64_t{0}))});
  const bool has_metric =
      finding.kind != Harm::violation && finding.kind != Harm::missed_expectation && !is_absorbed(finding);
  if (finding.kind >= Harm::none || (has_metric && find_metric(finding.evidence) == nullptr) ||
      (!finding.series.empty() && find_metric(finding.series) == nullptr))
    throw std::invalid_argument("a finding has an unknown kind or metric");
  return finding;
}

}  // namespace orrery
