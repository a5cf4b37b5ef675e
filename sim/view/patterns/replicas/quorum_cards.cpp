// The quorum that a kind declares in NodeKind::needs, on the card of each node that cannot reach it.
#include <algorithm>

#include "parts/raft/log_events.h"
#include "view/patterns/replicas/replica_cards.h"

namespace orrery::scene::replicas {

namespace {

// Of an event of LeaderRole::members_told.
replicated_log::ConfigurationAdopted configuration_in(const Record& told) {
  return replicated_log::kConfigurationAdopted.of(told);
}

class QuorumCards final : public GroupCards {
 public:
  QuorumCards(const RunInput& input, const GroupSpec& group, const std::vector<Name>& members_told)
      : GroupCards(input, group, members_told) {}

 private:
  static constexpr std::size_t kMemberBits = 63;

  void follow(const Record& record) override {
    if (record.kind == RecordKind::event && contains(group_, record.node) && group_.nodes.size() <= kMemberBits &&
        configuration_in(record).index >= configuration_in(members_.latest()).index)
      members_.set(record.id, record);
  }

  void describe(const GroupScene& scene) override {
    const Record told = members_.at(scene.now);
    const std::size_t size = replica_set_nodes(group_);
    for (std::size_t first = 0; first + size <= group_.nodes.size(); first += size) {
      std::vector<NodeId> members;
      for (std::size_t i = first; i < first + size; ++i)
        if (exists(told) ? (configuration_in(told).members >> i & 1) != 0 : !scene.state(group_.nodes[i]).vacant)
          members.push_back(group_.nodes[i]);
      const std::int64_t needed = exists(told) ? std::ssize(members) / 2 + 1 : instances_needed(group_);
      scene.show_quorums(members, [&](NodeId node) { return scene.quorum_at(node, members, needed); });
    }
  }

  Timeline<Record> members_;  // the events of LeaderRole::members_told
};

}  // namespace

std::unique_ptr<Contributor> quorum_cards(const RunInput& input, const GroupSpec& group) {
  const std::optional<LeaderRole> leadership = leadership_of(group);
  const bool places_by_key =
      replication_of(*group.kind) == StoreRole::Replication::leaderless || is_broker(*group.kind);
  if (group.kind->needs == nullptr || group.nodes.size() < 2 || places_by_key) return nullptr;
  std::vector<Name> members_told;
  if (leadership && leadership->members_told != Name()) members_told.push_back(leadership->members_told);
  return std::make_unique<QuorumCards>(input, group, members_told);
}

}  // namespace orrery::scene::replicas
