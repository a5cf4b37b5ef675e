// What stands out in a run: its faults, the sentences of its story, changes of role, violations. The timeline shows
// these, and playback goes from one to the next.
#pragma once

#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "base/core/ids.h"
#include "base/core/name.h"
#include "base/core/observed.h"
#include "base/core/record.h"
#include "base/core/time.h"
#include "run/findings/finding.h"

namespace orrery::run_file {
class RunFile;
}

namespace orrery::view {

enum class MarkKind { fault, faultOver, role, note, violation };

struct Mark {
  RecordId event{};
  Instant time;
  MarkKind kind = MarkKind::note;
  NodeId node = kNoNode;
  Tone tone = Tone::plain;
  std::string text;  // "server-4 becomes leader of term 2 with 3 votes"
};

using FaultOptions = std::map<std::string, std::string>;  // with their defaults, as prose: "by" is "20 ms"

// One strike of a fault, from when it struck until it was undone.
struct FaultSpan {
  RecordId began{};
  std::optional<RecordId> ended;  // nothing: in force to the end
  Instant from;
  std::optional<Instant> to;
  NameId id, verb;
  std::string text;              // "crash of server-2, the leader"
  std::vector<NodeId> hit;       // of a fault on nodes
  std::vector<NodeId> fromSide;  // of a fault on links, and of one that cuts nodes off
  std::vector<NodeId> toSide;
  bool bothWays = false;
  bool cuts = false;  // nothing passes from one side to the other
  // "zone east", where the fault names one whole zone for those nodes.
  std::string hitZone = {}, fromZone = {}, toZone = {};
  FaultOptions options = {};  // none if the run's scenario can no longer be loaded

  std::string option(const std::string& name) const { return options.contains(name) ? options.at(name) : ""; }
};

// False of a fault that strikes and is over, such as an order.
bool staysInForce(const run_file::RunFile& file, const Record& began);

// An event that begins a chapter in a scenario of this pattern. Their table is patterns/milestones.cpp.
struct Milestone {
  std::string_view pattern;  // empty: any
  DomainEvent event;
  std::string_view chapter;  // {} is the group of the event's peer
};
std::span<const Milestone> milestones();

class Marks {
 public:
  // The file must outlive this. May throw SqliteError, as readOn() may.
  explicit Marks(const run_file::RunFile& file);

  // Takes in what the file got since. True where that is anything.
  bool readOn();

  const std::vector<Mark>& all() const { return all_; }
  const std::vector<FaultSpan>& faults() const { return faults_; }
  std::span<const RunFinding> findings() const { return findings_; }  // none until the run is complete
  // The first milestones of the scenario's patterns, in order; each text is the name of a chapter.
  const std::vector<Mark>& reached() const { return reached_; }

  // The moments next to an event: of what happens at one instant, the last mark. nullptr where there is none.
  const Mark* after(RecordId event) const;
  const Mark* before(RecordId event) const;
  // Those in force once the event has happened.
  std::vector<const FaultSpan*> inForce(RecordId event) const;
  // The story's latest sentence once the event has happened, of several at one instant that of a node; nullptr before
  // the first.
  const Mark* latestNote(RecordId event) const;

 private:
  void readFaults(RecordId first);
  void findSides(FaultSpan& span) const;
  void readChanges(const Field& field, RecordId first);
  void readNotes(RecordId first, RecordId last);
  void readViolations();
  void readMilestones(RecordId first);

  const run_file::RunFile& file_;
  std::vector<Mark> all_;  // by event
  std::vector<FaultSpan> faults_;
  std::map<NameId, FaultOptions> options_;  // by fault
  std::vector<Mark> reached_;
  std::vector<RunFinding> findings_;
  RecordId read_{};  // everything up to this event is in
  bool hasViolations_ = false;
};

}  // namespace orrery::view
