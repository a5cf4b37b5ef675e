#include "study/fuzz/search.h"

#include <algorithm>
#include <limits>
#include <tuple>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "base/input/input_report.h"
#include "base/output/interrupt.h"
#include "scenario/checks/group_checks.h"
#include "scenario/migration/old_names.h"
#include "study/fuzz/subject.h"

namespace orrery::fuzz {

namespace {

constexpr std::size_t kSimplestKept = 4;

void add_group(std::vector<FailureGroup>& groups, const FailureGroup& other) {
  const auto known = std::ranges::find_if(groups, [&](const FailureGroup& group) {
    return group.failure.kind == other.failure.kind && group.failure.name == other.failure.name;
  });
  if (known == groups.end()) return groups.push_back(other);
  if (other.first_seed < known->first_seed)
    std::tie(known->failure, known->first_seed) = std::tie(other.failure, other.first_seed);
  known->runs += other.runs;
  known->simplest.insert(known->simplest.end(), other.simplest.begin(), other.simplest.end());
  std::ranges::sort(known->simplest);
  known->simplest.resize(std::min(known->simplest.size(), kSimplestKept));
}

// A kind that no variant can draw would be ignored.
std::string check_kinds(const SearchOptions& options, const std::vector<std::shared_ptr<Subject>>& subjects) {
  const std::vector<std::string_view> known = fault_kind_names();
  for (const std::string& name : options.kinds) {
    if (migration::find_rename(migration::NameKind::fault, name) != nullptr) return migration::renaming_note(name);
    if (std::ranges::count(known, name) == 0)
      return fmt::format("the fuzzer draws no fault {}{}", in_quotes(name), suggestion(name, known));
    const auto draws = [&](const std::shared_ptr<Subject>& subject) {
      return std::ranges::any_of(subject->kinds(),
                                 [&](const FaultKind& kind) { return kind.verb->name.text() == name; });
    };
    if (std::ranges::none_of(subjects, draws))
      return fmt::format("{} affects no node of this scenario{}", in_quotes(name),
                         options.destructive ? "" : ", or needs --destructive");
  }
  for (const std::shared_ptr<Subject>& subject : subjects)
    if (subject->kinds().empty())
      return fmt::format("none of these faults affects the variant '{}'", subject->empty_report().variant);
  return {};
}

}  // namespace

void VariantReport::note_harms(const RunResult& result, bool with_outages) {
  const auto note_damage = [&](const HarmName& name, const HarmCount& count) {
    harms.emplace(name.text(), true);
    HarmTally::Entry& entry = damage[{count.kind, count.subject}];
    entry.least += count.amount;
    entry.worst = {count.kind, count.subject, entry.least};
    entry.runs = 1;
  };
  for (const HarmName& name : unaccepted_harms(result)) harms[name.text()] = false;
  for (const RunHarm& harm : result.harms)
    if (is_damage(harm.name.harm))
      note_damage(harm.name, {harm.metric, harm.name.subject, harm.amount});
    else if (with_outages && harm.status == RunHarm::Status::accepted)
      harms.emplace(harm.name.text(), true);
  for (const InvariantFinding& one : result.invariants)
    if (one.breach_count > 0 && one.breach_is_expected && !one.restates_harm && one.name != kNoDamage)
      note_damage({SevereHarm::violations, one.name},
                  {std::string(HarmCount::kExpectedViolations), one.name, static_cast<double>(one.breach_count)});
}

void VariantReport::add_harms_to(HarmNames& names) const {
  RunResult all;
  all.accepted = listed;
  for (const auto& [text, is_accepted] : harms)
    all.harms.push_back({read_harm_name(text).value_or(HarmName()),
                         {},
                         0,
                         {},
                         is_accepted ? RunHarm::Status::accepted : RunHarm::Status::unaccepted});
  names.add(all);
}

void VariantReport::add(const VariantReport& other) {
  runs += other.runs;
  failed_runs += other.failed_runs;
  records += other.records;
  recovery_runs += other.recovery_runs;
  for (const FailureGroup& group : other.failures) add_group(failures, group);
  std::ranges::sort(failures, {}, [](const FailureGroup& group) {
    return std::tie(group.first_seed, group.failure.kind, group.failure.name);
  });
  for (const auto& [name, count] : other.invariants) {
    InvariantCount& sum = invariants[name];
    sum = {sum.exercised + count.exercised, sum.undecided + count.undecided, count.unpromised,
           sum.accepted + count.accepted};
  }
  for (const auto& [kind, count] : other.faults) faults[kind] += count;
  if (other.aborted > 0 && (aborted == 0 || other.aborted_seed < aborted_seed))
    std::tie(aborted_seed, why_aborted) = std::tie(other.aborted_seed, other.why_aborted);
  aborted += other.aborted;
  for (const auto& [name, is_accepted] : other.harms) harms.emplace(name, true).first->second &= is_accepted;
  for (const auto& [key, entry] : other.damage) {
    const auto [known, is_new] = damage.emplace(key, entry);
    if (is_new) continue;
    HarmTally::Entry& sum = known->second;
    sum.runs += entry.runs;
    sum.least = std::min(sum.least, entry.least);
    sum.worst.amount = std::max(sum.worst.amount, entry.worst.amount);
  }
}

std::vector<std::string> VariantReport::damage_phrases() const {
  std::vector<std::string> phrases;
  phrases.reserve(damage.size());
  for (const auto& [key, entry] : damage)
    phrases.push_back(fmt::format("{}, in {} of {}", entry.harm_text(), entry.runs, counted_noun(runs, "run")));
  return phrases;
}

std::vector<std::string> VariantReport::never_exercised() const {
  std::vector<std::string> names;
  for (const auto& [name, count] : invariants)
    if (count.exercised == 0 && count.unpromised.empty()) names.push_back(name);
  return names;
}

// As in `orrery run`, a system without invariants can pass, but not one whose invariants are all unexercised.
std::string VariantReport::why_no_evidence() const {
  if (!failures.empty()) return {};
  if (aborted == runs) return "no run gave a result";
  if (faults.empty()) return "no fault was drawn";
  for (const auto& [name, count] : invariants)
    if (count.undecided == runs - aborted) return fmt::format("the invariant {} was undecided in every run", name);
  const auto is_exercised = [&](const auto& one) { return one.second.exercised > 0; };
  if (checks_expectations || std::ranges::any_of(invariants, is_exercised)) return {};
  if (!invariants.empty()) return "no invariant was exercised";
  return recovery_runs == 0 ? "the system has no invariant, and recovery was not checked" : "";
}

std::uint64_t Report::runs() const {
  std::uint64_t count = 0;
  for (const VariantReport& variant : variants) count += variant.runs;
  return count;
}

std::uint64_t Report::failed_runs() const {
  std::uint64_t count = 0;
  for (const VariantReport& variant : variants) count += variant.failed_runs;
  return count;
}

std::size_t Report::failures() const {
  std::size_t count = 0;
  for (const VariantReport& variant : variants) count += variant.failures.size();
  return count;
}

tl::expected<Search, std::string> Search::open(const ScenarioText& text, const LoadOptions& load,
                                               SearchOptions options) {
  const auto scenarios = ParsedScenario(text).load_each(load);
  if (!scenarios) return tl::unexpected(scenarios.error().str());
  Search opened;
  for (const Scenario& scenario : *scenarios) {
    auto subject = Subject::open(text, scenario, options);
    if (!subject) return tl::unexpected(subject.error());
    opened.subjects_.push_back(*std::move(subject));
  }
  if (const std::string wrong = check_kinds(options, opened.subjects_); !wrong.empty())
    return tl::unexpected(fmt::format("--kinds: error: {}\n", wrong));
  const auto checks = [](const auto& subject) { return subject->empty_report().checks_expectations; };
  if (options.checks_expectations && std::ranges::none_of(opened.subjects_, checks))
    return tl::unexpected(std::string("--expectations: error: the scenario has none on a metric, event or state\n"));
  opened.options_ = std::move(options);
  return opened;
}

Report Search::empty_report() const {
  Report report;
  report.variants.reserve(subjects_.size());
  for (const std::shared_ptr<Subject>& subject : subjects_) report.variants.push_back(subject->empty_report());
  return report;
}

// A part takes every `parts`-th seed, and runs all variants with it.
void Search::run(Report& report, std::size_t part, std::size_t parts) const {
  const std::size_t variants = subjects_.size();
  const std::uint64_t seeds = options_.runs > part ? (options_.runs - part - 1) / parts + 1 : 0;
  const std::uint64_t total = std::min(seeds, std::numeric_limits<std::uint64_t>::max() / variants) * variants;
  const std::uint64_t done = report.runs();
  if (done >= total || (options_.stops_at_first && report.failures() > 0)) return;
  const auto variant_of = [&](std::size_t number) { return (done + number) % variants; };
  const auto seed_of = [&](std::size_t number) {
    return options_.first_seed + part + (done + number) / variants * parts;
  };
  launch_all(
      total - done, options_.jobs,
      [&](std::size_t number) { return subjects_[variant_of(number)]->body(seed_of(number)); },
      [&](std::size_t number, const Outcome& outcome) {
        report.variants[variant_of(number)].add(subjects_[variant_of(number)]->report_of(seed_of(number), outcome));
        if (options_.goes_on && !options_.goes_on(report)) return false;
        return !options_.stops_at_first || report.failures() == 0;
      },
      Telling::in_order, output::is_interrupted, Processes::shared);
}

void Search::find_example(std::size_t variant, FailureGroup& group) const {
  const Failure& failure = group.failure;
  const bool is_recovery = failure.kind == Failure::Kind::recovery;
  ShrinkOptions how{
      .jobs = options_.jobs, .reduces_script = true, .prepare = options_.prepare, .checks_recovery = is_recovery};
  how.choose = [&](const Failure& found) {
    // The script has at most one expectation, whose claim now has absolute times.
    return is_recovery || failure.kind == Failure::Kind::expectation
               ? found.kind == Failure::Kind::expectation
               : found.kind == failure.kind && found.name == failure.name;
  };
  std::size_t used = 0;
  bool goes_on = true;
  how.goes_on = [&](std::size_t runs) {
    return goes_on = !options_.shrinks_on || options_.shrinks_on(failure, used + runs);
  };
  // Another failing run may shrink further.
  for (const auto& [faults, seed] : group.simplest) {
    how.seed = seed;
    how.runs = options_.shrink_runs - std::min(used, options_.shrink_runs);
    how.variant = subjects_[variant]->empty_report().variant;
    const auto shrunk = shrink(subjects_[variant]->script_of(seed, failure), {}, how).value_or(std::nullopt);
    if (!shrunk) continue;
    used += shrunk->runs;
    if (!group.example || shrunk->after.faults < group.example->after.faults) group.example = shrunk;
    if (group.example->after.faults <= 1 || used >= options_.shrink_runs || !goes_on) break;
  }
}

tl::expected<Report, std::string> search(const ScenarioText& text, const LoadOptions& load,
                                         const SearchOptions& options) {
  return Search::open(text, load, options).map([](const Search& opened) {
    Report report = opened.empty_report();
    opened.run(report);
    for (std::size_t variant = 0; variant < report.variants.size(); ++variant)
      for (FailureGroup& group : report.variants[variant].failures) opened.find_example(variant, group);
    return report;
  });
}

}  // namespace orrery::fuzz
