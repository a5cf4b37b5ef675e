// What can be broken by hand at the moment shown, in the words of the scenario language: a run is repeated with these
// faults added to it, and is the same up to that moment.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/core/time.h"
#include "parts/kit/node_kind.h"
#include "run/run_file/frame.h"
#include "run/run_file/run_file.h"
#include "view/marks.h"
#include "view/picture.h"
#include "view/stage_sides.h"

namespace orrery::view {

// One thing to do, as a menu offers it.
struct Break {
  std::string title;                // "&Crash"
  std::string told;                 // names the branch: "crash server-4 for 2 s"
  std::vector<std::string> faults;  // each without its time: "crash: server-4, for: 2s"
  bool takesDuration = true;
};

// The same for a limited time; without one, until the run ends.
Break lastingFor(Break fault, std::optional<Duration> lasts);

// How long what is done for a while lasts: some fifth of the run, as a round number.
Duration whileOf(Duration run);
// The durations that a user can choose for a fault, and the words for one.
std::vector<std::optional<Duration>> durationsAround(Duration usual);
std::string lastingText(std::optional<Duration> lasts);
// The event that Why? explains: the node's latest narrated change or fault, or else its latest change of any field.
std::optional<RecordId> latestChangeOf(NodeId node, const Marks& marks, const run_file::Frame& frame);
// The nodes or groups that a line of the scene connects.
std::pair<std::string, std::string> endsOf(const run_file::RunFile& file, const picture::Subject& link);
// A fault of this time has everything shown before it, and nothing else.
Instant breakTime(const run_file::RunFile& file, const run_file::Frame& frame);

// Each fault once and without a duration, the common ones first.
std::vector<Break> breaksOf(const run_file::RunFile& file, NodeId node);
// The same at one moment: a node that is down can only be started, and a leader is named by its role.
std::vector<Break> breaksOf(const run_file::RunFile& file, const run_file::Frame& frame, NodeId node);
// The same without a run. `target` is a selector, and `name` says it in words.
std::vector<Break> breaksOfKind(const NodeKind* kind, bool usesDisk, const std::string& name,
                                const std::string& target);
// Of the link between two nodes.
std::vector<Break> breaksOfLink(const std::string& from, const std::string& to);
// Of a line drawn across the stage.
std::vector<Break> breaksOfCut(const LineSides& sides, Duration lasts);

}  // namespace orrery::view
