#include "apps/cli/replay/command_replay.h"

#include <algorithm>
#include <limits>
#include <map>
#include <set>
#include <span>
#include <vector>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "apps/cli/inspect/run_queries.h"
#include "base/core/value_text.h"
#include "base/text/json.h"
#include "base/text/quoted.h"
#include "patterns/event_sourcing/time_travel.h"
#include "run/run_file/stored_events.h"
#include "run/text_table.h"
#include "study/experiment/report/report.h"

namespace orrery::cli {

namespace {

using run_file::RunFile;

// What is asked for, read.
struct Question {
  NodeId store = kNoNode;
  std::optional<std::int64_t> stream;
  RecordId last{};
  std::int64_t position = std::numeric_limits<std::int64_t>::max();  // of the last event that counts
  std::optional<Alteration> alteration;
};

tl::expected<std::int64_t, std::string> read_whole_number(std::string_view what, const std::string& text) {
  const auto number = read_integer(text);
  if (!number) return tl::unexpected(fmt::format("{}: {}", what, number.error().text));
  return *number;
}

tl::expected<NodeId, std::string> read_store(const RunFile& run, const std::string& text) {
  const std::vector<NodeId> stores = run_file::event_stores(run);
  if (stores.empty()) return tl::unexpected(std::string("this run has no event store to replay"));
  if (text.empty()) return stores.front();
  const auto store = read_node(run, text);
  if (store && std::find(stores.begin(), stores.end(), *store) == stores.end())
    return tl::unexpected(
        fmt::format("--store: {} is not an event store; try {}", text, run.node_name(stores.front())));
  return store;
}

// "4" leaves version 4 out, "4=100" has it say 100.
tl::expected<std::optional<Alteration>, std::string> read_alteration(const ReplayOptions& options) {
  if (options.without.empty() && options.change.empty()) return std::nullopt;
  if (!options.without.empty() && !options.change.empty())
    return tl::unexpected(std::string("use either --without or --change, not both"));
  if (!options.without.empty())
    return read_whole_number("--without", options.without).map([](std::int64_t version) {
      return std::optional(Alteration{version});
    });
  const std::size_t sign = find_unquoted(options.change, "=");
  if (sign == std::string::npos)
    return tl::unexpected(fmt::format("--change: expected VERSION=VALUE, such as 4=100, found '{}'", options.change));
  const auto version = read_whole_number("--change", options.change.substr(0, sign));
  if (!version) return tl::unexpected(version.error());
  const auto value = read_whole_number("--change", options.change.substr(sign + 1));
  if (!value) return tl::unexpected(value.error());
  return std::optional(Alteration{*version, *value});
}

tl::expected<Question, std::string> read_question(const RunFile& run, const ReplayOptions& options) {
  Question asked;
  const auto store = read_store(run, options.store);
  if (!store) return tl::unexpected(store.error());
  asked.store = *store;
  if (!options.stream.empty()) {
    const auto stream = read_whole_number("aggregate id", options.stream);
    if (!stream) return tl::unexpected(stream.error());
    asked.stream = *stream;
  }
  const auto at = read_time("--at", options.at);
  if (!at) return tl::unexpected(at.error());
  asked.last = *at ? run.last_until(**at) : run.last();
  if (!options.position.empty()) {
    const auto position = read_whole_number("--position", options.position);
    if (!position) return tl::unexpected(position.error());
    if (*position < 0) return tl::unexpected(fmt::format("--position: must be at least 0, found {}", *position));
    asked.position = *position;
  }
  const auto alteration = read_alteration(options);
  if (!alteration) return tl::unexpected(alteration.error());
  asked.alteration = *alteration;
  if (asked.alteration && !asked.stream)
    return tl::unexpected(std::string("--without and --change require an aggregate id after the run file"));
  return asked;
}

nlohmann::ordered_json step_json(const RunFile& run, const TravelStep& step) {
  nlohmann::ordered_json json{{"position", step.commit.position},
                              {"version", step.commit.version},
                              {"time_ns", step.commit.time.nanoseconds()},
                              {"event", static_cast<std::uint64_t>(step.commit.made)},
                              {"what", step.commit.event().what.text()},
                              {"value", step.commit.value},
                              {"writer", run.node_name(step.commit.writer)},
                              {"state", step.state}};
  if (!step.fault.empty()) json["fault"] = step.fault;
  if (!step.altered_state.empty()) json["altered_state"] = step.altered_state;
  return json;
}

void print_steps(const RunFile& run, const std::vector<TravelStep>& steps, const Paint& paint) {
  TableRows table;
  const bool is_altered = !steps.back().altered_state.empty();
  table.push_back(
      {"version", "position", "time", "#", "event", "written by", "state", is_altered ? "altered state" : "", ""});
  for (const TravelStep& step : steps) {
    const StoredEvent event = step.commit.event();
    table.push_back({fmt::format("{}", event.version), fmt::format("{}", step.commit.position),
                     to_text(step.commit.time), fmt::format("#{}", static_cast<std::uint64_t>(step.commit.made)),
                     fmt::format("{} {}", event.what.text(), event.value),
                     std::string(run.node_name(step.commit.writer)), step.state, step.altered_state,
                     step.fault.empty() ? "" : "<- it " + step.fault});
  }
  print(table_text(table));
  const auto wrong =
      std::find_if(steps.begin(), steps.end(), [](const TravelStep& step) { return !step.fault.empty(); });
  if (wrong == steps.end()) return;
  print(paint.bold(fmt::format("\nThe first invalid event is version {}. `orrery why {} {}` shows its causes.\n",
                               wrong->commit.version, experiment::shell_word(run.path()),
                               static_cast<std::uint64_t>(wrong->commit.made))));
}

// Every entity in a line.
// The latest step of each aggregate.
nlohmann::ordered_json entities_json(const run_file::RunFile& run, std::span<const Commit> log) {
  std::set<std::int64_t> keys;
  for (const Commit& recorded : log) keys.insert(recorded.entity);
  nlohmann::ordered_json list = nlohmann::ordered_json::array();
  for (const std::int64_t key : keys) {
    list.push_back(step_json(run, travel(log, key).back()));
    list.back()["aggregate"] = key;
  }
  return list;
}

void print_entities(std::span<const Commit> log) {
  std::map<std::int64_t, std::vector<TravelStep>> entities;
  for (const Commit& recorded : log) entities.try_emplace(recorded.entity);
  TableRows table;
  table.push_back({"aggregate", "version", "state", ""});
  for (auto& [key, steps] : entities) {
    steps = travel(log, key);
    const auto wrong =
        std::find_if(steps.begin(), steps.end(), [](const TravelStep& step) { return !step.fault.empty(); });
    table.push_back(
        {fmt::format("{}", key), fmt::format("{}", steps.back().commit.version), steps.back().state,
         wrong == steps.end() ? "" : fmt::format("<- wrong state since version {}", wrong->commit.version)});
  }
  print(table_text(table));
}

}  // namespace

ExitCode replay(const ReplayOptions& options) {
  const auto run = open_run(options.run, "replay");
  if (!run) return ExitCode::bad_input;
  return reading("replay", options.run, [&] {
    const auto asked = read_question(*run, options);
    if (!asked) {
      complain(asked.error(), "replay");
      return ExitCode::bad_input;
    }
    const std::vector<Commit> recorded = run_file::stored_events(*run, asked->store, asked->last);
    std::span<const Commit> log = recorded;
    if (asked->position < static_cast<std::int64_t>(log.size()))
      log = log.first(static_cast<std::size_t>(asked->position) + 1);
    if (options.json && (log.empty() || !asked->stream)) {
      print(dump_json(entities_json(*run, log), 2) + "\n");
      return ExitCode::held;
    }
    if (log.empty()) {
      print(fmt::format("{} had no events at that point.\n", run->node_name(asked->store)));
      return ExitCode::held;
    }
    if (!asked->stream) {
      print_entities(log);
      return ExitCode::held;
    }
    const std::vector<TravelStep> steps = travel(log, *asked->stream, asked->alteration);
    if (steps.empty()) {
      complain(
          fmt::format("{} had no events for aggregate {} at that point", run->node_name(asked->store), *asked->stream),
          "replay");
      return ExitCode::bad_input;
    }
    if (options.json) {
      nlohmann::ordered_json list = nlohmann::ordered_json::array();
      for (const TravelStep& step : steps) list.push_back(step_json(*run, step));
      print(dump_json(list, 2) + "\n");
    } else {
      print_steps(*run, steps, Paint(wants_color(options.color)));
    }
    return ExitCode::held;
  });
}

}  // namespace orrery::cli
