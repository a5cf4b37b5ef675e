// Follows the requests of one client group, and finds those that fail, are overdue or are slow.
//
// The usual latency of an operation is the median of its successes before the first fault. A request is overdue once it
// has waited ten times that long, and at least 100 ms. Latency is high while a quarter of the requests take more than
// twice the usual 90th percentile.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "core/flat_table.h"
#include "core/record.h"
#include "run/run_finding.h"

namespace orrery {

// Whether some overdue request waited far longer than it takes to be overdue.
bool has_stall(const RunFinding& overdue);

class RequestWatch {
 public:
  // Called for each request that fails, is overdue or is slow, with the time at which that began.
  std::function<void(RunFinding& harm, const Record& invoked, Instant time)> on_harm;

  // Takes the Records of the group's nodes, and those of faults.
  void follow(const Record& record, bool is_declined = false);
  // Of the requests that are open now.
  std::int64_t overdue_at(Instant time) const;
  // When the open request that this Record is about to end becomes overdue.
  Instant due_of(const Record& ended);
  // Once, at the end of the run.
  std::vector<RunFinding> finish(const std::string& group, Instant end, const NameTable& names);

 private:
  // An even sample of bounded size.
  struct Baseline {
    std::vector<Duration> sorted;
    std::int64_t count = 0, stride = 1;

    void add(Duration latency);
    Duration percentile(std::size_t percent) const { return sorted[sorted.size() * percent / 100]; }
  };
  struct Request {
    Record invoked;
    Instant due;
    Baseline* baseline;
  };

  void begin(const Record& invoked);
  void end(const Record& ended, bool is_declined);
  Request take(std::size_t position);
  void count_overdue(const Request& request, Instant now, bool has_failed);
  void count_success(const Request& request, const Record& ended);

  std::map<NameId, Baseline> baselines_;  // by operation
  std::vector<Request> open_;
  std::vector<std::pair<Request, Instant>> early_;  // successes without a baseline that outlasted the start-up; ends
  FlatTable<std::size_t> positions_;                // in open_, by operation_key
  Instant first_fault_ = Instant::max();
  bool has_met_fault_ = false, has_last_failed_ = false;
  RunFinding failed_{.kind = Harm::failed_requests, .evidence = "success_rate", .series = "success_rate"};
  RunFinding overdue_{.kind = Harm::overdue_requests, .evidence = "latency", .series = "latency"};
  RunFinding slow_{.kind = Harm::high_latency, .evidence = "latency", .series = "latency"};
  RunFinding declined_ = failed_;
  NameId failed_operation_ = kNoName, declined_operation_ = kNoName;  // of all so far, if they have the same
  std::int64_t successes_ = 0;
  Episode block_;  // the slow ones of the latest successes
};

}  // namespace orrery
