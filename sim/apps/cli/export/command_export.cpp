#include "apps/cli/export/command_export.h"

#include <algorithm>

#include <fmt/format.h>

#include "apps/cli/common/loading.h"
#include "apps/cli/dispatch/named_output.h"
#include "apps/cli/export/exports.h"
#include "base/core/value_text.h"
#include "base/text/words.h"
#include "bridges/export/catalog.h"
#include "bridges/export/exported_calls.h"
#include "parts/kit/program_binding.h"
#include "study/experiment/seeds.h"

namespace orrery::cli {

namespace {

struct NamedCall {
  const Group* caller;
  const Call* call;
};

using Calls = std::vector<std::pair<std::string, NamedCall>>;

// "browser.shop, shop.payments": every call that the scenario has.
Calls calls_of(const Scenario& scenario) {
  Calls calls;
  for (const Group& group : scenario.groups)
    for (const Call& call : group.values.calls()) calls.push_back({group.name + "." + call.target, {&group, &call}});
  return calls;
}

std::vector<std::string_view> names_of(const Calls& calls) {
  std::vector<std::string_view> names;
  for (const auto& known : calls) names.push_back(known.first);
  return names;
}

const SettingsFormat* find_format(std::string_view name) {
  const auto& formats = settings_formats();
  const auto format =
      std::find_if(formats.begin(), formats.end(), [&](const SettingsFormat& known) { return known.name == name; });
  return format == formats.end() ? nullptr : &*format;
}

// What to say where no call is named: those of the scenario, if it is one.
std::string missing_call(const ExportOptions& options) {
  const std::string needed =
      fmt::format("--to {} writes the settings of one call of a scenario: name it with --call", options.to);
  const auto scenario = load(options.scenario, options.variant, options.set);
  const Calls calls = scenario ? calls_of(*scenario) : Calls();
  if (calls.empty()) return needed + " CALLER.TARGET";
  return fmt::format("{}; the calls are {}", needed, fmt::join(names_of(calls), ", "));
}

std::string shown_name(const ExportOptions& options) {
  return options.variant.empty() ? options.scenario : options.scenario + ", variant " + options.variant;
}

ExitCode write_settings(const ExportOptions& options, const std::string& text) {
  const auto written = write_output("-o", options.output, text);
  return written ? ExitCode::held : refuse("export", written.error());
}

ExitCode export_settings(const ExportOptions& options) {
  const SettingsFormat* format = find_format(options.to);
  if (format == nullptr) {
    std::vector<std::string_view> names;
    for (const SettingsFormat& known : settings_formats()) names.push_back(known.name);
    return refuse("export", fmt::format("--to takes {}, found '{}'{}", fmt::join(names, " or "), options.to,
                                        suggestion(options.to, names)));
  }
  if (options.call.empty() && format->text_of_routes == nullptr) return refuse("export", missing_call(options));
  const auto scenario = load(options.scenario, options.variant, options.set);
  if (!scenario) {
    complain_text(scenario.error());
    return ExitCode::bad_input;
  }
  if (options.call.empty()) {
    const std::vector<ExportedCall> routes = routes_of_facade(shown_name(options), *scenario);
    return routes.empty() ? refuse("export", missing_call(options))
                          : write_settings(options, format->text_of_routes(routes));
  }
  const auto calls = calls_of(*scenario);
  const auto asked =
      std::find_if(calls.begin(), calls.end(), [&](const auto& known) { return known.first == options.call; });
  if (asked == calls.end()) {
    const std::vector<std::string_view> names = names_of(calls);
    if (names.empty()) return refuse("export", fmt::format("{} has no calls", options.scenario));
    return refuse("export", fmt::format("--call takes CALLER.TARGET, in this scenario {}; found '{}'{}",
                                        fmt::join(names, ", "), options.call, suggestion(options.call, names)));
  }
  const auto& [caller, call] = asked->second;
  return write_settings(options, format->text(exported_call(shown_name(options), *scenario, *caller, *call)));
}

}  // namespace

ExitCode export_any(const ExportOptions& options) {
  if (options.all_events && (options.to != "html" || lesson::names_lessons(options.scenario)))
    return refuse("export", "--all-events needs --to html, and a run or a scenario");
  if (!options.at.empty() && options.to != "svg")
    return refuse("export", "--at needs --to svg: the other formats do not show a single moment");
  const bool is_traces = options.to == kTracesFormatName && options.call.empty();
  if (!options.start.empty() && !is_traces) return refuse("export", "--start needs --to otlp");
  if (options.to == "site") return export_site(options);
  if (lesson::names_lessons(options.scenario)) return export_lessons(options);
  if (options.to == "gift" || options.to == "runs")
    return refuse("export", fmt::format("--to {} needs a lesson, but {} is none", options.to, options.scenario));
  if (!options.seeds.empty() && !is_traces)
    return refuse("export", "--seed and --seeds apply only to lessons and --to otlp");
  if (options.to != "html" && options.to != "svg" && (!options.more_runs.empty() || options.all_variants))
    return refuse("export", "several runs and --all-variants need --to html or svg");
  if (const auto chosen = experiment::read_seeds(options.seeds))
    return chosen->count() == 1 ? export_traces(options, (*chosen)[0]) : refuse("export", "--to otlp takes one seed");
  if (options.call.empty() && find_format(options.to) == nullptr) return export_run(options);
  if (!bound_programs().empty())
    return refuse("export", "--node needs --to html: the policies of a call are exported without a run");
  return export_settings(options);
}

}  // namespace orrery::cli
