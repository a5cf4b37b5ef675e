// What happened in a run, as typed facts. Every front end words its result from this list (findings_text.h).
#pragma once

#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "core/harm.h"
#include "core/ids.h"
#include "core/time.h"

namespace orrery {

// A stretch of the run with harm. Less than kEpisodeGap without harm does not end it.
struct Episode {
  Instant begin, last;
  std::int64_t amount = 0;               // 0 if only its beginning is known
  std::vector<std::string> faults = {};  // the ids of those that came just before it; a rerun has not tested them
  std::string occasion = {};             // the same in words: "the crash of db-1"
  Duration longest = {}, usual = {};     // of its slowest request, or its highest lag
  RecordId record = {};                  // the first
  std::int64_t late = 0;                 // overdue requests that did not fail

  void merge_earlier(const Episode& earlier);
};
inline constexpr Duration kEpisodeGap = Duration::seconds(1);
inline constexpr std::size_t kEpisodesMax = 64;  // the last then covers all that follows

struct RunFinding {
  Harm kind = Harm::none;
  std::string subject = {};   // a group; empty for a violation or an expectation
  std::string evidence = {};  // the metric, the invariant or the expectation's claim
  double amount = 0;          // more is worse. Requests, violations, 1 for an expectation, or the metric's figure
  std::int64_t total = 0;     // of requests: out of how many

  // Episodes that follow different faults are separate findings, and so are declined requests.
  int part = 0;                                       // from 1; 0 if the finding is the whole harm
  Instant from = {}, until = Instant::max();          // the period in which a rerun is compared with it
  bool is_declined = false;                           // the requests failed although no call did
  std::map<std::int64_t, std::int64_t> profile = {};  // requests by step of the run; the key is its first second

  std::vector<Episode> episodes = {};  // in order; none if only a total is known
  Duration resolution = {};            // an episode can have begun this much earlier, if its metric was polled
  bool is_ongoing = false;             // when the run ends
  RecordId record = {};                // the first; 0 if unknown
  std::string series = {};             // the metric that shows it over time; may be empty
  Duration longest = {}, usual = {};   // of slow requests
  std::string example = {};            // the first case, or the expectation's figure
  std::string operation = {};          // of failed requests, if all have the same and the client has others

  // Possible causes, which only `orrery explain` tests.
  std::string occasion = {};                         // of the largest episode, or else the faults that can bear on it
  std::string saturated = {};                        // a group
  std::string blamed = {}, setting = {}, risk = {};  // "db", "commit: asynchronous", "acknowledges before replicating"
  std::vector<std::string> mechanism = {};           // clauses; see mechanism_watch.h

  bool is_minor = false;     // too small or too usual to lead the result
  bool is_expected = false;  // the scenario's expectations or settings allow it

  // Adds its amount too. Episodes must arrive in the order of their ends.
  void add(Episode added);
  bool covers(Instant time) const { return from <= time && time < until; }
  bool is_same_harm(const RunFinding& other) const {
    return kind == other.kind && subject == other.subject && evidence == other.evidence;
  }
  // The one that includes the time, or ended less than kEpisodeGap before it; nullptr if there is none.
  const Episode* episode_at(Instant time) const;
  const Episode* largest_episode() const;
};

// All parts of the same harm in `all`, as one undated finding. Its amount is 0 if there is none.
RunFinding whole_harm(const RunFinding& like, std::span<const RunFinding> all);
// The requests with that harm in the period of `like`.
double requests_in_period(const RunFinding& like, std::span<const RunFinding> all);

nlohmann::ordered_json run_finding_json(const RunFinding& finding);
RunFinding run_finding_from(const nlohmann::ordered_json& json);  // throws if it is malformed

}  // namespace orrery
