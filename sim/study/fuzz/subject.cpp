#include "study/fuzz/subject.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <utility>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "engine/faults/fault_times.h"
#include "engine/world.h"
#include "run/invariants.h"
#include "run/run.h"
#include "scenario/checks/group_checks.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_writer.h"
#include "scenario/faults/fault_plan.h"

namespace orrery::fuzz {

namespace {

using namespace literals;

// A run reports to its parent in members of RunResult that it has no other use for: `topics` has the kind and time of
// each drawn fault, and `expectations` has the recovery check of each pulse. A shortfall has the group and the
// expectation in `claim`, and is undecided. The scenario's expectations that have failed follow.
constexpr char kClaimSeparator = '\n';

// A run is given up beyond so many Records, plus a multiple of the usual number.
constexpr double kStormRecords = 300'000, kStormFactor = 20;

// Notes how many violations there are before the checkers learn that the run is over.
class BeforeFinish final : public Sink, public InvariantReader {
 public:
  void read(const Invariants& invariants) override { invariants_ = &invariants; }
  bool reads_traffic() const override { return false; }
  void on_batch(const RecordBatch&) override { violated_ = violated_checkers(); }
  void on_finish(Instant) override { has_new_violation_ = violated_checkers() > violated_; }
  bool has_new_violation() const { return has_new_violation_; }

 private:
  std::ptrdiff_t violated_checkers() const {
    return std::ranges::count_if(invariants_->checkers(),
                                 [](const auto& checker) { return !checker->violations().empty(); });
  }

  const Invariants* invariants_ = nullptr;
  std::ptrdiff_t violated_ = 0;
  bool has_new_violation_ = false;
};

// Judges invariants and damage as `orrery run` does. The expectations only decide what is accepted. `planned_end` is
// Instant::max() if an invariant is first violated at the end.
tl::expected<RunResult, std::string> run_checked(const Scenario& scenario, std::uint64_t seed,
                                                 std::function<void(World&, FaultInjector&)> before_run) {
  BeforeFinish before_finish;
  RunRequest request;
  request.seed = seed;
  request.detail = RunDetail::verdict;
  request.tells_story = false;
  request.sinks = {&before_finish};
  constexpr std::uint64_t kReplayEvery = 20;  // a replay doubles the cost of a run with programs
  request.replays_programs = seed % kReplayEvery == 1;
  request.before_run = std::move(before_run);
  auto result = run_scenario(scenario, request);
  if (!result) return result;
  if (before_finish.has_new_violation()) result->planned_end = Instant::max();
  result->expectations.clear();
  result->topics.clear();
  result->metrics.clear();
  result->data = {};
  return result;
}

Scenario lengthened(Scenario scenario, Duration length) {
  scenario.run_for = length;
  return scenario;
}

// Two significant digits.
Duration round_length(Duration length) {
  Duration step = 1_ns;
  while (length / step >= 100) step = step * 10;
  return rounded_up(length, step);
}

bool is_about_invariants(const YamlNode& expectation) { return expectation.find("invariants") != nullptr; }

bool has_failed(const ExpectationFinding& found) { return found.finding.verdict == Verdict::failed; }

// A new version stays after its rollout has ended.
bool ends_by_itself(const Fault& fault) {
  return fault.verb->takes != nullptr || (fault.verb->name == kRollingUpdateVerb && fault.version == nullptr);
}

void drop_faults(Draft& draft, const Scenario& scenario) {
  pin_times(draft, scenario, 1);
  std::erase_if(draft.faults, [](const YamlNode& fault) { return !is_operation(*verb_of(fault)); });
}

}  // namespace

struct Subject::Faults {
  // Short windows give more runs; long ones reach the late phases of a scenario.
  static Duration draw_window(Duration longest, std::uint64_t seed) {
    return std::min(round_length(longest / (std::int64_t{1} << RandomStream(seed, "fuzz", "window").below(3))),
                    longest);
  }

