#include "models/stage_signs.h"

#include <algorithm>
#include <functional>
#include <initializer_list>
#include <iterator>

#include "models/run_scenario.h"
#include "patterns/registry.h"
#include "run_file/looks.h"
#include "services/clients/client_events.h"
#include "services/data/shard_map.h"

namespace orrery::gui {

namespace {

constexpr StageSignText kAlphabet[] = {
    {StageSign::serving, "Single blue ring", "serves: a follower, a closed breaker, whatever is in order"},
    {StageSign::inCharge, "Double orange ring", "in charge: the leader"},
    {StageSign::undecided, "Dashed yellow ring", "undecided: a candidate, a half-open breaker"},
    {StageSign::refusing, "Red ring with a gap", "refuses: an open breaker"},
    {StageSign::down, "Grey, crossed", "down: crashed, and not yet back"},
    {StageSign::notStarted, "Grey dots", "not started yet"},
    {StageSign::paused, "Hatched", "paused: it does nothing, and notices nothing"},
    {StageSign::slow, "Wavy purple ring", "slow: what it does takes several times as long"},
    {StageSign::load, "Fill from below", "its load: requests that wait or are being served; or its share of the whole"},
    {StageSign::crowd, "Stack with a number",
     "so many clients; its ring is the share that is served, the gap the rest"},
    {StageSign::requests, "Squares at a client",
     "its last requests: filled served, struck out failed, empty kept back by its own breaker or limits"},
    {StageSign::ballots, "Dots in a candidate", "the votes: full granted, struck out refused, empty still to come"},
    {StageSign::term, "Coloured arc, number", "its term, each with a colour of its own"},
    {StageSign::timer, "Thin grey arc", "a timer that runs out, such as its patience with a silent leader"},
    {StageSign::link, "Line between two", "they send each other messages"},
    {StageSign::share, "Broad link of a facade",
     "as wide as the share of the requests that goes this way: blue to the new system, grey to the old one"},
    {StageSign::move, "Broad arrow", "data moves to another shard, in the colour of the shard that gives it"},
    {StageSign::request, "Filled arrowhead", "a request"},
    {StageSign::reply, "Hollow arrowhead", "a reply"},
    {StageSign::vote, "Filled diamond", "asks for a vote"},
    {StageSign::voteReply, "Hollow diamond", "a vote that is granted"},
    {StageSign::refusal, "Red reply with a bar", "refused or failed: a vote, a request"},
    {StageSign::keepAlive, "Faint dot", "a heartbeat or a health check"},
    {StageSign::attempt, "Number at a message", "which try it is, from the second on"},
    {StageSign::hedge, "Outlined twins", "a hedge: sent again because the first is slow to be answered"},
    {StageSign::duplicate, "Faint and dotted", "a duplicate that the network made"},
    {StageSign::bulk, "Bar along the link", "a bulk transfer, as wide as its share of the bandwidth"},
    {StageSign::passed, "Grey line that fades", "a message passed, too quick to be seen on its way"},
    {StageSign::lost, "Dashed red line, cross", "a message was lost there"},
    {StageSign::wall, "Wall across a link", "nothing passes; half a wall: nothing passes one way"},
    {StageSign::fault, "Hatched square, words", "a fault that is in force"},
    {StageSign::flash, "Coloured flash", "something happened to the node just now"},
    {StageSign::selected, "Thin ring around it", "selected: the inspector shows it"},
    {StageSign::cause, "Dashed ring and line", "Why? was asked: a node and a message that led to it"},
};

// The names in a run file are of what happened so far: verbs of faults, values of fields, events, messages.
class Known {
 public:
  explicit Known(const run_file::RunFile& file) : file_(file) {}
  bool any(std::initializer_list<Name> names) const {
    return std::any_of(names.begin(), names.end(), [&](Name name) { return one(name); });
  }
  bool anyStands(Standing standing) const {
    const auto isSo = [&](const Word& word) { return word.standing == standing && one(word); };
    return anyField([&](const Field& field) { return std::any_of(field.words.begin(), field.words.end(), isSo); });
  }
  bool anyField(const std::function<bool(const Field&)>& is) const {
    for (std::uint32_t node = 0; node < file_.info().nodes.size(); ++node)
      for (const Field& field : run_file::fields_of(file_.info(), NodeId{node}))
        if (one(field.name) && is(field)) return true;
    return false;
  }
  bool anyMessage(const std::function<bool(const MessageType&)>& is) const {
    for (const NodeKind& kind : node_kinds())
      for (const MessageType* message : kind.messages)
        if (one(message->name) && is(*message)) return true;
    return false;
  }

