#include "view/patterns/replicas/succession.h"

#include <fmt/format.h>

namespace orrery::scene::replicas {

void Succession::follow(const Record& record, const Word& role) {
  const NodeId rival = history_.leaders().empty() ? kNoNode : *history_.leaders().begin();
  const std::optional<LeaderHistory::Period> ended = history_.follow(record, role);
  if (!ended) return;
  if (ended->leaders > history_.current().leaders) return departures_.set(record.id, record);
  const Record& left = ended->began;
  tenures_[record.node].set(record.id, rival == kNoNode
                                           ? Tenure{record.time, record.id, left.node, record.time - left.time}
                                           : Tenure{record.time, record.id, rival});
}

std::string Succession::sentence(const GroupScene& scene, NodeId leader) const {
  if (!scene.is_running(leader)) return scene.name(leader) + " still believes that it leads";
  const Tenure held = tenure(leader, scene.now);
  std::string text = fmt::format("{} has led since {}", scene.name(leader), time_text(held.since));
  if (held.predecessor == kNoNode) return text;
  text += held.predecessor == leader ? ", when it was re-elected" : " in place of " + scene.name(held.predecessor);
  if (held.vacancy > Duration()) text += fmt::format(", after {} without a leader", phrase::duration(held.vacancy));
  return text;
}

void Succession::say_rivals(const GroupScene& scene, NodeSpan leaders, std::string_view claim) {
  std::vector<NodeId> running, paused;
  for (const NodeId node : leaders) (scene.is_running(node) ? running : paused).push_back(node);
  if (running.size() > 1) return scene.say(Rank::loss, fmt::format("Split brain: {} {}", scene.names(running), claim));
  scene.say(Rank::transition, fmt::format("{} leads, but the paused {} still believes that it does",
                                          scene.names(running), scene.name(paused[0])));
}

Card Succession::summary(const GroupScene& scene, NodeSpan leaders) const {
  if (leaders.empty()) return {{"no leader", Ink::undecided}};
  if (leaders.size() > 1) return {{fmt::format("{} leaders", leaders.size()), Ink::refusing}};
  if (!scene.is_running(leaders.front())) return {{"no running leader", Ink::undecided}};
  Card card{{scene.name(leaders.front()) + " leads"}};
  if (const Tenure held = tenure(leaders.front(), scene.now); held.predecessor != kNoNode && held.vacancy > Duration())
    card.parts.push_back({.label = {fmt::format("{} {} after {} without a leader", scene.name(leaders.front()),
                                                held.predecessor == leaders.front() ? "re-elected" : "took over",
                                                phrase::duration(held.vacancy)),
                                    Ink::text}});
  return card;
}

}  // namespace orrery::scene::replicas
