// The failed requests, the damage, the lags and the stale reads of many runs. Every summary of runs tells them from
// here.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "run/result.h"
#include "run/terminal.h"

namespace orrery {

// All incidents of one harm in one run. Results databases store these three fields.
struct HarmCount {
  // The subject of these is an invariant.
  static constexpr std::string_view kViolations = "violations", kExpectedViolations = "expected_violations";
  // The subject of these is a client. Overdue requests count only if the run ends without recovery.
  static constexpr std::string_view kFailed = "failed_requests", kOverdue = "overdue_requests",
                                    kDeclined = "declined_requests";
  static constexpr std::string_view kUnavailable = "unavailable";

  std::string kind;  // one of the above, or else a metric, such as data_lost; its subject is a group
  std::string subject;
  double amount = 0;
};

// The result needs at least RunDetail::outline.
std::vector<HarmCount> harms_of(const RunResult& result);
// Whether the text can be a HarmCount::kind.
bool is_harm_kind(std::string_view kind);

// The runs are divided into parts, such as variants or levels. The label of an only part is empty.
class HarmTally {
 public:
  // One harm in one part.
  struct Entry {
    std::string part;
    HarmCount worst;
    std::uint64_t worst_seed = 0;  // the lowest seed with that amount
    double least = 0;
    std::uint64_t runs = 0, part_runs = 0;  // with this harm, and in all

    std::string harm_text() const;  // "up to 152 requests from user failed"
  };

  void add(const std::string& part, const RunResult& result);
  // For stored runs: their number, and then each of their harms.
  void add_runs(const std::string& part, std::uint64_t runs) { runs_[part] += runs; }
  void add(const std::string& part, std::uint64_t seed, const HarmCount& harm);

  bool is_empty() const { return entries_.empty(); }
  // A list for each harm, with the worst part first. Violations come first, then damage, requests and lags.
  std::vector<std::vector<Entry>> harms() const;
  // A phrase for each harm, which names at most `parts_named` parts. Of many harms, the later ones are only counted,
  // except for the first of each kind.
  std::vector<std::string> phrases(std::size_t parts_named = SIZE_MAX) const;
  // The phrases as lines with the label "Finding".
  std::string text(const Paint& paint, const Page& page, std::size_t parts_named = SIZE_MAX) const;

 private:
  std::map<std::string, std::uint64_t> runs_;  // by part
  // By rank, kind and subject, and then by part.
  std::map<std::tuple<int, std::string, std::string>, std::map<std::string, Entry>> entries_;
};

}  // namespace orrery
