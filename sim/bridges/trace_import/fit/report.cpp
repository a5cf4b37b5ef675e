#include "bridges/trace_import/fit/report.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "base/input/input_report.h"
#include "base/text/safe_text.h"
#include "bridges/trace_import/reading/tallies.h"
#include "parts/kit/captions.h"

namespace orrery::trace_import {

namespace {

using Json = nlohmann::ordered_json;

std::string deviation_text(std::int64_t recorded, std::int64_t simulated) {
  if (recorded <= 0) return "higher";
  return fmt::format("{:+.0f}%", 100 * static_cast<double>(simulated - recorded) / static_cast<double>(recorded));
}

std::string verdict_cell(const OperationFit& fit) {
  if (fit.verdict() == FitVerdict::not_simulated) return fit.group.empty() ? "not in the draft" : "not simulated";
  std::string differences;
  if (fit.p50_differs()) differences += ", p50 " + deviation_text(fit.recorded.p50, fit.simulated.p50);
  if (fit.p99_differs()) differences += ", p99 " + deviation_text(fit.recorded.p99, fit.simulated.p99);
  if (fit.errors_differ()) differences += ", errors";
  if (fit.verdict() == FitVerdict::few_traces) return "few traces" + differences;
  return differences.empty() ? "✓" : "✗" + differences.substr(1);
}

Json figures_json(const CallFigures& figures, bool has_tail) {
  Json json;
  if (figures.calls == 0) return json;
  json["calls"] = figures.calls;
  json["p50_ns"] = figures.p50;
  json["p99_ns"] = has_tail ? Json(figures.p99) : Json();
  json["error_rate"] = figures.error_rate();
  return json;
}

Json operation_json(const OperationFit& fit) {
  constexpr const char* kVerdicts[] = {"fits", "differs", "few_traces", "not_simulated"};
  return {{"service", fit.service},
          {"operation", fit.operation},
          {"group", fit.group},
          {"handlers", fit.handlers},
          {"entry", fit.is_entry},
          {"traces", fit.traces},
          {"recorded", figures_json(fit.recorded, fit.has_tail())},
          {"simulated", figures_json(fit.simulated, fit.has_tail())},
          {"verdict", kVerdicts[static_cast<std::size_t>(fit.verdict())]},
          {"cells", fit_cells(fit)}};
}

std::string call_text(const CallFit& call) {
  const std::string caller = call.is_orphan ? "(missing caller)" : call.is_entry() ? "(entry)" : call.caller;
  return single_line(call_name(caller, call.service, call.operation));
}

std::string rate_pair(const CallFit& call) {
  const auto text = [](double rate) { return rate < 100 ? fmt::format("{:.3g}", rate) : fmt::format("{:.0f}", rate); };
  return fmt::format("{} / {}", text(call.recorded_rate), text(call.simulated_rate));
}

std::string call_deviation(const CallFit& call) {
  if (call.simulated_rate == 0) return "missing";
  if (call.recorded_rate == 0) return "not recorded";
  return fmt::format("{:+.0f}%", 100 * (call.simulated_rate / call.recorded_rate - 1));
}

Json call_json(const CallFit& call) {
  constexpr const char* kVerdicts[] = {"agrees", "differs", "too_rare"};
  const auto text_or_null = [](const std::string& text) { return text.empty() ? Json() : Json(text); };
  return {{"caller", text_or_null(call.caller)},
          {"service", call.service},
          {"operation", text_or_null(call.operation)},
          {"entry", call.is_entry()},
          {"count", call.count},
          {"recorded_rate", call.recorded_rate},
          {"simulated_rate", call.simulated_rate},
          {"verdict", kVerdicts[static_cast<std::size_t>(call.verdict)]},
          {"cells", call_cells(call)}};
}

Json structure_json(const ImportReport& report) {
  Json json{{"verdict", report.calls.empty()        ? "unknown"
                        : structure_differs(report) ? "differs"
                                                    : "agrees"},
            {"text", structure_sentence(report)},
            {"columns", call_columns()},
            {"calls", Json::array()},
            {"guessed", Json::array()},
            {"dropped", Json::array()}};
  for (const CallFit& call : report.calls) json["calls"].push_back(call_json(call));
  for (const Tally& tally : report.tallies)
    for (const TallyPart& part : tally.parts)
      json[tally.is_left_out ? "dropped" : "guessed"].push_back(
          {{"key", tally.key}, {"call", part.name}, {"count", part.count}});
  return json;
}

// The check cannot see a wrong guess, so its verdict says whether there are any.
std::string caveat_sentence(const std::vector<Tally>& tallies) {
  std::int64_t guesses = 0, dropped = 0;
  for (const Tally& tally : tallies) {
    if (tally.is_guess) guesses += tally.named();
    if (tally.is_left_out) dropped += tally.named();
  }
  std::string deeds;
  if (guesses > 0) deeds = fmt::format("made {} {}", guesses, guesses == 1 ? "guess" : "guesses");
  if (dropped > 0) deeds += fmt::format("{}left out {}", guesses > 0 ? " and " : "", counted_noun(dropped, "span"));
  return deeds.empty() ? "" : fmt::format(" The import {}; see the notes.", deeds);
}

std::string own_load_sentence(const ImportReport& report) {
  std::size_t judged = 0, medians = 0, tails_judged = 0, tails = 0, errors = 0;
  for (const OperationFit& fit : report.operations) {
    if (fit.traces < kFitTracesMin) continue;
    ++judged;
    if (fit.has_tail()) ++tails_judged;
    if (fit.verdict() == FitVerdict::not_simulated) continue;
    if (!fit.p50_differs()) ++medians;
    if (fit.has_tail() && !fit.p99_differs()) ++tails;
    if (fit.errors_differ()) ++errors;
  }
  if (judged == 0) return fmt::format("No operation has {} traces, so the fit cannot be judged.", kFitTracesMin);
  std::string text = fmt::format("The draft is within {:.0f}% for {} of {} at p50", 100 * kFitTolerance, medians,
                                 counted_noun(judged, "operation"));
  text += tails_judged > 0 ? fmt::format(", and for {} of {} at p99.", tails, tails_judged) : ".";
  if (errors > 0) text += fmt::format(" The error rate differs for {}.", errors);
  if (const std::size_t others = report.operations.size() - judged; others > 0)
    text += fmt::format(" {} more {} fewer than {} traces.", others, others == 1 ? "has" : "have", kFitTracesMin);
  return text;
}

std::string other_load_sentence(const LoadFit& load) {
  const OperationFit* busiest = nullptr;
  std::size_t misses = 0;
  for (const OperationFit& fit : load.entries) {
    if (fit.verdict() == FitVerdict::fits) continue;
    ++misses;
    if (busiest == nullptr || fit.traces > busiest->traces) busiest = &fit;
  }
  const std::string where = fmt::format("the load of {} ({})", load_text(load.draft), load.source);
  if (busiest == nullptr) return fmt::format("The draft matches the entry points at {}.", where);
  return fmt::format("The draft does not predict {}: it is wrong for {} of {} ({} {}).", where, misses,
                     counted_noun(load.entries.size(), "entry point"), single_line(busiest->operation),
                     verdict_cell(*busiest));
}

}  // namespace

std::vector<std::string> fit_columns() { return {"Operation", "Traces", "p50", "p99", "Errors", "Fit"}; }

std::vector<std::string> fit_cells(const OperationFit& operation) {
  const CallFigures &recorded = operation.recorded, &simulated = operation.simulated;
  const auto pair = [&](MetricUnit unit, double first, double second) {
    return fmt::format("{} / {}", short_figure(unit, first), simulated.calls > 0 ? short_figure(unit, second) : "-");
  };
  return {single_line(fmt::format("{}: {}", operation.service, operation.operation)),
          std::to_string(operation.traces),
          pair(MetricUnit::duration, recorded.p50, simulated.p50),
          operation.has_tail() ? pair(MetricUnit::duration, recorded.p99, simulated.p99) : "-",
          pair(MetricUnit::percent, recorded.error_rate(), simulated.error_rate()),
          verdict_cell(operation)};
}

std::vector<std::string> call_columns() { return {"Call", "Count", "Per second", "Fit"}; }

std::vector<std::string> call_cells(const CallFit& call) {
  return {call_text(call), std::to_string(call.count), rate_pair(call),
          call.verdict == CallVerdict::differs  ? "✗ " + call_deviation(call)
          : call.verdict == CallVerdict::agrees ? "✓"
                                                : "too rare"};
}

bool structure_differs(const ImportReport& report) {
  return std::ranges::count(report.calls, CallVerdict::differs, &CallFit::verdict) > 0;
}

std::string structure_sentence(const ImportReport& report) {
  if (report.calls.empty()) return "";
  const auto count = [&](CallVerdict verdict) { return std::ranges::count(report.calls, verdict, &CallFit::verdict); };
  const std::string judged = counted_noun(std::ssize(report.calls) - count(CallVerdict::too_rare), "call");
  std::string text =
      fmt::format("The draft's rates agree with the spans for {} of {}.", count(CallVerdict::agrees), judged);
  if (structure_differs(report)) {
    const CallFit& worst = *std::ranges::max_element(report.calls, {}, [](const CallFit& call) {
      return call.verdict == CallVerdict::differs ? std::abs(call.simulated_rate - call.recorded_rate) : 0;
    });
    text = fmt::format("The draft's rates differ from the spans for {} of {}, most for {} ({}).",
                       count(CallVerdict::differs), judged, call_text(worst), call_deviation(worst));
    if (report.has_incident) text += " The spans include an incident, which the draft leaves out.";
  }
  if (const auto rare = count(CallVerdict::too_rare); rare > 0)
    text += fmt::format(" {} more {} too rare to judge.", rare, rare == 1 ? "is" : "are");
  return text + caveat_sentence(report.tallies);
}

std::string fit_sentence(const ImportReport& report) {
  if (report.run_error) return "The draft could not be run, so its fit is unknown.";
  std::string text = own_load_sentence(report);
  for (const LoadFit& load : report.other_loads) text += " " + other_load_sentence(load);
  return text;
}

Json import_json(const ImportReport& report) {
  Json json{{"traces", report.traces},     {"spans", report.spans},  {"summary", report.summary},
            {"fit", fit_sentence(report)}, {"legend", kFitLegend},   {"columns", fit_columns()},
            {"operations", Json::array()}, {"notes", Json::array()}, {"left_out", Json::object()},
            {"corrected", Json::object()}};
  for (const OperationFit& operation : report.operations) json["operations"].push_back(operation_json(operation));
  if (structure_differs(report)) json["fit"] = structure_sentence(report) + " " + fit_sentence(report);
  json["structure"] = structure_json(report);
  json["other_loads"] = Json::array();
  for (const LoadFit& load : report.other_loads) {
    json["other_loads"].push_back({{"rate", load.draft.rate()}, {"source", load.source}});
    for (const OperationFit& entry : load.entries)
      json["other_loads"].back()["operations"].push_back(operation_json(entry));
  }
  for (const ImportNote& note : report.notes)
    json["notes"].push_back({{"heading", note.heading}, {"items", note.items}});
  for (const Tally& tally : report.tallies) {
    Json& counts = json[tally.is_left_out ? "left_out" : "corrected"];
    counts[tally.key] = counts.value(tally.key, std::int64_t{0}) + tally.count;
  }
  if (report.run_error) json["run_error"] = report.run_error->text;
  json["file_name"] = report.file_name;
  json["scenario"] = report.scenario;
  return json;
}

}  // namespace orrery::trace_import
