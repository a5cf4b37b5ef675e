#include "run/harm_json.h"

#include <algorithm>
#include <stdexcept>

#include <nlohmann/json.hpp>

#include "run/findings/text.h"
#include "run/harm_watch.h"
#include "run/outcome.h"

namespace orrery {

namespace {

constexpr std::string_view kHarmStatuses[] = {"unaccepted", "accepted", "bounded"};

HarmName harm_name_from(const std::string& text) {
  const std::optional<HarmName> name = read_harm_name(text);
  if (!name) throw std::invalid_argument("unknown harm '" + text + "'");
  return *name;
}

RunHarm harm_from(const nlohmann::ordered_json& json) {
  const auto* status = std::ranges::find(kHarmStatuses, json.at("status").get<std::string>());
  if (status == std::end(kHarmStatuses)) throw std::invalid_argument("unknown status of a harm");
  return {harm_name_from(json.at("name")),
          json.at("metric"),
          json.at("amount"),
          json.at("text"),
          static_cast<RunHarm::Status>(status - std::begin(kHarmStatuses)),
          json.at("example"),
          Instant::nanoseconds(json.at("time_ns")),
          RecordId{json.at("record").get<std::uint64_t>()}};
}

// A stored result without `harms` keeps the verdict that it had, so its harms count as accepted.
void migrate_harms(RunResult& result) {
  const RunOutcome outcome = run_outcome(Scenario(), result);
  for (const CostPart& part : outcome.parts) {
    if (light_of(part.cost, outcome.level(part.cost)) != Light::red) continue;
    const auto finding = std::ranges::find_if(result.findings, [&](const RunFinding& one) {
      return one.subject == part.group && cost_of(one) == part.cost && one.evidence == part.key;
    });
    if (part.cost == Cost::failed)
      result.harms.push_back({{SevereHarm::failed_requests, part.group},
                              "success_rate",
                              part.amount,
                              cost_text(outcome, Cost::failed),
                              RunHarm::Status::accepted});
    else if (finding != result.findings.end() && finding->kind != Harm::violation)
      result.harms.push_back({{severe_harm_of(finding->kind, part.key).value_or(SevereHarm::wrong_data), part.group},
                              part.key,
                              part.amount,
                              part.text,
                              RunHarm::Status::accepted});
  }
}

}  // namespace

void add_harms_json(const RunResult& result, nlohmann::ordered_json& json) {
  json["harms"] = nlohmann::ordered_json::array();
  for (const RunHarm& harm : result.harms)
    json["harms"].push_back({{"name", harm.name.text()},
                             {"status", kHarmStatuses[static_cast<std::size_t>(harm.status)]},
                             {"metric", harm.metric},
                             {"amount", harm.amount},
                             {"text", harm.text},
                             {"example", harm.example},
                             {"time_ns", harm.time.nanoseconds()},
                             {"record", number(harm.record)}});
  for (const HarmName& name : result.accepted) json["accept"].push_back(name.text());
  if (result.is_stage) json["stage"] = true;
  for (const UntestedFault& fault : result.untested)
    json["untested_faults"].push_back({{"id", fault.id}, {"text", fault.text}, {"optional", fault.is_optional}});
}

void read_harms_json(const nlohmann::ordered_json& json, RunResult& result) {
  if (!json.contains("harms")) return migrate_harms(result);
  const auto none = nlohmann::ordered_json::array();
  for (const auto& harm : json.at("harms")) result.harms.push_back(harm_from(harm));
  for (const auto& name : json.value("accept", none)) result.accepted.push_back(harm_name_from(name));
  result.is_stage = json.value("stage", false);
  for (const auto& fault : json.value("untested_faults", none))
    result.untested.push_back({fault.at("id"), fault.at("text"), fault.at("optional")});
}

}  // namespace orrery
