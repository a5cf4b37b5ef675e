// What happened in a run, as results store it. Every front end words its result from this list (run/findings/text.h).
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "base/core/harm.h"
#include "base/core/ids.h"
#include "base/core/time.h"
#include "parts/kit/promises.h"

namespace orrery {

// A stretch of the run with harm.
struct Episode {
  Instant begin, last;
  std::int64_t amount = 0;               // 0 if it is not known
  Duration longest = {};                 // its longest wait, or its highest lag
  std::vector<std::string> faults = {};  // the ids of those that it is attributed to
  std::string occasion = {};             // the same in words: "the crash of db-1"
};

// One part of a mechanism. Two are equal if they tell the same thing of the same groups.
struct Reason {
  std::string clue, group, target;  // all are empty in a result of an earlier release
  std::int64_t count = 0;           // of the requests that met it; 0 for a circumstance
  std::string text = {};

  bool operator==(const Reason& other) const {
    return clue == other.clue && group == other.group && target == other.target;
  }
};

struct RunFinding {
  // It decides what `evidence` names and what `amount` counts.
  enum class Source : std::uint8_t {
    requests,     // a metric of the client; the harmed requests
    metric,       // the metric; its figure
    ledger,       // one of data_metrics; its figure
    invariant,    // the invariant; its violations
    expectation,  // the claim; 1
    state,        // nothing; 1. It tells of a group that cannot work when the run ends
    survival,     // nothing: it tells of faults that did no harm
  };
  // What the harm is attributed to. Only `orrery explain` tests that.
  enum class Basis : std::uint8_t {
    none,        // no fault is known: the design or the load
    start_up,    // the system had not yet served anything
    background,  // a configured error rate
    timing,      // a fault came before it
    evidence,    // the harmed requests met the fault
  };

  Harm kind = Harm::none;
  Source source = Source::metric;
  std::string subject = {};  // a group; empty for a violation, an expectation or a survival
  std::string evidence = {};
  double amount = 0;  // more is worse

  // Of requests.
  std::int64_t total = 0;                              // out of how many
  bool is_declined = false;                            // they failed although no call did
  std::string operation = {};                          // of all that failed, if the client has others
  bool spares_reads = false;                           // only writes failed, while reads succeeded
  Duration longest = {}, usual = {};                   // of a lag, `usual` is a higher peak during the start-up
  std::map<std::string, Duration> overdue_after = {};  // by operation

  // Each incident of a harm is a finding of its own.
  int part = 0;                                       // from 1; 0 if the finding is the whole harm
  Instant from = {}, until = Instant::max();          // the period in which a rerun is compared with it
  std::map<std::int64_t, std::int64_t> profile = {};  // cases by step of the run; the key is its first second

  std::vector<Episode> episodes = {};  // in order; none if only a total is known
  Duration resolution = {};            // an episode can have begun this much earlier, if its metric was polled
  bool is_ongoing = false;             // when the run ends
  RecordId record = {};                // the first case; 0 if unknown
  std::string example = {};            // the first case in words, or the expectation's figure
  std::string role = {};               // of a harm of leaders: "primary"
  std::string series = {};             // the metric that shows it over time; may be empty

  Basis basis = Basis::none;
  std::vector<std::string> faults = {};              // their ids
  std::string saturated = {};                        // a group
  std::string blamed = {}, setting = {}, risk = {};  // "db", "commit: asynchronous", "acknowledges before replicating"
  std::vector<Reason> mechanism = {};

  // Words, which the last stage adds.
  std::string occasion = {};  // "the crash of db-1"
  std::string cause = {};     // "db-1 crashed at 2 s"; empty for several faults
  std::string why = {};       // one sentence of mechanism; may be empty

  bool is_minor = false;     // too small or too usual to lead the result
  bool is_expected = false;  // the scenario accepts it

  bool counts_requests() const { return source == Source::requests; }
  bool covers(Instant time) const { return from <= time && time < until; }
  bool is_same_harm(const RunFinding& other) const {
    return kind == other.kind && subject == other.subject && evidence == other.evidence;
  }
  // The one that includes the time, or ended at most `grace` before it; nullptr if there is none.
  const Episode* episode_at(Instant time, Duration grace = {}) const;
  const Episode* largest_episode() const;
};

// Whether a short result must mention it.
bool is_notable(const RunFinding& finding);
// It tells of faults that were survived, or of the fallbacks and rollbacks that contained a harm.
bool is_absorbed(const RunFinding& finding);
// The evidence of an absorbed finding whose faults met nothing. They were not survived, because they tested nothing.
inline constexpr std::string_view kMetNothing = "met_nothing";
// Nothing for an invariant, an expectation or a mechanism.
std::optional<Promise> broken_promise(const RunFinding& finding);
// The finding that a headline tells; nullptr if there is nothing to tell.
const RunFinding* leading_finding(std::span<const RunFinding> findings);

// All parts of the same harm in `all`, as one undated finding. Its amount is 0 if there is none.
RunFinding whole_harm(const RunFinding& like, std::span<const RunFinding> all);
// The cases of that harm in the period of `like`. Declined requests and background errors count only for their like.
double requests_in_period(const RunFinding& like, std::span<const RunFinding> all);
// The same in a rerun, without the cases that still belong to another incident of the original run.
double requests_in_rerun(const RunFinding& like, std::span<const RunFinding> original,
                         std::span<const RunFinding> rerun);

nlohmann::ordered_json run_finding_json(const RunFinding& finding);
RunFinding run_finding_from(const nlohmann::ordered_json& json);  // throws if it is malformed

}  // namespace orrery
