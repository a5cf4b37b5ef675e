// What the nodes did in a short window before the playhead. Every rate and share in the scene comes from here.
#pragma once

#include <array>
#include <map>
#include <optional>
#include <span>
#include <tuple>
#include <utility>
#include <vector>

#include "presentation/cards/observations.h"
#include "presentation/marks.h"
#include "run_file/frame.h"

namespace orrery::scene {

// The window of the cards, the lines, the headline and the large success rate, in a run that is planned to `end`.
inline Duration activity_window(Instant end) {
  return Duration::seconds(std::max<std::int64_t>(1, end.since_start() / Duration::seconds(60)));
}
inline constexpr std::int64_t kWindowSteps = 4;
inline constexpr double kSparseRate = 6;  // requests per second

struct Endings {
  std::array<std::int64_t, kEndingCount> counts = {};

  void add(Ending ending, std::int64_t count = 1) { counts[static_cast<std::size_t>(ending)] += count; }
  Endings& operator+=(const Endings& other);
  std::int64_t of(Ending ending) const { return counts[static_cast<std::size_t>(ending)]; }
  std::int64_t total() const;
  std::int64_t failed() const { return total() - of(Ending::ok) - of(Ending::fallback); }
  double share(std::int64_t count) const;  // of the total; 0 if that is 0
  double failing() const { return share(failed()); }
  // A service that only declines requests works as it should. Beside other failures, declines count as clients see
  // them.
  Endings without_declines() const;
  // The reason of nearly all failures, or else Ending::error.
  Ending main_failure() const;
};

struct LinkActivity {
  std::int64_t sent = 0, arrived = 0, lost = 0, retries = 0, late_answers = 0;  // of calls
  Endings endings = {};                                                         // of calls
  Endings messages = {};        // all others, by the events that they carry
  std::int64_t redirected = 0;  // of the calls that ended well
  Instant latest = {};          // of all these

  // Not every caller records what it sends, and a call across a partition never arrives.
  std::int64_t calls() const;
  LinkActivity& operator+=(const LinkActivity& other);
};

struct NodeActivity {
  std::int64_t requests = 0;  // begun by a client
  Endings endings = {};
  std::vector<Duration> latencies = {};  // of those that succeeded
  LinkActivity incoming = {};
  std::optional<double> busy_workers = {};  // the mean; nothing if unchanged or only sampled
};

// Counts of the Records in (after, last]. If there are very many, only an even sample is counted.
struct Activity {
  RecordId after{}, last{};
  Instant from = {}, until = {};
  double weight = 1;       // how many Records each counted one stands for
  bool is_sparse = false;  // so few requests that the eye follows each
  std::vector<NodeActivity> nodes = {};
  std::vector<Instant> starts = {};  // of each node that is up
  std::map<std::pair<NodeId, NodeId>, LinkActivity> links = {};
  std::map<std::pair<NameId, NodeId>, std::int64_t> events = {};
  std::map<std::pair<NameId, NodeId>, double> sums = {};                       // of each event's b
  std::map<std::tuple<NodeId, NodeId, NameId>, std::int64_t> operations = {};  // calls by caller, target and name

  double rate(std::int64_t count) const;  // per second
  // The nodes in each span are consecutive.
  std::int64_t count(Name event, std::span<const NodeId> at) const;
  Duration mean_duration(Name event, std::span<const NodeId> at) const;  // of an event whose b is one
  LinkActivity between(std::span<const NodeId> callers, std::span<const NodeId> targets) const;
};

// Refers to its arguments, which must outlive it, and may throw SqliteError.
class ActivityReader {
 public:
  ActivityReader(const run_file::RunFile& file, const gui::Marks& marks, const SystemGraph* system);

  // The window is that of activity_window(), and advances in steps so that its figures can be read. If requests are
  // sparse, it is up to three times as long and ends at the playhead. Valid until a call for another frame.
  const Activity& at(const run_file::Frame& frame);
  // How a client's latest requests ended, oldest first.
  std::vector<Observation> last_requests(NodeId client, RecordId until, std::size_t count);

 private:
  void measure(Activity& activity, const run_file::Frame& frame, Instant from, Instant until);
  Instant latest_change(const run_file::Frame& frame, Instant earliest) const;
  void count_window(Activity& activity);

  const run_file::RunFile& file_;
  const gui::Marks& marks_;
  ObservationReader observations_;
  Activity stepped_, sparse_;
};

}  // namespace orrery::scene
