// What supervisors, limits and autoscalers did to the instances of each group, and when.
#pragma once

#include <map>
#include <span>
#include <vector>

#include "base/core/record.h"
#include "run/findings/evidence.h"

namespace orrery::findings {

// A number over time. It is 0 until its first change.
class Level {
 public:
  struct Change {
    Instant time;
    std::int64_t value;
  };
  // In the order of time.
  void set(Instant time, std::int64_t value);
  void add(Instant time, std::int64_t amount) { set(time, at(time) + amount); }
  std::int64_t at(Instant time) const;
  std::span<const Change> after(Instant time) const;

 private:
  std::vector<Change> changes_;
};

// From the decision to end or create a process until a process accepts connections at that node again.
struct Interruption {
  Sighting cause;  // its time is the beginning; b is 1 in a crash loop
  Instant end = Instant::max();
  Instant stopped = Instant::max();  // until then, the old process still ran
  bool is_forced = false;            // that process outlasted its grace period
};

class InstanceLog {
 public:
  struct Node {
    std::vector<Interruption> interruptions;  // in order
    Level created;                            // when its present instance was created, in nanoseconds
    Level is_unready;                         // although its process runs
    Level cpu_wait;                           // in percent
    Level throttled;                          // the nanoseconds of all throttling that has begun
    bool is_ready = false, is_running = true;
  };
  struct Group {
    Level ready, wanted;
    const GroupSpec* application = nullptr;  // of a sidecar
  };

  explicit InstanceLog(const SystemGraph& system) : system_(system) {}

  // Before the run. `application` is the group that it is beside, or nullptr.
  void supervise(const GroupSpec& group, const GroupSpec* application);
  void add(const Record& record);

  bool is_empty() const { return groups_.empty(); }
  // Both are nullptr without a supervisor.
  const Node* node(NodeId id) const;
  const Group* group(const GroupSpec* spec) const;
  // The last one that overlaps the period; nullptr if there is none.
  const Interruption* interruption(NodeId id, Instant from, Instant to) const;
  // For how much of the period the node had used up its CPU quota.
  Duration throttled(NodeId id, Instant from, Instant to) const;

 private:
  void add_event(Node& node, const Record& record);
  void add_phase(Node& node, const Record& record);

  const SystemGraph& system_;
  std::map<NodeId, Node> nodes_;
  std::map<const GroupSpec*, Group> groups_;
};

}  // namespace orrery::findings
