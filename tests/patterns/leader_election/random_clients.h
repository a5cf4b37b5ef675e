// Clients of Raft servers under a random schedule, and what they may expect: each adds 1 to one counter, or reads it.
#pragma once

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "parts/data/key_value.h"
#include "patterns/leader_election/raft_network.h"
#include "support/store_call.h"

namespace orrery::test {

// A client has one request open at a time and asks again, as often as it likes and whomever it likes, until it is
// answered. As no other adds to the counter, each answer is its own effect's: two alike would be one effect told twice
// or a lost one. A read that began after an answer must not be older than it.
class RandomClients {
 public:
  explicit RandomClients(FakeNetwork& network, std::size_t count = 3) : network_(network), clients_(count) {}

  // A new request of an idle client, or another attempt of one that waits, to this server.
  void ask(std::size_t client, std::size_t server, bool reads) {
    Client& asking = clients_[client];
    if (!asking.open) {
      asking.open = Open{++last_number_, reads, newest_answer_, 0};
      if (!reads) ++adds_;
    }
    const Operation operation{asking.open->reads ? KeyValueStore::kGet : KeyValueStore::kAdd, kCounter, 1};
    network_.receive(
        server, id_of(client),
        store_call(id_of(client), asking.open->number, operation, ++asking.open->attempts, asking.answered_to));
  }
  // Takes in the replies that have been sent to clients; they arrive at once.
  void take_replies() {
    for (const FakeNetwork::Flight& flight : network_.outside) {
      if (flight.payload.type().name == ServiceAnswer::name)
        take(clients_[index(flight.to) - kFirst], *static_cast<const ServiceAnswer*>(flight.payload.data()));
    }
    network_.outside.clear();
  }

  std::size_t size() const { return clients_.size(); }
  bool is_waiting(std::size_t client) const { return clients_[client].open.has_value(); }
  std::uint64_t answered() const { return answered_; }
  std::uint64_t answered_again() const { return answered_again_; }
  std::uint64_t reads_answered() const { return reads_answered_; }
  std::int64_t newest_answer() const { return newest_answer_; }
  std::int64_t adds() const { return adds_; }
  // What was wrong, if anything was.
  const std::vector<std::string>& surprises() const { return surprises_; }

 private:
  struct Open {
    OperationNumber number;
    bool reads;
    std::int64_t not_older_than;  // the newest answer when it began
    std::int32_t attempts;
  };
  struct Client {
    std::optional<Open> open;
    OperationNumber answered_to = 0;
  };
  static constexpr std::uint32_t kFirst = 100;
  static constexpr std::int64_t kCounter = 7;
  static NodeId id_of(std::size_t client) { return NodeId{kFirst + static_cast<std::uint32_t>(client)}; }

  void take(Client& client, const ServiceAnswer& answer) {
    if (answer.result.status != AnswerStatus::ok) return;
    const OperationNumber number = answer.to.number;
    const std::int64_t value = answer.result.value;
    if (!client.open || client.open->number != number) {
      ++answered_again_;
      const auto known = answers_.find(number);
      if (known != answers_.end() && known->second != value)
        surprises_.push_back("request " + std::to_string(number) + " was answered first " +
                             std::to_string(known->second) + ", then " + std::to_string(value));
      return;
    }
    const Open open = *client.open;
    client.open.reset();
    client.answered_to = open.number;
    ++answered_;
    if (value < open.not_older_than + (open.reads ? 0 : 1))
      surprises_.push_back("request " + std::to_string(open.number) + " was answered " + std::to_string(value) +
                           " after " + std::to_string(open.not_older_than) + " had been");
    if (value > adds_)
      surprises_.push_back("the counter stood at " + std::to_string(value) + " after " + std::to_string(adds_) +
                           " requests to add 1");
    newest_answer_ = std::max(newest_answer_, value);
    if (open.reads) {
      ++reads_answered_;
      return;
    }
    answers_.emplace(open.number, value);
    if (const auto [other, is_new] = asked_by_.try_emplace(value, open.number); !is_new)
      surprises_.push_back("requests " + std::to_string(other->second) + " and " + std::to_string(open.number) +
                           " were both answered " + std::to_string(value));
  }

  FakeNetwork& network_;
  std::vector<Client> clients_;
  OperationNumber last_number_ = 0;
  std::int64_t adds_ = 0;
  std::int64_t newest_answer_ = 0;
  std::uint64_t answered_ = 0, answered_again_ = 0, reads_answered_ = 0;
  std::map<OperationNumber, std::int64_t> answers_;   // of each request that adds
  std::map<std::int64_t, OperationNumber> asked_by_;  // by answer
  std::vector<std::string> surprises_;
};

}  // namespace orrery::test