 private:
  bool one(Name name) const { return file_.name(name.id()) == name.text(); }
  const run_file::RunFile& file_;
};

// From the start of the run on, without a fault.
bool isDuplicatedByNetwork(const run_file::RunFile& file) {
  const auto scenario = run_file::scenario_of(file);
  return scenario && std::any_of(scenario->conditions.begin(), scenario->conditions.end(),
                                 [](const auto& one) { return one.condition.duplication > 0; });
}

// By the scenario; the snapshots of a log grow while it runs.
bool sendsInBulk(const run_file::RunFile& file) {
  const auto isLarge = [](const ParameterValues& values) {
    constexpr std::string_view kSizes[] = {"request_size", "answer_size"};
    return std::any_of(std::begin(kSizes), std::end(kSizes), [&](std::string_view path) {
      return values.declared().find(path) != nullptr && values.size(path) > kBulkThreshold;
    });
  };
  const auto scenario = run_file::scenario_of(file);
  return scenario && std::any_of(scenario->groups.begin(), scenario->groups.end(), [&](const Group& group) {
           const auto calls = group.values.calls();
           return isLarge(group.values) ||
                  std::any_of(calls.begin(), calls.end(), [&](const Call& call) { return isLarge(call.policies); });
         });
}

bool hasSingleClients(const run_file::RunFile& file) {
  const std::vector<std::string> crowded = crowdedGroups(file);
  const auto& nodes = file.info().nodes;
  return std::any_of(nodes.begin(), nodes.end(), [&](const RunInfo::NodeInfo& node) {
    const NodeKind* kind = find_node_kind(node.kind);
    return kind != nullptr && kind->has_operations &&
           std::find(crowded.begin(), crowded.end(), node.group) == crowded.end();
  });
}

bool has(StageSign sign, const run_file::RunFile& file) {
  const Known known(file);
  const auto isSent = [&](MessageLook look) {
    return known.anyMessage([&](const MessageType& message) { return message.look == look; });
  };
  switch (sign) {
    case StageSign::serving:
    case StageSign::notStarted:
    case StageSign::link:
    case StageSign::request:
    case StageSign::reply:
    case StageSign::refusal:
    case StageSign::passed:
    case StageSign::flash:
    case StageSign::selected:
    case StageSign::cause: return true;
    case StageSign::inCharge: return known.anyStands(Standing::in_charge);
    case StageSign::undecided: return known.anyStands(Standing::undecided);
    case StageSign::refusing: return known.anyStands(Standing::refusing);
    case StageSign::down: return known.any({"crash", "restart", "rolling-restart"});
    case StageSign::paused: return known.any({"pause"});
    case StageSign::slow: return known.any({"slow"});
    case StageSign::load: return known.anyField([](const Field& field) { return field.shown == Shown::as_load; });
    case StageSign::term: return known.anyField([](const Field& field) { return field.shown == Shown::as_epoch; });
    case StageSign::crowd: return !crowdedGroups(file).empty();
    case StageSign::share: {
      const auto scenario = run_file::scenario_of(file);
      return scenario && !facadesIn(*scenario).empty();
    }
    case StageSign::move: return known.any({sharding::kMoveOrdered});
    case StageSign::requests: return hasSingleClients(file);
    case StageSign::timer: return known.anyField([](const Field& field) { return !field.words.empty(); });
    case StageSign::ballots:
    case StageSign::vote: return isSent(MessageLook::vote);
    case StageSign::voteReply: return isSent(MessageLook::vote_reply);
    case StageSign::keepAlive:
      return isSent(MessageLook::keep_alive) ||
             known.anyMessage([](const MessageType& message) { return !message.cargo.empty(); });
    case StageSign::attempt: return known.any({client::kRetried, calls::kRetryAdmitted, calls::kPause});
    case StageSign::hedge: return known.any({calls::kHedged});
    case StageSign::duplicate: return known.any({"duplicate"}) || isDuplicatedByNetwork(file);
    case StageSign::bulk: return isSent(MessageLook::bulk) || sendsInBulk(file);
    case StageSign::lost:
      return known.any({drop_reason::loss, drop_reason::partition, drop_reason::node_down, drop_reason::sender_down,
                        drop_reason::link_down, drop_reason::reset});
    case StageSign::wall: return known.any({"partition", "isolate", "bridge"});
    case StageSign::fault: return !file.info().faults.empty();
  }
  return true;
}

}  // namespace

std::span<const StageSignText> stageAlphabet() { return kAlphabet; }

std::vector<StageSign> signsOf(const run_file::RunFile& file) {
  std::vector<StageSign> all;
  for (const StageSignText& one : kAlphabet)
    if (has(one.sign, file)) all.push_back(one.sign);
  return all;
}

}  // namespace orrery::gui
