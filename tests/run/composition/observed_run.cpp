#include "run/composition/observed_run.h"

#include <sys/mman.h>

#include <map>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <catch2/catch.hpp>

#include "parts/kit/program_binding.h"
#include "parts/protocol/digest.h"
#include "run/launch.h"
#include "run/ledger/audit.h"
#include "run/programs.h"
#include "run/run.h"
#include "scenario/loader.h"
#include "support/locations.h"

namespace orrery::test {

namespace {

class Watcher final : public Sink {
 public:
  Watcher(Observation& seen, std::string from, std::string to)
      : seen_(seen), from_(std::move(from)), to_(std::move(to)) {}

  bool wants_timers() const override { return true; }
  void on_start(const RunInfo& info) override { nodes_ = info.nodes; }
  void on_batch(const RecordBatch& batch) override {
    for (const Record& record : batch.records) follow(record);
    for (const TimerChange& timer : batch.timers)
      seen_.behaviour += static_cast<std::uint64_t>(timer.due.value_or(Instant()).nanoseconds());
  }

 private:
  bool is_in(NodeId node, const std::string& group) const {
    return index(node) < nodes_.size() && nodes_[index(node)].group == group;
  }

  void follow(const Record& record) {
    const auto is = [&](std::string_view name) { return record.name == name_id(name); };
    switch (record.kind) {
      case RecordKind::delivered:
        seen_.requests += is("Call") && is_in(record.peer, from_) && is_in(record.node, to_) ? 1 : 0;
        seen_.messages += is_in(record.peer, to_) && is_in(record.node, from_) ? 1 : 0;
        break;
      case RecordKind::event:
        if (!is_in(record.node, from_)) break;
        seen_.given_up += is("gave_up") ? 1 : 0;
        seen_.unhealthy += is("health_check_failed") ? 1 : 0;
        seen_.processed += is("message_done") || is("effect_applied") ? 1 : 0;
        break;
      case RecordKind::ok: ++seen_.succeeded; break;
      case RecordKind::failed:
      case RecordKind::info: ++seen_.failed; break;
      case RecordKind::timer_fired:
      case RecordKind::state:
      case RecordKind::synced: break;
      default: return;
    }
    // Record::c numbers messages and timers.
    const std::int64_t digest = Digest()
                                    .add(record.time.nanoseconds())
                                    .add(index(record.node))
                                    .add(static_cast<std::int64_t>(record.name))
                                    .add(record.b)
                                    .value();
    seen_.behaviour += static_cast<std::uint64_t>(digest);
  }

  Observation& seen_;
  const std::string from_, to_;
  std::vector<RunInfo::NodeInfo> nodes_;
};

}  // namespace

tl::expected<Scenario, Diagnostics> load_contract(const std::string& text) {
  ScenarioText source;
  source.text = text;
  source.shown_name = source.name = "contract.yaml";
  return load_scenario_text(source, {});
}

ObservedRun observe(const std::string& text, const std::string& from, const std::string& to) {
  ObservedRun run;
  const auto scenario = load_contract(text);
  run.diagnostics = diagnostic_lines(scenario ? scenario->warnings : scenario.error());
  if (!scenario) {
    run.refusal = scenario.error().str();
    return run;
  }
  run.warnings = scenario->warnings.str();
  std::vector<ProgramBinding> bindings;
  for (const std::string& group : program_groups(*scenario))
    bindings.push_back({group, ORRERY_SOURCE_DIR "/tests/run/composition/relay.py"});
  CHECK(bind_programs(bindings));
  // The run is a child process.
  static auto* const shared = static_cast<Observation*>(
      mmap(nullptr, sizeof(Observation), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0));
  *shared = {};
  const auto result = launch([&] {
    Watcher watcher(*shared, from, to);
    return run_scenario(*scenario, {.seed = 1, .until = {}, .sinks = {&watcher}});
  });
  INFO((result ? std::string() : result.error().text));
  CHECK(result);
  if (result) run.result = *result;
  run.seen = *shared;
  return run;
}

bool answers_audit(const std::string& text, const std::string& group) {
  const auto scenario = load_contract(text);
  REQUIRE(scenario);
  const SystemGraph& system = system_of(scenario->groups.front().values);
  const auto result = launch([&] {
    bool has_answered = false;
    RunRequest request;
    request.measures = false;
    request.before_run = [&](World& world, FaultInjector&) {
      world.schedule(world.end(), [&] {
        ledger::Book book(system);
        book.stamps.number_of(0, 0);  // an empty book needs no audit
        has_answered = !ledger::audit_all(book, world).silent.contains(book.topology.index_of(*system.find(group)));
        world.stop();
      });
    };
    auto run = run_scenario(*scenario, request);
    if (run) run->title = has_answered ? "answered" : "";
    return run;
  });
  return result && result->title == "answered";
}

std::string verdict_details(const RunResult& result) {
  std::string text;
  for (const ExpectationFinding& found : result.expectations) text += found.claim + ": " + found.finding.figure + "\n";
  for (const InvariantFinding& invariant : result.invariants)
    for (const auto* breaches : {&invariant.breaches, &invariant.doubts})
      if (!breaches->empty()) text += invariant.name + ": " + breaches->front().text + "\n";
  for (const RunHarm& harm : result.harms) text += harm.text + "\n";
  for (const UntestedFault& fault : result.untested) text += fault.id + ": " + fault.text + "\n";
  return text;
}

std::string diagnostic_lines(const Diagnostics& diagnostics) {
  std::string text;
  for (const Diagnostic& one : diagnostics)
    text += fmt::format("{}: {}{}\n", one.severity == Diagnostic::Severity::error ? "refused" : "warning", one.text,
                        one.note.empty() ? "" : " (" + one.note + ")");
  return text;
}

std::string outcome_text(const ObservedRun& run) {
  if (!run.refusal.empty()) return run.diagnostics;
  std::map<std::string_view, std::vector<std::string>> names_by_state;
  std::string reasons;
  for (const InvariantFinding& invariant : run.result.invariants) {
    names_by_state[invariant.state_text()].push_back(invariant.name);
    if (!invariant.unpromised.empty()) reasons += fmt::format("{}: {}\n", invariant.name, invariant.unpromised);
    for (const auto* breaches : {&invariant.breaches, &invariant.doubts})
      if (!breaches->empty()) reasons += fmt::format("{}: {}\n", invariant.name, breaches->front().text);
  }
  for (const RunHarm& harm : run.result.harms)
    if (harm.status == RunHarm::Status::unaccepted) reasons += harm.name.text() + "\n";
  std::string text = fmt::format("works, verdict {}\n{}", verdict_text(verdict_of(run.result)), run.diagnostics);
  for (const auto& [state, names] : names_by_state) text += fmt::format("{}: {}\n", state, fmt::join(names, ", "));
  return text + reasons;
}

std::string golden_path(const std::string& name) {
  return ORRERY_SOURCE_DIR "/tests/run/composition/golden/" + name + ".txt";
}

}  // namespace orrery::test
