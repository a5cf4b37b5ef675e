#include "apps/cli/inspect/command_diff.h"

#include <algorithm>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "apps/cli/inspect/run_queries.h"
#include "patterns/registry.h"
#include "run/metrics.h"
#include "run/run_file/causes.h"
#include "run/run_file/diff.h"

namespace orrery::cli {

namespace {

using run_file::RunFile;

// How much of each run's story after the divergence is told.
constexpr std::size_t kNotesTold = 12;
constexpr std::size_t kCausesTold = 4;

std::string run_text(const RunFile& run) {
  const run_file::Head& head = run.head();
  std::string text = fmt::format("{}, seed {}", head.scenario, head.seed);
  if (!head.variant.empty()) text += ", variant " + head.variant;
  for (const auto& [path, value] : head.overrides) text += fmt::format(", {}={}", path, value);
  return text;
}

// The event at which a run goes its own way, under the causes that lead to it.
void print_parting(const RunFile& run, const std::optional<run_file::Event>& event, const Paint& paint) {
  if (!event) {
    print("  the run ends before this event\n");
    return;
  }
  run_file::EventTeller teller(run);
  const Columns columns = columns_for(run);
  const run_file::Chain chain = run_file::chain_of(run, event->record.id, kCausesTold);
  for (const run_file::Cause& cause : chain.causes) {
    const std::string line = event_line(columns, cause.event, teller.tell(cause.event), paint);
    print((cause.event.record.id == event->record.id ? line : paint.faint(line)) + "\n");
  }
}

void print_sequel(const RunFile& run, RecordId from, const Paint& paint) {
  const std::vector<run_file::Note> notes = run.notes(from, run.last());
  const Columns columns = columns_for(run);
  for (std::size_t i = 0; i < std::min(notes.size(), kNotesTold); ++i)
    print(fmt::format("{:>14}  {}  {}\n", to_text(notes[i].time, columns.step),
                      paint.bold(padded(notes[i].who, columns.who)), paint.tone(notes[i].tone, notes[i].text)));
  if (notes.size() > kNotesTold) print(fmt::format("  and {} more lines\n", notes.size() - kNotesTold));
  if (notes.empty()) print("  no narrated events\n");
}

void print_metrics(const RunFile& a, const RunFile& b, const Paint& paint) {
  const auto of_a = a.result();
  const auto of_b = b.result();
  if (!of_a || !of_b) {
    print("\nOne of the runs is incomplete, so the metrics cannot be compared.\n");
    return;
  }
  const auto differences = run_file::differences(*of_a, *of_b);
  print(fmt::format("\n{}\n", paint.bold("Metrics that differ")));
  if (differences.empty()) print("  none\n");
  for (const run_file::MetricDifference& one : differences) {
    const Metric* declared = find_metric(one.name);
    const std::string name = fmt::format("{}{}{}", one.name, one.statistic.empty() ? "" : " ", one.statistic);
    print(fmt::format("  {:<28}{:<16}{:>14}{:>14}\n", name, one.of.empty() ? "" : "of " + one.of,
                      figure_text(declared->unit, one.a), figure_text(declared->unit, one.b)));
  }
}

ExitCode print_diff_json(const RunFile& a, const RunFile& b) {
  using Json = nlohmann::ordered_json;
  const auto parting = run_file::find_divergence(a, b);
  Json json{{"same", !parting}, {"divergence", nullptr}, {"metrics", nullptr}};
  if (parting)
    json["divergence"] = {{"event", static_cast<std::uint64_t>(parting->at)},
                          {"a", parting->a ? event_object(a, *parting->a) : Json()},
                          {"b", parting->b ? event_object(b, *parting->b) : Json()}};
  const auto of_a = a.result();
  const auto of_b = b.result();
  if (of_a && of_b) {
    json["metrics"] = Json::array();
    const auto number = [](std::optional<double> value) { return value ? Json(*value) : Json(); };
    for (const run_file::MetricDifference& one : run_file::differences(*of_a, *of_b))
      json["metrics"].push_back({{"name", one.name},
                                 {"statistic", one.statistic},
                                 {"of", one.of},
                                 {"unit", base_unit_text(find_metric(one.name)->unit)},
                                 {"a", number(one.a)},
                                 {"b", number(one.b)}});
  }
  print_json(json);
  return parting ? ExitCode::failed : ExitCode::held;
}

}  // namespace

ExitCode diff(const DiffOptions& options) {
  const auto a = open_run(options.a, "diff");
  const auto b = open_run(options.b, "diff");
  if (!a || !b) return ExitCode::bad_input;
  return reading("diff", fmt::format("{} or {}", options.a, options.b), [&] {
    if (options.json) return print_diff_json(*a, *b);
    const Paint paint(wants_color(options.color));
    print(fmt::format("a  {}  {}\nb  {}  {}\n\n", options.a, paint.faint(run_text(*a)), options.b,
                      paint.faint(run_text(*b))));
    const auto parting = run_file::find_divergence(*a, *b);
    if (!parting) {
      print(fmt::format("The runs are the same, event for event: {} events.\n", static_cast<std::uint64_t>(a->last())));
      return ExitCode::held;
    }
    if (parting->is_internal) {
      print(fmt::format("The runs differ only in internal numbers, such as those of timers, from event #{} on.\n",
                        static_cast<std::uint64_t>(parting->at)));
      print_metrics(*a, *b, paint);
      return ExitCode::failed;
    }
    print(fmt::format("{}\n", paint.bold(fmt::format("They are the same up to event #{}; then in a",
                                                     static_cast<std::uint64_t>(parting->at) - 1))));
    print_parting(*a, parting->a, paint);
    print(fmt::format("{}\n", paint.bold("and in b")));
    print_parting(*b, parting->b, paint);
    print(fmt::format("\n{}\n", paint.bold("What followed in a")));
    print_sequel(*a, parting->at, paint);
    print(fmt::format("\n{}\n", paint.bold("What followed in b")));
    print_sequel(*b, parting->at, paint);
    print_metrics(*a, *b, paint);
    return ExitCode::failed;
  });
}

}  // namespace orrery::cli
