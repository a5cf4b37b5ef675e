// The Bully algorithm (Garcia-Molina 1982), in the three-message form that textbooks give. A node's id is its number in
// the group.
//
// A candidate sends Election to all higher ids. Each of them answers and holds an election of its own. A candidate that
// gets no answer in time has won, and sends Coordinator to all lower ids.
//
// One addition keeps an election at O(n^2) messages: an Election that arrives just after the winner's announcement
// belongs to the finished election and starts no new one.
#pragma once

#include <memory>

#include "patterns/leader_election/classic/ranked_node.h"

namespace orrery {

class Bully : public RankedNode {
 public:
  static const Parameters& parameters();
  static std::unique_ptr<Node> make(const ParameterValues& values) { return std::make_unique<Bully>(values); }

  explicit Bully(const ParameterValues& values) : RankedNode(values) {}

  void on_message(Context& ctx, const Envelope& envelope) override;
  void on_timer(Context& ctx, TimerId timer) override;

 protected:
  void start_election(Context& ctx) override;

 private:
  enum class Awaits : std::uint8_t { nothing, answer, coordinator };

  void follow(Context& ctx, election::Contender leader) override;
  void on_election(Context& ctx, NodeId from);
  void on_answer(Context& ctx);
  void win(Context& ctx, election::Victory victory);

  Awaits awaits_ = Awaits::nothing;
  Instant settled_until_;  // Election messages before this belong to the finished election
  TimerId answer_timer_;
};

}  // namespace orrery