  Faults(const Subject& subject, std::uint64_t seed, const Journal* journal)
      : window(draw_window(subject.longest_window_, seed)),
        swarm(subject.scenario_, subject.kinds_, subject.destructive_, window, seed),
        nemesis(subject.scenario_, swarm, subject.usual_, window, seed,
                [journal](const Fault& fault) {
                  if (journal != nullptr) journal->write(flow_yaml(fault_node(fault)));
                }),
        outages(subject.scenario_, swarm, nemesis, subject.timeouts_, subject.usual_rate_, window, seed),
        limit(kStormRecords + kStormFactor * subject.usual_rate_ * window.seconds(),
              kStormFactor * subject.usual_rate_),
        horizon(subject.quiet_from_ + (outages.end() - window) + subject.limit_) {}

  void on_record(const Record& record, World& world) {
    limit.check(record, world);
    if (record.time.since_start() < window) nemesis.on_record(record);
    outages.on_record(record);
  }

  const Duration window;
  const Swarm swarm;
  LiveNemesis nemesis;
  Outages outages;
  RecordLimit limit;
  const Duration horizon;  // by which the system must have recovered
};

tl::expected<std::shared_ptr<Subject>, std::string> Subject::open(const ScenarioText& text, const Scenario& original,
                                                                  const SearchOptions& options) {
  auto subject = std::make_shared<Subject>();
  const LoadOptions load{original.variant, original.overrides};
  subject->variant_ = load.variant;
  subject->destructive_ = options.destructive;
  subject->listed_ = original.accepted;
  Draft& draft = subject->draft_ = draft_of(text, load);
  accept_outages(draft);
  // A drawn fault can take away the target of a scripted one.
  for (YamlNode& fault : draft.faults) put(fault, "optional", text_node("true"));
  auto scenario = draft.load(options.prepare);
  if (!scenario) return tl::unexpected(scenario.error());
  if (options.drops_faults) drop_faults(draft, *scenario);
  Draft& judged = subject->judged_draft_ = draft;
  std::erase_if(judged.expectations, is_about_invariants);
  std::erase_if(draft.expectations,
                [](const YamlNode& item) { return !is_about_invariants(item) && !can_accept_damage(item); });
  if (options.checks_expectations && !judged.expectations.empty()) {
    scenario = judged.load(options.prepare);
    if (!scenario) return tl::unexpected(scenario.error());
    subject->judged_ = *std::move(scenario);
  }
  scenario = draft.load(options.prepare);
  if (!scenario) return tl::unexpected(scenario.error());
  subject->scenario_ = *std::move(scenario);
  subject->kinds_ = fault_kinds_of(draft, subject->scenario_, options.destructive);
  std::erase_if(subject->kinds_, [&](const FaultKind& kind) {
    return !options.kinds.empty() && std::ranges::count(options.kinds, kind.verb->name.text()) == 0;
  });
  if (auto measured = subject->measure(); !measured) return tl::unexpected(measured.error());
  return subject;
}

Duration Subject::tail_after(Duration window) const {
  return round_length(std::max(window / 4, std::min(longest_window_, 5_s)));
}

// The journal gets the event counts and the pulses.
Outcome Subject::run_baseline(Duration length, const Journal& journal) const {
  return launch(quietly([&] {
    const EventKinds kinds(scenario_);
    EventCounts counts;
    Activity activity(scenario_);
    activity.begin(Instant::at(std::min(longest_window_, length)));
    auto result = run_checked(lengthened(scenario_, length), 1, [&](World& world, FaultInjector&) {
      world.set_tap([&](const Record& record) {
        if (const std::uint64_t kind = kinds.of(record); kind != 0) ++counts[kind];
        activity.on_record(record);
      });
    });
    journal.write(nlohmann::json(counts).dump());
    if (length > longest_window_)
      for (const Pulse& pulse : activity.pulses(Instant::at(length)))
        journal.write(nlohmann::json{pulse.group, pulse.event, pulse.rate, pulse.is_reliable}.dump());
    return result;
  }));
}

tl::expected<void, std::string> Subject::measure() {
  // A short scenario that is cheap to run gets more time for faults.
  constexpr Duration kAmpleWindow = 10_s;
  constexpr std::int64_t kCheapRecords = 300'000;
  constexpr std::int64_t kLongestExtension = 200;  // times the window
  longest_window_ = scenario_.run_for;
  if (longest_window_ < kAmpleWindow)
    if (const Outcome probe = run_baseline(longest_window_, Journal())) {
      const std::int64_t factor = kCheapRecords / static_cast<std::int64_t>(probe->records + 1);
      longest_window_ = std::clamp(longest_window_ * factor, longest_window_, kAmpleWindow);
    }
  const Journal journal;
  const Outcome baseline = run_baseline(longest_window_ + tail_after(longest_window_), journal);
  if (!baseline && failures_of(baseline).empty()) {
    const std::string& error = baseline.error().text;
    return tl::unexpected(error.ends_with('\n') ? error : fmt::format("orrery: {}\n", error));
  }
  if (baseline && !baseline->program_failure)
    usual_rate_ = static_cast<double>(baseline->records) / baseline->end.seconds();
  const std::vector<std::string> lines = baseline ? journal.lines() : std::vector<std::string>();
  for (std::size_t i = 0; i < lines.size(); ++i) {
    const nlohmann::json line = nlohmann::json::parse(lines[i]);
    if (i == 0)
      usual_ = line.get<EventCounts>();
    else
      pulses_.push_back(
          {line[0].get<std::size_t>(), line[1].get<NameId>(), line[2].get<double>(), line[3].get<bool>()});
  }
  limit_ = std::max(recovery_limit(scenario_), round_length(longest_window_));
  if (baseline && baseline->program_failure) pulses_.clear();
  if (pulses_.empty()) why_no_recovery_ = "no client or consumer works steadily at the end of the scenario";
  if (limit_ / longest_window_ > kLongestExtension) why_no_recovery_ = "the scenario is too short and too busy";
  check_scripted_faults();
  timeouts_ = timeouts_of(scenario_, usual_rate_);
  quiet_from_ = round_length(std::max(longest_window_, scripted_end_));
  return {};
}

void Subject::check_scripted_faults() {
  const std::vector<Fault> faults = named_faults(scenario_.faults, scenario_.nemesis);
  const std::vector<std::optional<FaultTimeRange>> ranges = time_ranges(faults);
  for (std::size_t i = 0; i < faults.size(); ++i) {
    const Fault& fault = faults[i];
    const FaultTimeRange range = ranges[i].value_or(FaultTimeRange());
    const Duration last = range.end.value_or(range.latest).since_start();
    scripted_end_ = std::max(scripted_end_, std::min(last, scenario_.run_for));
    const bool lasts = fault.verb != nullptr && fault.verb->lasting && !ends_by_itself(fault) && !range.end;
    if (lasts || fault.schedule.kind == FaultSchedule::Kind::every || last > scenario_.run_for)
      why_no_recovery_ = fmt::format("the scenario's fault '{}' does not end", fault.id);
    else if (fault.verb != nullptr && fault.options.has("disk") && fault.options.word("disk") == "lose")
      why_no_recovery_ = fmt::format("the scenario's fault '{}' loses a disk", fault.id);
  }
}

VariantReport Subject::empty_report() const {
  return {.variant = variant_,
          .why_no_recovery = why_no_recovery_,
          .expectations = judged_draft_.expectations.size(),
          .checks_expectations = judged_.has_value(),
          .listed = listed_};
}

RunBody Subject::body(std::uint64_t seed, const Journal* journal, Duration least) const {
  return quietly([this, seed, journal, least] {
    const Outcome judged = judged_ ? run_expectations(seed, nullptr) : Outcome();
    auto result = run(seed, journal, least);
    if (result && judged)
      std::ranges::copy_if(judged->expectations, std::back_inserter(result->expectations), has_failed);
    return result;
  });
}

Outcome Subject::run_expectations(std::uint64_t seed, const Journal* journal) const {
  return launch(quietly([&] {
    Faults faults(*this, seed, journal);
    RunRequest request;
    request.seed = seed;
    request.before_run = [&](World& world, FaultInjector& injector) {
      faults.nemesis.start(injector);
      world.set_tap([&](const Record& record) { faults.on_record(record, world); });
    };
    return faults.limit.judge(run_scenario(*judged_, request));
  }));
}

Outcome Subject::confirmed(std::uint64_t seed, const Outcome& outcome) const {
  if (!outcome || outcome->planned_end != Instant::max() || outcome->program_failure) return outcome;
  const Duration patience = std::min({limit_ / 4, longest_window_ * 6, 60_s});
  return launch(body(seed, nullptr, outcome->end.since_start() + patience));
}

tl::expected<RunResult, std::string> Subject::run(std::uint64_t seed, const Journal* journal, Duration least) const {
  Faults faults(*this, seed, journal);
  const LiveNemesis& nemesis = faults.nemesis;
  const Duration quiet = std::max(faults.outages.end(), round_length(scripted_end_)), horizon = faults.horizon;
  Activity activity(scenario_);
  const auto checks_recovery = [&] { return why_no_recovery_.empty() && nemesis.risk() == CommandRisk::none; };
  Duration end = std::max(quiet + tail_after(faults.outages.end()), least);
  const bool ends_at_horizon = why_no_recovery_.empty() && Instant::at(end) >= last_period(horizon);
  if (ends_at_horizon) end = horizon;
  activity.begin(ends_at_horizon ? last_period(horizon) : Instant::at(quiet + (end - quiet) / 2));
  std::function<void(World&)> await_checkpoint = [&](World& world) {
    // Events at the end of a run still happen.
    world.schedule(Instant::at(end + 1_ns), [&] {
      const auto falls_short = [&](const Pulse& pulse) {
        return activity.shortfall(pulse, Instant::at(end)).has_value();
      };
      if (!checks_recovery() || std::ranges::none_of(pulses_, falls_short)) return world.stop();
      const Duration next = quiet + (end - quiet) * 2;
      const bool is_last = Instant::at(next) >= last_period(horizon);
      activity.begin(is_last ? last_period(horizon) : Instant::at(end));
      end = is_last ? horizon : next;
      if (!is_last) await_checkpoint(world);
    });
  };
  const Scenario scenario = lengthened(scenario_, why_no_recovery_.empty() ? horizon : end);
  auto result = run_checked(scenario, seed, [&](World& world, FaultInjector& injector) {
    faults.nemesis.start(injector);
    world.set_tap([&](const Record& record) {
      faults.on_record(record, world);
      activity.on_record(record);
    });
    if (end < scenario.run_for) await_checkpoint(world);
  });
  result = faults.limit.judge(std::move(result));
  if (!result) return result;

  // A bound cannot accept the damage of a run that stops before its planned end.
  if (end < scenario.run_for && std::ranges::any_of(draft_.expectations, can_accept_damage) &&
      !unaccepted_harms(*result).empty()) {
    Faults same(*this, seed, nullptr);
    result = run_checked(lengthened(scenario_, end), seed, [&](World& world, FaultInjector& injector) {
      same.nemesis.start(injector);
      world.set_tap([&](const Record& record) { same.on_record(record, world); });
    });
    if (!result) return result;
  }
  result->end = Instant::at(end);
  for (const Fault& fault : nemesis.faults())
    result->topics.push_back(
        {std::string(fault.verb->name.text()), Instant::at(fault.schedule.when.begin.offset), {}, {}});
  if (!checks_recovery() || result->program_failure) return result;
  for (const Pulse& pulse : pulses_) {
    const auto found = end == horizon ? activity.shortfall(pulse, result->end) : std::nullopt;
    ExpectationFinding& check = result->expectations.emplace_back();
    if (found) check = {found->group + kClaimSeparator + found->expectation, 0, {Verdict::undecided, found->text}};
  }
  return result;
}

std::optional<Shortfall> Subject::shortfall_of(const RunResult& result) {
  for (const ExpectationFinding& check : result.expectations) {
    if (check.claim.empty() || has_failed(check)) continue;
    const Duration horizon = result.end.since_start();
    if (!steady_.contains(result.end)) {
      const Journal journal;
      launch(quietly([&] {
        Activity activity(scenario_);
        activity.begin(last_period(horizon));
        auto control = run_checked(lengthened(scenario_, horizon), 1, [&](World& world, FaultInjector&) {
          world.set_tap([&](const Record& record) { activity.on_record(record); });
        });
        for (const Pulse& pulse : pulses_)
          if (!activity.shortfall(pulse, result.end, true)) journal.write(scenario_.groups[pulse.group].name);
        return control;
      }));
      const std::vector<std::string> groups = journal.lines();
      steady_[result.end] = {groups.begin(), groups.end()};
    }
    const std::size_t separator = check.claim.find(kClaimSeparator);
    Shortfall found{check.claim.substr(0, separator), check.finding.figure, check.claim.substr(separator + 1)};
    if (steady_[result.end].contains(found.group)) return found;
  }
  return std::nullopt;
}

VariantReport Subject::report_of(std::uint64_t seed, const Outcome& first) {
  const Outcome outcome = confirmed(seed, first);
  VariantReport report = empty_report();
  report.runs = 1;
  std::vector<Failure> failures = failures_of(outcome);
  if (outcome) {
    report.records = outcome->records + (outcome->end != first->end ? first->records : 0);
    report.recovery_runs = std::ranges::all_of(outcome->expectations, has_failed) ? 0 : 1;
    for (const PhaseFinding& fault : outcome->topics) ++report.faults[fault.name];
    for (const InvariantFinding& found : outcome->invariants)
      if (found.name != kProgramInvariant)
        report.invariants[found.name] = {found.exercised + found.breach_count > 0 ? 1u : 0u,
                                         found.doubt_count > 0 ? 1u : 0u, found.unpromised,
                                         found.breach_count > 0 && found.breach_is_expected ? 1u : 0u};
    report.note_harms(*outcome);
    if (const auto found = shortfall_of(*outcome)) {
      const Failure::Kind kind = Failure::Kind::recovery;
      failures.push_back({kind, std::string(kind_text(kind)), found->text, outcome->end, found->group});
    }
  } else if (failures.empty()) {
    report.aborted = 1;
    report.aborted_seed = seed;
    report.why_aborted = outcome.error().text.substr(0, outcome.error().text.find('\n'));
  }
  report.failed_runs = failures.empty() ? 0 : 1;
  for (Failure& failure : failures) {
    const auto precedes = [&](const PhaseFinding& fault) { return fault.begin <= failure.time; };
    const auto faults = static_cast<std::uint64_t>(outcome ? std::ranges::count_if(outcome->topics, precedes) : 0);
    report.failures.push_back({std::move(failure), 1, seed, {{faults, seed}}});
  }
  return report;
}

ScenarioText Subject::script_of(std::uint64_t seed, const Failure& failure) {
  const Journal journal;
  const bool is_expectation = failure.kind == Failure::Kind::expectation;
  const Outcome outcome =
      is_expectation ? run_expectations(seed, &journal) : confirmed(seed, launch(body(seed, &journal)));
  Draft draft = draft_;
  if (!is_harm(failure)) {
    draft.expectations.clear();
    if (const Outcome checked = is_expectation ? launch(body(seed)) : outcome) accept_as_in(draft, *checked);
  }
  for (std::size_t i = 0; is_expectation && outcome && i < outcome->expectations.size(); ++i)
    if (outcome->expectations[i].claim == failure.name) draft.expectations.push_back(judged_draft_.expectations.at(i));
  // The drawn faults come after those of the nemesis, as they did in the run.
  const Duration length = outcome ? outcome->end.since_start() : Faults(*this, seed, nullptr).horizon;
  pin_times(draft, lengthened(scenario_, length), seed);
  put_duration(draft.root, "run_for", length);
  for (const std::string& line : journal.lines()) draft.faults.push_back(value_node(line));
  if (outcome && failure.kind == Failure::Kind::recovery)
    if (const auto found = shortfall_of(*outcome)) draft.expectations = {value_node(found->expectation)};
  return draft.text();
}

}  // namespace orrery::fuzz
