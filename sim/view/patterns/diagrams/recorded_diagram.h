// What all diagrams share: they read their events once, in order, into timelines, and draw any moment from these.
#pragma once

#include <map>
#include <memory>
#include <span>
#include <string>
#include <unordered_map>
#include <vector>

#include "parts/kit/system_graph.h"
#include "view/patterns/diagrams/canvas.h"
#include "view/patterns/diagrams/timeline.h"
#include "view/record_feed.h"

namespace orrery::picture::diagrams {

// A run file and the groups of its scenario, whose nodes are those of the file.
struct DiagramInput {
  const run_file::RunFile& file;
  std::shared_ptr<const SystemGraph> system;
  Duration run_for;  // the scenario's length; the recording can end earlier
};

// One diagram of a pattern, and the name that distinguishes it from the pattern's others.
struct NamedDiagram {
  std::string name;
  std::unique_ptr<DiagramSource> source;
};
std::vector<NamedDiagram> ambassador_diagrams(const DiagramInput& input);
std::vector<NamedDiagram> breaker_diagrams(const DiagramInput& input);
std::vector<NamedDiagram> cqrs_diagrams(const DiagramInput& input);
std::vector<NamedDiagram> event_sourcing_diagrams(const DiagramInput& input);
std::vector<NamedDiagram> publish_subscribe_diagrams(const DiagramInput& input);
std::vector<NamedDiagram> raft_diagrams(const DiagramInput& input);
std::vector<NamedDiagram> sharding_diagrams(const DiagramInput& input);
std::vector<NamedDiagram> strangler_diagrams(const DiagramInput& input);

inline bool contains(const GroupSpec& group, NodeId node) {
  return !group.nodes.empty() && group.nodes.front() <= node && node <= group.nodes.back();
}
bool is_kind(const GroupSpec& group, std::string_view kind);

class RecordedDiagram : public DiagramSource {
 public:
  void refresh() final;
  Diagram at(const run_file::Frame& frame) final;
  std::vector<Instant> changes() const final;

 protected:
  static constexpr std::size_t kEventsPerRead = 16'384;

  struct Invocation {
    NameId name = kNoName;
    NodeId client = kNoNode;
    std::int64_t key = 0, value = 0;
  };

  // `follow` receives these domain events, the records of these kinds, and every crash and restart.
  RecordedDiagram(DiagramInput input, const std::vector<Name>& events, const std::vector<RecordKind>& kinds = {});

  // Brings the pattern's model up to the end of the file, and reports its changes with add_change.
  virtual void read_model() {}
  // True if the record can change the diagram.
  virtual bool follow(const Record& /*record*/) { return false; }
  // Draws the state after the event.
  virtual void draw(Canvas& canvas, RecordId now) const = 0;
  // Adds what needs the nodes' fields or timers. `follow` must report the records that change them.
  virtual void draw_nodes(Canvas& /*canvas*/, const run_file::Frame& /*frame*/) const {}

  const run_file::RunFile& file() const { return input_.file; }
  const SystemGraph& system() const { return *input_.system; }
  std::string name_of(NodeId node) const;
  // Requires RecordKind::invoked among the kinds. nullptr if no client invoked the operation.
  const Invocation* invocation(std::int64_t operation) const;
  // "down", "slow", "1 of 3 down"; empty if no fault affects the nodes.
  std::string condition_of(std::span<const NodeId> nodes, RecordId now) const;
  // A diagram that follows one request of many keeps it for this long, so that it can be read.
  Duration hold_time() const;
  // For a change that became known only from a later record.
  void add_change(Instant time) { changes_.push_back(time); }

 private:
  struct FaultSpan {
    RecordId began{};  // 0: no fault
    NameId id = kNoName;
    Instant from, to = Instant::max();
    std::string_view condition = {};  // of the nodes that it hit
    bool is_lasting = false;
    std::vector<NodeId> nodes = {};
  };
  struct Health {
    bool is_down = false, is_paused = false;
    std::string_view fault = {};
  };

  void take(const run_file::Event& event);
  void begin_fault(const run_file::Event& event);
  void end_fault(const Record& record);
  void draw_fault(Canvas& canvas, RecordId now);

  const DiagramInput input_;
  RecordFeed feed_;
  std::vector<Instant> changes_;
  std::unordered_map<std::int64_t, Invocation> invocations_;  // by operation
  std::map<NodeId, Timeline<Health>> health_;
  std::vector<FaultSpan> active_faults_;
  Timeline<FaultSpan> shown_fault_;              // the latest one in force, or else the latest one
  std::pair<RecordId, std::string> fault_text_;  // a cache of one
};

}  // namespace orrery::picture::diagrams
