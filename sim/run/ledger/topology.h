// Whom a write is owed to, from the SystemGraph. An account is a group, and has its index in the graph.
#pragma once

#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "parts/kit/node_kind.h"

namespace orrery::ledger {

// Those that are owed the events of a store or a topic, rising. A reader is a group that shares its work, named by its
// first node, or one instance of any other group.
using Readers = std::vector<NodeId>;

class Topology {
 public:
  struct Account {
    const GroupSpec* group = nullptr;
    std::uint32_t number = 0;

    // Of a caller.
    bool has_several_effects = false;  // one request or event can have them
    bool has_limited_calls = false;
    std::vector<Name> named_operations = {};  // by call; empty if the call names none

    // Of a group that starts operations.
    bool has_writes = false;  // they can reach a store, a broker or a program
    bool has_reads_that_write = false;
    std::vector<const GroupSpec*> required = {};  // stores without which a write cannot succeed
    std::vector<const GroupSpec*> programs = {};  // that its writes reach

    // Of a store. The stores behind one facade share their keys' histories: those of the account `home`.
    std::uint32_t home = 0;
    std::int64_t initial_value = 0;            // of a key that was never written
    std::uint32_t replicas = 1;                // in each replica set
    const GroupSpec* facade = nullptr;         // it decides which of them serves a key
    std::vector<const GroupSpec*> sides = {};  // of a facade, by call: the store there, or nullptr
    Readers readers = {};
    bool gets_set_values = false;   // from a step with a `value`
    bool is_used_by_store = false;  // of a directory or coordinator

    // Of a store, or of a server that has one: some client reaches it, but does not have it as `required`.
    bool is_optional_store = false;

    bool gets_dead_letters = false;  // of a broker

    // Of a consumer.
    const Link* source = nullptr;
    TopicSlot slot = {};  // the partitions of the source that hold its topic
    bool is_shared = false, is_paired = false;
    bool counts_duplicates = false;  // no operation causes several of its events

    std::vector<const Link*> after_commit = {};  // of a service: its calls that write to stores then
    Readers forwards = {};                       // of what a consumer or service publishes for each event or write
    std::vector<Readers> readers_by_call = {};   // with `handles` instead of both, with `carries` beside them
  };

  explicit Topology(const SystemGraph& system);

  std::size_t size() const { return accounts_.size(); }
  const Account& operator[](std::size_t account) const { return accounts_[account]; }
  std::uint32_t index_of(NodeId node) const { return of_node_[index(node)]; }
  std::uint32_t index_of(const GroupSpec& group) const { return index_of(group.nodes.front()); }
  const Account& of(NodeId node) const { return accounts_[index_of(node)]; }
  bool has(NodeId node) const { return index(node) < of_node_.size(); }

  // Some operation can cause another, or reach several stores or a view.
  bool has_hops() const { return has_hops_; }
  bool has_several_effects() const { return has_several_effects_; }  // in some account
  // Some store does not recognise a retry or a redelivery.
  bool may_repeat() const { return may_repeat_; }
  // Whether requests or events can get from one account to the other, or both are the same.
  bool feeds(std::uint32_t from, std::uint32_t to) const;
  // How many writes one operation of the first group, or request to it, can make at the second without a retry.
  std::int64_t writes_between(NodeId from, NodeId to) const;

  NodeId reader_of(NodeId node) const { return of(node).is_shared ? of(node).group->nodes.front() : node; }
  // The first node of those that hold the same data; the node itself if instances are independent.
  NodeId replica_set_of(NodeId node) const;
  const Readers& readers_of(const GroupSpec& broker, std::string_view topic);
  // Of a request to a broker, or to a proxy in front of brokers.
  Readers readers_behind(const GroupSpec& target, NameId topic);
  // The store that holds what the server executes; nullptr if it is neither a store nor has one.
  static const GroupSpec* store_of(const GroupSpec& server);
  // Whether the request has an effect in the group itself: a write, a message or a side effect.
  static bool is_affected(const GroupSpec& group, Name operation);
  // The accounts in which a request to the target can have an effect, the nearest first.
  std::span<const std::uint32_t> affected_by(const GroupSpec& target, Name operation);

 private:
  void add_caller(Account& account);
  void add_client(Account& account) const;
  void add_consumer(Account& account) const;
  void add_facade(Account& facade);
  Readers find_readers(const GroupSpec& source, std::string_view topic) const;
  void add_readers_over(const Link& link, Readers& readers);

  const SystemGraph& system_;
  std::vector<Account> accounts_;
  std::vector<std::uint32_t> of_node_;
  std::vector<std::map<std::string, Readers, std::less<>>> topics_;  // by account
  std::map<NameId, std::string_view> topic_names_;
  mutable std::vector<std::vector<bool>> fed_;  // by account, once it is asked for
  bool has_hops_ = false, may_repeat_ = false, has_several_effects_ = false;
  std::map<std::pair<std::uint32_t, NameId>, std::vector<std::uint32_t>> affected_;  // by target and operation
};

}  // namespace orrery::ledger
