// The ring election of Chang and Roberts (1979). Each node sends only to its successor, the next node of the group.
//
// A node forwards an id above its own. It replaces a lower id with its own, or discards it if it already takes part.
// The node whose id returns has won, and sends Elected around the ring.
//
// The paper assumes that nothing fails. Here each hop is acknowledged, and a successor that does not acknowledge is
// skipped. A message that would skip the node that it names is dropped, or it would circulate forever. A node
// ignores copies of a message, which arise when a skipped node was only slow and would otherwise multiply at each hop.
#pragma once

#include <map>
#include <memory>
#include <vector>

#include "patterns/leader_election/classic/ranked_node.h"

namespace orrery {

class ChangRoberts : public RankedNode {
 public:
  static const Parameters& parameters();
  static std::unique_ptr<Node> make(const ParameterValues& values) { return std::make_unique<ChangRoberts>(values); }

  explicit ChangRoberts(const ParameterValues& values) : RankedNode(values), ids_(values.word("ids")) {}

  void on_message(Context& ctx, const Envelope& envelope) override;
  void on_timer(Context& ctx, TimerId timer) override;

 protected:
  virtual void on_election(Context& ctx, election::Contender highest);

 private:
  // A message that the successor has not acknowledged yet.
  struct Hop {
    election::Contender named = {};
    bool is_announcement = false;
    std::size_t distance = 1;  // to the receiver along the ring
    std::int64_t number = 0;
    TimerId timer = {};
  };

  std::int64_t choose_id(Context& ctx) override;
  void start_election(Context& ctx) override;
  void follow(Context& ctx, election::Contender leader) override;
  void on_elected(Context& ctx, election::Contender leader);
  bool is_new(election::Contender named);
  election::Contender next_lap(Context& ctx);
  void on_ack(Context& ctx, std::int64_t number);
  void take_part(Context& ctx, election::Contender highest);
  void send_hop(Context& ctx, Hop hop);
  void skip_receiver(Context& ctx, Hop hop);

  const std::string ids_;
  bool is_participant_ = false;
  bool is_own_id_highest_ = false;  // of those that it has sent in this election
  std::vector<Hop> hops_;
  std::int64_t last_number_ = 0;
  std::int64_t last_lap_ = 0;
  std::map<NodeId, std::int64_t> laps_seen_;  // the latest, by the node that it names
};

}  // namespace orrery
