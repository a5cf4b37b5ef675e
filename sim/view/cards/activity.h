// What the nodes did in a short window before the playhead. Every rate and share in the scene comes from here.
#pragma once

#include <map>
#include <optional>
#include <span>
#include <tuple>
#include <utility>
#include <vector>

#include "run/run_file/frame.h"
#include "view/cards/endings.h"
#include "view/cards/hung_calls.h"
#include "view/cards/observations.h"
#include "view/marks.h"

namespace orrery::scene {

// The window of the cards, the lines, the headline and the large success rate, in a run that is planned to `end`.
inline Duration activity_window(Instant end) {
  return Duration::seconds(std::max<std::int64_t>(1, end.since_start() / Duration::seconds(60)));
}
inline constexpr std::int64_t kWindowSteps = 4;
inline constexpr double kSparseRate = 6;                             // requests per second
inline constexpr Duration kHungAfter = Duration::milliseconds(250);  // a shorter wait would only flicker

// Its calls are attempts, and the messages that a publisher holds back.
struct LinkActivity {
  std::int64_t sent = 0, retries = 0, arrived = 0;
  std::int64_t buffered = 0;  // messages that have entered a send buffer in the window, and are still there
  Endings endings = {};
  std::int64_t redirected = 0, slow = 0;  // of those that ended well; the latter took kHungAfter or longer
  std::int64_t abandoned = 0;             // the caller no longer needed them
  std::int64_t late_answers = 0;          // the caller no longer waited for them
  std::int64_t hung = 0;                  // have been open for kHungAfter when the window ends
  std::int64_t aged = 0, blocked = 0;     // began in the window, at least kHungAfter before its end; the hung of these
  Endings messages = {};                  // all messages of other protocols, by the events that they carry
  Instant latest = {};                    // of all these

  bool has_calls() const { return sent + arrived + endings.total() + hung > 0; }
  LinkActivity& operator+=(const LinkActivity& other);
};

struct NodeActivity {
  std::int64_t requests = 0;    // begun by a client
  std::int64_t unanswered = 0;  // when the window ends, and for long enough to be seen
  Endings endings = {};
  std::vector<Duration> latencies = {};  // of those that succeeded
  LinkActivity incoming = {};
  std::optional<double> busy_workers = {};  // the mean; nothing if unchanged or only sampled
};

// What happened with the Records in (after, last]. Calls and requests come from the call log, and are exact. If there
// are very many Records, messages and events are extrapolated from an even sample.
struct Activity {
  RecordId after{}, last{};
  Instant from = {}, until = {};
  bool is_sparse = false;       // so few requests that the eye follows each
  bool has_open_spans = false;  // that began in the window; they age while no event occurs
  std::vector<NodeActivity> nodes = {};
  std::vector<Instant> starts = {};  // of each node that is up
  std::map<NodePair, LinkActivity> links = {};
  // Calls that found no endpoint or no leader. Any node of the callee's group stands for it.
  std::map<NodePair, LinkActivity> unaddressed = {};
  CallChains chains = {};
  std::map<std::pair<NameId, NodeId>, std::int64_t> events = {};
  std::map<std::pair<NameId, NodeId>, double> sums = {};                       // of each event's b
  std::map<std::tuple<NodeId, NodeId, NameId>, std::int64_t> operations = {};  // calls by caller, target and name

  double rate(std::int64_t count) const;  // per second
  // The nodes in each span are consecutive.
  std::int64_t count(Name event, std::span<const NodeId> at) const;
  Duration mean_duration(Name event, std::span<const NodeId> at) const;  // of an event whose b is one
  LinkActivity between(std::span<const NodeId> callers, std::span<const NodeId> targets) const;
};

// Adds the calls and requests of the window that the activity names. `system` may be nullptr.
void count_spans(Activity& activity, const run_file::RunFile& file, const SystemGraph* system);

// Refers to its arguments, which must outlive it, and may throw SqliteError.
class ActivityReader {
 public:
  ActivityReader(const run_file::RunFile& file, const view::Marks& marks, const SystemGraph* system);

  // The window is that of activity_window(), and advances in steps so that its figures can be read. If requests are
  // sparse, it is up to three times as long and ends at the playhead. Valid until a call for another frame.
  const Activity& at(const run_file::Frame& frame);
  // How a client's latest requests ended, oldest first. Valid until the next call.
  std::span<const EndedRequest> last_requests(NodeId client, const run_file::Frame& frame, std::size_t count);

 private:
  void measure(Activity& activity, const run_file::Frame& frame, Instant from, Instant until);
  Instant latest_change(const run_file::Frame& frame, Instant earliest) const;
  void count_records(Activity& activity);

  const run_file::RunFile& file_;
  const view::Marks& marks_;
  const SystemGraph* system_;
  ObservationReader observations_;
  Activity stepped_, sparse_;
  std::pair<RecordId, run_file::Completeness> measured_file_;  // a file that grows gains spans that began earlier
  std::map<NodeId, std::vector<EndedRequest>> ended_;          // by client, up to `ended_until_`
  Instant ended_until_;
};

}  // namespace orrery::scene
