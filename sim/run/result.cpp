#include "run/result.h"

#include <algorithm>
#include <cmath>
#include <limits>

#include <nlohmann/json.hpp>

#include "base/core/check.h"
#include "patterns/registry.h"
#include "run/data_json.h"
#include "run/finding_pipeline.h"
#include "run/harm_json.h"
#include "run/idle_faults.h"
#include "run/tone_text.h"
#include "scenario/migration/old_names.h"

namespace orrery {

namespace {

using Json = nlohmann::ordered_json;

// JSON knows no infinity: the text tells.
Json figure_json(const std::optional<double>& figure) {
  return figure && std::isfinite(*figure) ? Json(*figure) : Json(nullptr);
}

std::optional<double> figure_from(const Json& json) {
  if (!json.at("figure").is_null()) return json.at("figure").get<double>();
  if (json.at("text") == kNever) return std::numeric_limits<double>::infinity();
  return std::nullopt;
}

Json with_range(Json json, const std::optional<FigureRange>& range, const char* key = "unanswered") {
  if (!range) return json;
  json[key] = {{"count", range->unanswered}, {"low", figure_json(range->low)}, {"high", figure_json(range->high)}};
  if (range->failed > 0) json[key]["failed"] = range->failed;
  return json;
}

std::optional<FigureRange> range_from(const Json& json, const char* key = "unanswered") {
  if (!json.contains(key)) return std::nullopt;
  const Json& range = json.at(key);
  const auto end = [&](const char* which) {
    return range.at(which).is_null() ? std::numeric_limits<double>::infinity() : range.at(which).get<double>();
  };
  if (end("low") > end("high")) throw std::invalid_argument("a range ends before it begins");
  return FigureRange{end("low"), end("high"), range.at("count"), range.value("failed", std::int64_t{0})};
}

Json metric_json(const MetricFinding& metric) {
  const Metric* declared = find_metric(metric.name);
  ORRERY_CHECK(declared != nullptr, "metrics of the table");
  Json json{{"name", metric.name}};
  if (!metric.statistic.empty()) json["statistic"] = metric.statistic;
  if (!metric.of.empty()) json["of"] = metric.of;
  json["unit"] = base_unit_text(declared->unit);
  json["figure"] = figure_json(metric.figure);
  json["text"] = figure_text(declared->unit, metric.figure);
  if (metric.left_out > 0) json["left_out"] = metric.left_out;
  for (const auto& [low, high, count] : metric.buckets) json["buckets"].push_back({low, high, count});
  return with_range(with_range(std::move(json), metric.range), metric.range_with_failures, "with_failures");
}

Json load_json(const LoadFinding& load) {
  Json json{{"busiest", load.busiest}, {"utilization", load.utilisation}, {"growing_queues", Json::object()}};
  for (const auto& [group, rate] : load.growing) json["growing_queues"][group] = rate;
  if (load.is_of_cpu) json["is_of_cpu"] = true;
  if (!load.link.empty()) json.update({{"link", load.link}, {"link_utilization", load.link_utilisation}});
  return json;
}

LoadFinding load_from(const Json& stored) {
  Json json;
  for (const auto& item : stored.items())
    json[migration::current_name(migration::NameKind::metric, item.key())] = item.value();
  LoadFinding load{
      json.at("busiest"), json.at("utilization"), {}, json.value("link", ""), json.value("link_utilization", 0.0)};
  load.is_of_cpu = json.value("is_of_cpu", false);
  for (const auto& queue : json.at("growing_queues").items()) load.growing.emplace_back(queue.key(), queue.value());
  return load;
}

MetricFinding metric_from(const Json& json) {
  MetricFinding metric{json.at("name"), json.value("statistic", ""), json.value("of", ""), std::nullopt};
  if (find_metric(metric.name) == nullptr) throw std::invalid_argument("unknown metric '" + metric.name + "'");
  metric.figure = figure_from(json);
  metric.range = range_from(json);
  metric.range_with_failures = range_from(json, "with_failures");
  metric.left_out = json.value("left_out", 0.0);
  for (const Json& bucket : json.value("buckets", Json::array()))
    metric.buckets.push_back({bucket.at(0), bucket.at(1), bucket.at(2)});
  return metric;
}

Verdict verdict_from(const std::string& text) {
  for (const Verdict verdict : {Verdict::held, Verdict::failed, Verdict::undecided, Verdict::unchecked})
    if (text == verdict_text(verdict)) return verdict;
  throw std::invalid_argument("unknown verdict '" + text + "'");
}

MetricUnit unit_from(const Json& json) {
  using enum MetricUnit;
  for (const MetricUnit unit : {count, duration, bytes, memory, percent, rate, ratio})
    if (json.at("unit").get<std::string>() == base_unit_text(unit)) return unit;
  throw std::invalid_argument("unknown unit");
}

std::optional<double> number_from(const Json& json) {
  return json.is_null() ? std::nullopt : std::optional(json.get<double>());
}

void add_value(Json& json, const std::optional<double>& value) {
  json["value"] = figure_json(value);
  if (value && std::isinf(*value)) json["infinite"] = true;
}

std::optional<double> value_from(const Json& json) {
  return json.contains("infinite") ? std::numeric_limits<double>::infinity() : number_from(json.at("value"));
}

Json with_numbers(Json json, const JudgedValue& numbers) {
  json["unit"] = base_unit_text(numbers.unit);
  add_value(json, numbers.value);
  json["at_least"] = figure_json(numbers.at_least);
  json["at_most"] = figure_json(numbers.at_most);
  if (numbers.left_out > 0) json["left_out"] = numbers.left_out;
  if (const auto& operands = numbers.operands)
    json["operands"] = {{"unit", base_unit_text(operands->unit)},
                        {"value", figure_json(operands->value)},
                        {"than", figure_json(operands->than)}};
  return with_range(std::move(json), numbers.range);
}

// A result holds no comparisons, so there are no operands to read.
std::optional<JudgedValue> numbers_from(const Json& json) {
  if (!json.contains("unit")) return std::nullopt;
  return JudgedValue{.unit = unit_from(json),
                     .value = value_from(json),
                     .at_least = number_from(json.at("at_least")),
                     .at_most = number_from(json.at("at_most")),
                     .range = range_from(json),
                     .left_out = json.value("left_out", 0.0)};
}

Json measure_json(const MeasureFinding& measure) {
  Json json{{"measure", measure.text}, {"label", measure.label}, {"unit", base_unit_text(measure.unit)}};
  add_value(json, measure.value);
  if (measure.left_out > 0) json["left_out"] = measure.left_out;
  for (const auto& [begin, end, value] : measure.series) {
    Json point{{"begin_ns", begin.nanoseconds()}, {"end_ns", end.nanoseconds()}};
    add_value(point, value);
    json["series"].push_back(std::move(point));
  }
  return json;
}

MeasureFinding measure_from(const Json& json) {
  MeasureFinding measure{json.at("measure"), json.at("label"), unit_from(json), value_from(json),
                         json.value("left_out", 0.0)};
  for (const Json& point : json.value("series", Json::array()))
    measure.series.push_back(
        {Duration::nanoseconds(point.at("begin_ns")), Duration::nanoseconds(point.at("end_ns")), value_from(point)});
  return measure;
}

ExpectationFinding expectation_from(const Json& json) {
  return {json.at("claim"), json.at("line"), {verdict_from(json.at("verdict")), json.at("figure"), numbers_from(json)}};
}

template <class T, class ToJson>
Json list_json(const std::vector<T>& list, ToJson to_json_one) {
  Json json = Json::array();
  for (const T& item : list) json.push_back(to_json_one(item));
  return json;
}

template <class T, class FromJson>
std::vector<T> list_from(const Json& json, FromJson from_json_one) {
  std::vector<T> list;
  for (const Json& item : json) list.push_back(from_json_one(item));
  return list;
}

Json phase_json(const PhaseFinding& phase) {
  return Json{{"name", phase.name},
              {"begin_ns", phase.begin.nanoseconds()},
              {"end_ns", phase.end.nanoseconds()},
              {"metrics", list_json(phase.metrics, metric_json)}};
}

PhaseFinding phase_from(const Json& json) {
  return {json.at("name"), Instant::nanoseconds(json.at("begin_ns")), Instant::nanoseconds(json.at("end_ns")),
          list_from<MetricFinding>(json.at("metrics"), metric_from)};
}

Json breaker_json(const BreakerFinding& breaker) {
  return Json{{"node", breaker.node},
              {"on", breaker.on},
              {"opened_ns", breaker.opened.nanoseconds()},
              {"why", breaker.why},
              {"closed_ns", breaker.closed ? Json(breaker.closed->nanoseconds()) : Json(nullptr)},
              {"probings", breaker.probings}};
}

BreakerFinding breaker_from(const Json& json) {
  std::optional<Instant> closed;
  if (!json.at("closed_ns").is_null()) closed = Instant::nanoseconds(json.at("closed_ns"));
  return {json.at("node"), json.at("on"), Instant::nanoseconds(json.at("opened_ns")),
          json.at("why"),  closed,        json.at("probings")};
}

Json compared_json(const ComparedFigure& compared) {
  return with_range({{"line", compared.line}, {"figure", figure_json(compared.figure)}, {"text", compared.text}},
                    compared.range);
}

ComparedFigure compared_from(const Json& json) {
  return {json.at("line"), figure_from(json), json.at("text"), range_from(json)};
}

Json breaches_json(const std::vector<InvariantFinding::Breach>& breaches) {
  Json json = Json::array();
  for (const InvariantFinding::Breach& breach : breaches)
    json.push_back({{"time_ns", breach.time.nanoseconds()},
                    {"record", static_cast<std::uint64_t>(breach.record)},
                    {"node", breach.node},
                    {"text", breach.text}});
  return json;
}

std::vector<InvariantFinding::Breach> breaches_from(const Json& json) {
  std::vector<InvariantFinding::Breach> breaches;
  for (const Json& breach : json)
    breaches.push_back({Instant::nanoseconds(breach.at("time_ns")), breach.at("node"), breach.at("text"),
                        RecordId{breach.at("record").get<std::uint64_t>()}});
  return breaches;
}

Json invariant_json(const InvariantFinding& invariant) {
  return Json{{"name", invariant.name},
              {"claim", invariant.claim},
              {"exercised", invariant.exercised},
              {"violations", invariant.breach_count},
              {"first_violations", breaches_json(invariant.breaches)},
              {"doubts", invariant.doubt_count},
              {"first_doubts", breaches_json(invariant.doubts)},
              {"violation_expected", invariant.breach_is_expected},
              {"state", invariant.state_text()},
              {"not_promised_because", invariant.unpromised},
              {"restates_harm", invariant.restates_harm}};
}

InvariantFinding invariant_from(const Json& json) {
  return {json.at("name"),
          json.at("claim"),
          json.at("exercised"),
          breaches_from(json.at("first_violations")),
          json.at("violations"),
          breaches_from(json.at("first_doubts")),
          json.at("doubts"),
          json.at("violation_expected"),
          json.value("not_promised_because", ""),
          false,
          json.value("restates_harm", false)};
}

Json line_json(const StoryLine& line) {
  Json json{
      {"time_ns", line.time.nanoseconds()}, {"who", line.who}, {"text", line.text}, {"tone", tone_text(line.tone)}};
  if (line.is_warning) json["warning"] = true;
  if (line.is_output) json["output"] = true;
  return json;
}

StoryLine line_from(const Json& json) {
  const auto tone = tone_from(json.at("tone").get<std::string>());
  if (!tone) throw std::invalid_argument("unknown tone");
  return {Instant::nanoseconds(json.at("time_ns")),
          json.at("who"),
          *tone,
          Weight::story,
          json.at("text"),
          {},
          json.value("warning", false),
          false,
          json.value("output", false)};
}

Json fault_json(const FaultFinding& fault) {
  return Json{{"id", fault.id},
              {"verb", fault.verb},
              {"met", fault.met},
              {"text", contacts_text(fault)},
              {"drawn", fault.is_drawn}};
}

FaultFinding fault_from(const Json& json) {
  FaultFinding fault{json.at("id"), json.at("verb"), json.at("met"), json.at("drawn")};
  if (find_fault_verb(fault.verb) == nullptr) throw std::invalid_argument("unknown fault '" + fault.verb + "'");
  return fault;
}

Json program_json(const ProgramUse& program) {
  return Json{{"group", program.group},
              {"digest", program.digest},
              {"runtime", program.runtime},
              {"steps", program.steps},
              {"warnings", program.warnings}};
}

ProgramUse program_from(const Json& json) {
  return {json.at("group"), json.at("digest"), json.at("runtime"), json.at("steps"),
          json.at("warnings").get<std::vector<std::string>>()};
}

Json failure_json(const ProgramFailure& failure) {
  return Json{{"kind", failure.kind},
              {"node", failure.node},
              {"time_ns", failure.time.nanoseconds()},
              {"record", number(failure.event)},
              {"step", failure.step},
              {"handling", failure.handling},
              {"summary", failure.summary},
              {"details", failure.details}};
}

ProgramFailure failure_from(const Json& json) {
  return {json.at("kind"),
          json.at("node"),
          Instant::nanoseconds(json.at("time_ns")),
          RecordId{json.at("record").get<std::uint64_t>()},
          json.at("step"),
          json.at("handling"),
          json.at("summary"),
          json.at("details")};
}

}  // namespace

Json to_json(const ExpectationFinding& found) {
  Json json{{"claim", found.claim},
            {"line", found.line},
            {"figure", found.finding.figure},
            {"verdict", verdict_text(found.finding.verdict)}};
  return found.finding.numbers ? with_numbers(std::move(json), *found.finding.numbers) : json;
}

Json to_json(const RunResult& result) {
  Json overrides = Json::object();
  for (const auto& [path, text] : result.overrides) overrides[path] = text;
  Json json{
      {"scenario", result.scenario},
      {"title", result.title},
      {"variant", result.variant},
      {"seed", result.seed},
      {"set", std::move(overrides)},
      {"fingerprint", result.fingerprint},
      {"verdict", verdict_text(verdict_of(result))},
      {"end_ns", result.end.nanoseconds()},
      {"planned_end_ns", result.planned_end.nanoseconds()},
      {"records", result.records},
      {"findings", list_json(result.findings, run_finding_json)},
      {"metrics", list_json(result.metrics, metric_json)},
      {"phases", list_json(result.phases, phase_json)},
      {"breakers", list_json(result.breakers, breaker_json)},
      {"told", list_json(result.told, metric_json)},
      {"topics", list_json(result.topics, phase_json)},
      {"expectations", list_json(result.expectations, [](const ExpectationFinding& found) { return to_json(found); })},
      {"compared", list_json(result.compared, compared_json)},
      {"invariants", list_json(result.invariants, invariant_json)},
      {"data", data_json(result.data)},
      {"load", load_json(result.load)},
      {"story", list_json(result.story, line_json)}};
  add_harms_json(result, json);
  if (!result.measures.empty()) json["measures"] = list_json(result.measures, measure_json);
  if (!result.faults.empty()) json["faults"] = list_json(result.faults, fault_json);
  if (result.warm_up > Duration()) json["warm_up_ns"] = result.warm_up.nanoseconds();
  if (!result.run_file_error.empty()) json["run_file_error"] = result.run_file_error;
  if (!result.unmodelled.empty()) json["unmodelled"] = result.unmodelled;
  if (!result.programs.empty()) json["programs"] = list_json(result.programs, program_json);
  if (result.program_failure) json["program_failure"] = failure_json(*result.program_failure);
  return json;
}

tl::expected<RunResult, std::string> result_from_json(const Json& json) {
  try {
    RunResult result;
    result.scenario = json.at("scenario");
    result.title = json.at("title");
    result.variant = json.at("variant");
    result.seed = json.at("seed");
    for (const auto& [path, text] : json.at("set").items()) result.overrides.emplace_back(path, text);
    result.fingerprint = json.at("fingerprint");
    result.end = Instant::nanoseconds(json.at("end_ns"));
    result.planned_end = Instant::nanoseconds(json.at("planned_end_ns"));
    result.warm_up = Duration::nanoseconds(json.value("warm_up_ns", std::int64_t{0}));
    result.records = json.at("records");
    result.run_file_error = json.value("run_file_error", "");
    result.metrics = list_from<MetricFinding>(json.at("metrics"), metric_from);
    result.phases = list_from<PhaseFinding>(json.at("phases"), phase_from);
    result.breakers = list_from<BreakerFinding>(json.at("breakers"), breaker_from);
    result.told = list_from<MetricFinding>(json.at("told"), metric_from);
    result.topics = list_from<PhaseFinding>(json.at("topics"), phase_from);
    result.expectations = list_from<ExpectationFinding>(json.at("expectations"), expectation_from);
    result.measures = list_from<MeasureFinding>(json.value("measures", Json::array()), measure_from);
    result.faults = list_from<FaultFinding>(json.value("faults", Json::array()), fault_from);
    result.compared = list_from<ComparedFigure>(json.at("compared"), compared_from);
    result.invariants = list_from<InvariantFinding>(json.at("invariants"), invariant_from);
    if (json.contains("data")) result.data = data_from(json.at("data"));
    if (json.contains("load")) result.load = load_from(json.at("load"));
    result.story = list_from<StoryLine>(json.at("story"), line_from);
    result.unmodelled = json.value("unmodelled", std::vector<std::string>());
    result.programs = list_from<ProgramUse>(json.value("programs", Json::array()), program_from);
    if (json.contains("program_failure")) result.program_failure = failure_from(json.at("program_failure"));
    result.findings = json.contains("findings") ? list_from<RunFinding>(json.at("findings"), run_finding_from)
                                                : verdict_findings(result);
    read_harms_json(json, result);
    return result;
  } catch (const std::exception& wrong) {
    return tl::unexpected(std::string(wrong.what()));
  }
}

}  // namespace orrery
