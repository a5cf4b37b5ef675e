// Findings in JSON. docs/repair/findings.md describes the keys.
#include <algorithm>
#include <stdexcept>

#include <nlohmann/json.hpp>

#include "parts/metrics/data_report.h"
#include "patterns/registry.h"
#include "run/findings/text.h"

namespace orrery {

namespace {

using Json = nlohmann::ordered_json;

constexpr std::pair<const char*, std::string RunFinding::*> kFindingTexts[] = {
    {"subject", &RunFinding::subject},   {"evidence", &RunFinding::evidence},
    {"series", &RunFinding::series},     {"example", &RunFinding::example},
    {"occasion", &RunFinding::occasion}, {"saturated", &RunFinding::saturated},
    {"blamed", &RunFinding::blamed},     {"setting", &RunFinding::setting},
    {"risk", &RunFinding::risk},         {"operation", &RunFinding::operation},
    {"cause", &RunFinding::cause},       {"why", &RunFinding::why},
    {"role", &RunFinding::role}};
constexpr std::pair<const char*, bool RunFinding::*> kFindingFlags[] = {{"declined", &RunFinding::is_declined},
                                                                        {"only_writes", &RunFinding::spares_reads},
                                                                        {"ongoing", &RunFinding::is_ongoing},
                                                                        {"minor", &RunFinding::is_minor},
                                                                        {"expected", &RunFinding::is_expected}};
constexpr std::pair<const char*, Duration RunFinding::*> kFindingDurations[] = {
    {"resolution_ns", &RunFinding::resolution}, {"longest_ns", &RunFinding::longest}, {"usual_ns", &RunFinding::usual}};
constexpr std::string_view kBasisNames[] = {"none", "start_up", "background", "timing", "evidence"};

std::size_t position_of(const std::string& name, std::span<const std::string_view> names) {
  const auto found = std::ranges::find(names, name);
  if (found == names.end()) throw std::invalid_argument("a finding has an unknown kind or basis");
  return static_cast<std::size_t>(found - names.begin());
}

// It follows from the other keys, so it is not stored.
RunFinding::Source source_of(const RunFinding& finding) {
  using enum RunFinding::Source;
  if (finding.kind == Harm::violation) return invariant;
  if (finding.kind == Harm::missed_expectation) return expectation;
  if (finding.kind == Harm::unavailable) return state;
  if (finding.kind == Harm::mechanism && finding.subject.empty()) return survival;
  const Metric* measured = find_metric(finding.evidence);
  if (measured == nullptr) throw std::invalid_argument("a finding has an unknown metric");
  if (finding.total > 0) return requests;
  return &family_of(*measured) == &data_metrics ? ledger : metric;
}

std::vector<Reason> mechanism_from(const Json& json) {
  std::vector<Reason> mechanism;
  for (const Json& clause : json.value("mechanism", Json::array())) {
    const Json typed = json.contains("reasons") ? json.at("reasons").at(mechanism.size()) : Json::object();
    mechanism.push_back({typed.value("clue", ""), typed.value("group", ""), typed.value("target", ""),
                         typed.value("count", std::int64_t{0}), clause});
  }
  return mechanism;
}

}  // namespace

Json run_finding_json(const RunFinding& finding) {
  Json json{{"kind", kHarmNames[static_cast<std::size_t>(finding.kind)]},
            {"text", headline_text(finding)},
            {"amount", finding.amount},
            {"total", finding.total},
            {"part", finding.part},
            {"from_ns", finding.from.nanoseconds()},
            {"profile", finding.profile},
            {"record", number(finding.record)},
            {"basis", kBasisNames[static_cast<std::size_t>(finding.basis)]},
            {"faults", finding.faults}};
  for (const auto& [key, length] : kFindingDurations) json[key] = (finding.*length).nanoseconds();
  for (const auto& [key, text] : kFindingTexts) json[key] = finding.*text;
  for (const auto& [key, flag] : kFindingFlags) json[key] = finding.*flag;
  const std::optional<Promise> promise = broken_promise(finding);
  json["promise"] = promise ? promise_name(*promise) : "";
  if (finding.until != Instant::max()) json["until_ns"] = finding.until.nanoseconds();
  for (const char* list : {"limits", "mechanism", "reasons", "episodes"}) json[list] = Json::array();
  for (const auto& [operation, limit] : finding.overdue_after)
    json["limits"].push_back({{"operation", operation}, {"overdue_ns", limit.nanoseconds()}});
  for (const Reason& one : finding.mechanism) {
    json["mechanism"].push_back(one.text);
    json["reasons"].push_back({{"clue", one.clue}, {"group", one.group}, {"target", one.target}, {"count", one.count}});
  }
  for (const Episode& episode : finding.episodes)
    json["episodes"].push_back({{"begin_ns", episode.begin.nanoseconds()},
                                {"last_ns", episode.last.nanoseconds()},
                                {"amount", episode.amount},
                                {"longest_ns", episode.longest.nanoseconds()},
                                {"faults", episode.faults},
                                {"occasion", episode.occasion}});
  return json;
}

RunFinding run_finding_from(const Json& json) {
  const std::span harms = std::span(kHarmNames).first(static_cast<std::size_t>(Harm::none));
  RunFinding finding{.kind = static_cast<Harm>(position_of(json.at("kind"), harms)),
                     .amount = json.at("amount"),
                     .total = json.at("total"),
                     .part = json.value("part", 0),
                     .from = Instant::nanoseconds(json.value("from_ns", std::int64_t{0})),
                     .until = Instant::nanoseconds(json.value("until_ns", Instant::max().nanoseconds())),
                     .profile = json.value("profile", decltype(RunFinding::profile)()),
                     .record = RecordId{json.at("record").get<std::uint64_t>()},
                     .mechanism = mechanism_from(json)};
  for (const auto& [key, length] : kFindingDurations) finding.*length = Duration::nanoseconds(json.at(key));
  for (const auto& [key, text] : kFindingTexts) finding.*text = json.value(key, "");
  for (const auto& [key, flag] : kFindingFlags) finding.*flag = json.value(key, false);
  for (const Json& one : json.value("limits", Json::array()))
    finding.overdue_after[one.at("operation")] = Duration::nanoseconds(one.at("overdue_ns"));
  for (const Json& one : json.at("episodes"))
    finding.episodes.push_back({Instant::nanoseconds(one.at("begin_ns")), Instant::nanoseconds(one.at("last_ns")),
                                one.at("amount"), Duration::nanoseconds(one.value("longest_ns", std::int64_t{0})),
                                one.at("faults").get<std::vector<std::string>>(), one.at("occasion")});
  finding.source = source_of(finding);
  if (!finding.series.empty() && find_metric(finding.series) == nullptr)
    throw std::invalid_argument("a finding has an unknown metric");

  // The results of earlier releases lack these keys, and name their faults by timing.
  const Episode* main = finding.largest_episode();
  finding.faults = json.value("faults", main != nullptr ? main->faults : std::vector<std::string>());
  finding.basis = static_cast<RunFinding::Basis>(
      position_of(json.value("basis", finding.occasion.empty() ? "none" : "timing"), kBasisNames));
  if (!json.contains("why")) finding.why = why_text(finding);
  return finding;
}

}  // namespace orrery
