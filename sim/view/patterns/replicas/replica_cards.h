// What the cards of elections, databases and sharded stores share.
#pragma once

#include <algorithm>
#include <functional>
#include <span>
#include <string>

#include "view/cards/content_reader.h"
#include "view/cards/phrases.h"
#include "view/patterns/diagrams/recorded_diagram.h"
#include "view/patterns/replicas/record_index.h"
#include "view/record_feed.h"

namespace orrery::scene::replicas {

// Each is nullptr if it does not apply to the group.
std::unique_ptr<Contributor> raft_cards(const RunInput& input, const GroupSpec& group);
std::unique_ptr<Contributor> candidate_cards(const RunInput& input, const GroupSpec& group);
std::unique_ptr<Contributor> config_cards(const RunInput& input, const GroupSpec& group);
std::unique_ptr<Contributor> database_cards(const RunInput& input, const GroupSpec& group);
std::unique_ptr<Contributor> shard_cards(const RunInput& input, const GroupSpec& group);
// A ring and a topic have other replicas for each key, so their own cards call GroupScene::show_quorums.
std::unique_ptr<Contributor> quorum_cards(const RunInput& input, const GroupSpec& group);

using picture::RecordIndex;
using picture::diagrams::contains;
using picture::diagrams::counted;
using picture::diagrams::is_kind;
using picture::diagrams::time_text;
using picture::diagrams::Timeline;
using picture::diagrams::value_at;
using NodeSpan = std::span<const NodeId>;
using Rank = Condition::Rank;

inline bool is(const Record& record, Name name) { return record.name == name.id(); }
inline bool exists(const Record& record) { return record.id != RecordId{}; }
inline double ratio(std::int64_t part, std::int64_t whole) {
  return whole > 0 ? static_cast<double>(part) / static_cast<double>(whole) : 0;
}
// "12 KiB"
std::string bytes_text(std::int64_t bytes);

// How many replicas a node needs for its work, and how many it reaches. Both include the node, if it is one of them.
struct Quorum {
  std::int64_t needed = 0, replicas = 0, reached = 0;
  std::string purpose = {};  // " for writes"; empty if all its work needs them

  std::int64_t missing() const { return std::max<std::int64_t>(0, needed - reached); }
};

// The cards of one group at one frame.
struct GroupScene {
  const run_file::RunFile& file;
  const GroupSpec& group;
  const run_file::Frame& frame;
  Content& content;
  const RecordId now = frame.event;

  std::string name(NodeId node) const { return phrase::node(file, node); }
  std::string names(NodeSpan nodes) const { return phrase::nodes(file, nodes); }
  const run_file::NodeState& state(NodeId node) const { return frame.state.nodes.at(index(node)); }
  bool is_running(NodeId node) const { return state(node).up && !state(node).paused; }
  std::int64_t field(NodeId node, const Field& shown, std::int64_t otherwise = 0) const;
  NodeId node_field(NodeId node, const Field& shown) const;
  std::vector<NodeId> with_role(NodeSpan nodes, const Word& role) const;
  // Those of `nodes` that are running and can exchange messages with `node`, including itself.
  std::vector<NodeId> reached_by(NodeId node, NodeSpan nodes) const;
  std::int64_t reachable(NodeId node, NodeSpan nodes) const { return std::ssize(reached_by(node, nodes)); }
  Quorum quorum_at(NodeId node, NodeSpan replicas, std::int64_t needed) const {
    return {needed, std::ssize(replicas), reachable(node, replicas)};
  }
  // The pending timers of this name.
  std::map<NodeId, run_file::PendingTimer> timers(Name timer) const;
  // A gauge of the time that is left.
  Part countdown(Text label, Instant from, Instant due) const;

  Card& card(NodeId node) const { return content.nodes.at(index(node)); }
  // Keeps a warning, and ignores a node that is not running.
  void set_state(NodeId node, Text text) const;
  void set_parts(NodeId node, std::vector<Part> parts) const { card(node).parts = std::move(parts); }
  void set_summary(const GroupSpec& folded, Card summary) const;
  // Warns on the card of each running node that lacks its quorum. If all do, the folded group and the headline say so.
  void show_quorums(NodeSpan nodes, const std::function<Quorum(NodeId)>& quorum_of) const;
  // The headline has one sentence of each rank, so what explains a fault or failing requests is a transition.
  void say(Rank rank, std::string text) const { content.conditions.push_back({rank, std::move(text), group.name}); }
  void say_dated(Rank rank, std::string text) const {
    content.conditions.push_back({rank, std::move(text), group.name, true});
  }
};

// Reads the events of one group's model, and describes any frame from it.
class GroupCards : public Contributor {
 public:
  void refresh() override;
  void add(const run_file::Frame& frame, Content& content) final { describe({file_, group_, frame, content}); }

 protected:
  // `follow` receives these events, crashes, restarts and changes of role, of all nodes.
  GroupCards(const RunInput& input, const GroupSpec& group, const std::vector<Name>& events,
             std::vector<RecordKind> kinds = {});
  virtual void follow(const Record& record) = 0;
  virtual void describe(const GroupScene& scene) = 0;

  const run_file::RunFile& file_;
  const GroupSpec& group_;

 private:
  picture::RecordFeed feed_;
};

}  // namespace orrery::scene::replicas
