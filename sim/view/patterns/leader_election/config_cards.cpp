// The version of the configuration that each instance has received, against the one that its source has stored.
#include <algorithm>

#include <fmt/format.h>

#include "patterns/leader_election/config/config_history.h"
#include "view/patterns/replicas/replica_cards.h"

namespace orrery::scene::replicas {

namespace {

class ConfigCards final : public GroupCards {
 public:
  ConfigCards(const RunInput& input, const GroupSpec& group, const GroupSpec& source)
      : GroupCards(input, group, config::ConfigHistory::events()), source_(source) {
    // With several, their order could differ from that of the versions.
    const auto publishes = [](const Fault& fault) { return fault.verb->name == "publish-config"; };
    const auto& faults = input.scenario.faults;
    if (std::ranges::count_if(faults, publishes) != 1) return;
    for (const ConfigurationChange& change : std::ranges::find_if(faults, publishes)->set)
      change_ +=
          fmt::format("{}{} {}", change_.empty() ? "" : ", ",
                      phrase::spaced(change.path.substr(change.path.rfind('.') + 1)), phrase::setting(change.text));
  }

 private:
  void follow(const Record& record) override {
    using enum config::ConfigHistory::Change;
    const config::ConfigHistory::Change change = history_.follow(record);
    if (change == committed) commits_[config::kConfigCommitted.of(record).key].set(record.id, record);
    if (change == none || !contains(group_, record.node)) return;
    instances_[record.node].set(record.id, history_.instance(record.node));
    if (change == watching) key_ = config::kConfigWatched.of(record).key;
    if (change == applied) receipts_.set(record.id, record);
  }

  void describe(const GroupScene& scene) override {
    const auto prepend = [](Card& card, Text text) {
      card.parts.insert(card.parts.begin(), Part{.label = std::move(text)});
    };
    const Record commit = value_at(commits_, key_, scene.now);
    const std::int64_t latest = config::kConfigCommitted.of(commit).config_version;
    const std::string what = latest == 1 && !change_.empty() ? fmt::format(" ({})", change_) : "";
    const Text current{fmt::format("config v{}{}", latest, what), latest > 0 ? Ink::text : Ink::quiet};
    std::vector<NodeId> stale, rejecting;
    for (const NodeId node : group_.nodes) {
      if (!scene.state(node).up) continue;
      const config::ConfigHistory::Instance instance = value_at(instances_, node, scene.now);
      const std::int64_t version = instance.applied;
      if (version < latest) stale.push_back(node);
      if (version < latest && instance.received == latest) rejecting.push_back(node);
      prepend(scene.card(node),
              version < latest ? Text{fmt::format("stale config v{}", version), Ink::refusing} : current);
    }
    if (group_.nodes.size() > 1)
      prepend(scene.content.groups[group_.name],
              stale.empty() ? current : Text{fmt::format("{} with stale config", stale.size()), Ink::refusing});
    const Text stored{fmt::format("config v{} for {}", latest, group_.name), Ink::text};
    if (source_.nodes.size() > 1) prepend(scene.content.groups[source_.name], stored);
    if (!exists(commit)) return;
    prepend(scene.card(commit.node), stored);
    if (!rejecting.empty())
      scene.say(Rank::failing,
                fmt::format("Configuration v{}{} was rejected by {}", latest, what, scene.names(rejecting)));
    else if (!stale.empty())
      scene.say(Rank::failing, fmt::format("Configuration v{}{} has not reached {} after {}", latest, what,
                                           scene.names(stale), phrase::duration(scene.frame.time - commit.time)));
    else if (const Record last = receipts_.at(scene.now); config::kConfigReceived.of(last).config_version == latest)
      scene.say(Rank::steady, fmt::format("Configuration v{}{} reached {} last, {} after the change", latest, what,
                                          scene.name(last.node), phrase::duration(last.time - commit.time)));
  }

  const GroupSpec& source_;
  std::string change_;  // what version 1 sets; empty if that is unknown
  config::ConfigHistory history_;
  std::map<NodeId, Timeline<config::ConfigHistory::Instance>> instances_;
  std::int64_t key_ = 0;
  std::map<std::int64_t, Timeline<Record>> commits_;  // by key
  Timeline<Record> receipts_;
};

}  // namespace

std::unique_ptr<Contributor> config_cards(const RunInput& input, const GroupSpec& group) {
  const auto link = std::ranges::find(group.links, std::string_view("config.from"), &Link::key);
  return link == group.links.end() ? nullptr : std::make_unique<ConfigCards>(input, group, *link->to);
}

}  // namespace orrery::scene::replicas
