// Searches for the failures of a scenario under random faults, and shrinks one run for each of them.
//
//   const auto report = fuzz::search(text, {}, {.runs = 500, .stops_at_first = true, .prepare = plant_bug});
//
// A run depends only on the scenario, the options and its seed, so runs can be divided among jobs and machines.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <tl/expected.hpp>

#include "run/checks.h"
#include "run/harm_tally.h"
#include "scenario/loader.h"
#include "study/fuzz/catalog.h"
#include "study/fuzz/failure.h"
#include "study/fuzz/shrink.h"

namespace orrery::fuzz {

// The runs of one variant that have the same failure.
struct FailureGroup {
  Failure failure = {};  // as in the first of them
  std::uint64_t runs = 0;
  std::uint64_t first_seed = 0;
  // The few runs with the fewest drawn faults before the failure: that number, and the seed. Sorted.
  std::vector<std::pair<std::uint64_t, std::uint64_t>> simplest = {};
  std::optional<Shrunk> example = {};  // none until it is shrunk, or if no run fails when it is repeated
};

struct InvariantCount {
  std::uint64_t exercised = 0, undecided = 0;  // runs
  std::string unpromised = {};                 // why the system does not promise it; empty: it does
  std::uint64_t accepted = 0;                  // runs with a violation that the scenario accepts
};

struct VariantReport {
  std::string variant = {};  // empty if the scenario has none
  std::uint64_t runs = 0, records = 0;
  std::vector<FailureGroup> failures = {};  // by first seed, kind and name
  std::map<std::string, InvariantCount> invariants = {};
  std::map<std::string, std::uint64_t> faults = {};  // the number drawn of each kind
  std::uint64_t recovery_runs = 0;                   // runs in which recovery was checked
  std::string why_no_recovery = {};                  // why it is never checked; empty: it is
  std::size_t expectations = 0;                      // of the scenario, on metrics, events and states
  bool checks_expectations = false;
  std::vector<HarmName> listed = {};  // in the scenario's `accept`
  // Runs without a result, such as those that exceeded a limit, and the error of the one with the lowest seed.
  std::uint64_t aborted = 0, aborted_seed = 0;
  std::string why_aborted = {};
  std::uint64_t failed_runs = 0;
  // By metric and subject, whether it is accepted or not.
  std::map<std::pair<std::string, std::string>, HarmTally::Entry> damage = {};
  // By HarmName::text, whether every run with that harm accepted it. A search leaves out the outages.
  std::map<std::string, bool> harms = {};

  // For a report of one run.
  void note_harms(const RunResult& result, bool with_outages = false);
  void add(const VariantReport& other);
  // For the lines that name the harms of all its runs.
  void add_harms_to(HarmNames& names) const;
  std::vector<std::string> never_exercised() const;
  // A phrase for each sort of damage, such as "db lost up to 3 writes, in 2 of 60 runs".
  std::vector<std::string> damage_phrases() const;
  // Why its runs prove nothing, although none has failed; empty if they do, or one has.
  std::string why_no_evidence() const;
};

struct Report {
  std::vector<VariantReport> variants = {};

  std::uint64_t runs() const;
  std::uint64_t failed_runs() const;
  std::size_t failures() const;  // kinds of failure, counted for each variant
};

struct SearchOptions {
  std::uint64_t runs = kDefaultRuns;  // of each variant, with consecutive seeds
  std::uint64_t first_seed = 1;
  unsigned jobs = 1;
  std::vector<std::string> kinds = {};    // of faults and admin commands to draw; empty: all that apply
  bool destructive = false;               // also lose disks, and give admin commands that lose data
  bool drops_faults = false;              // remove the scenario's faults and nemesis; admin commands and `start` stay
  bool checks_expectations = false;       // also those on metrics, events and states
  bool stops_at_first = false;            // end the search with the first failing run
  std::size_t shrink_runs = kShrinkRuns;  // for each failure
  Prepare prepare = {};
  // Called after each run of the search; false ends the search.
  std::function<bool(const Report& so_far)> goes_on = {};
  // Called after each run of the shrinker; false ends that shrinking.
  std::function<bool(const Failure& failure, std::size_t runs)> shrinks_on = {};
};

class Subject;

class Search {
 public:
  // Every variant, unless `load` names one. Runs each once without drawn faults. The error is bad input, as text to
  // show with its final newline.
  static tl::expected<Search, std::string> open(const ScenarioText& text, const LoadOptions& load,
                                                SearchOptions options);

  const SearchOptions& options() const { return options_; }
  Report empty_report() const;
  // Adds the runs of part `part` of `parts` (from 0) to the report, which has none or the first few of them.
  void run(Report& report, std::size_t part = 0, std::size_t parts = 1) const;
  // Sets the example of a failure of the variant at this position.
  void find_example(std::size_t variant, FailureGroup& group) const;

 private:
  SearchOptions options_;
  std::vector<std::shared_ptr<Subject>> subjects_;
};

// Opens, runs, and finds all examples.
tl::expected<Report, std::string> search(const ScenarioText& text, const LoadOptions& load,
                                         const SearchOptions& options = {});

}  // namespace orrery::fuzz
