// A command is stored at most once, and an acknowledged command is stored and stays so.
//
// An acknowledgement is checked where the command handler sends it, which works on any request path. It is checked
// again at the client, if the path passes every write on to this store unchanged.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "parts/kit/node_kind.h"
#include "patterns/event_sourcing/store_checkers.h"

namespace orrery {

class CommandsOnce final : public LogChecker {
 public:
  struct Client {
    // By KeyShare::group_of: whether the acknowledged writes of these keys must be in the store.
    std::vector<bool> must_store = {true};
    std::int64_t commands_max = 1;  // that one operation sends to the store, for example with `times`
  };
  struct Parties {
    std::map<NodeId, Client> clients;
    std::vector<NodeId> handlers = {};  // of all groups that write to the store
  };
  // `group` is of command handlers.
  static Parties parties_of(const CheckedGroup& group);

  CommandsOnce(std::vector<NodeId> store, Parties parties)
      : LogChecker(std::move(store)),
        clients_(std::move(parties.clients)),
        handlers_(parties.handlers),
        observed_(std::move(parties.handlers)) {
    for (const auto& [node, client] : clients_) observed_.push_back(node);
  }
  std::string name() const override { return "commands-once"; }
  std::string claim() const override {
    return "A command's events are stored at most once. If the command was acknowledged, its events are in the store";
  }
  std::string counts() const override { return "every command that appends events, and every acknowledgement"; }
  std::vector<NodeId> also_observes() const override { return observed_; }
  void on_start(const RunInfo& info) override {
    LogChecker::on_start(info);
    for (const RunInfo::NodeInfo& node : info.nodes) names_.push_back(node.name);
  }

 private:
  using Operation = std::pair<NodeId, OperationNumber>;

  void on_store(const Record& record, CommitHistory::Update update) override;
  void on_other(const Record& record) override;
  void on_recovered(const Record& record);
  void on_handler(const Record& record);
  void on_client(const Record& record, const Client& client);
  // False if the event repeats an earlier one.
  bool add(const StoredEvent& event);
  std::string text(const Operation& operation) const;

  const std::map<NodeId, Client> clients_;
  const CheckedNodes handlers_;
  std::vector<std::string> names_;  // of all nodes
  std::vector<NodeId> observed_;
  std::map<IdempotencyKey, IdempotencyKey> request_keys_;  // by the key of fresh event ids

  // What the log holds. The last two members of a tuple are the event's name and its stream.
  std::set<Operation> operations_;
  std::set<IdempotencyKey> effects_;
  std::map<std::tuple<Operation, NameId, std::int64_t>, std::int64_t> count_by_operation_;
  std::set<std::tuple<IdempotencyKey, NameId, std::int64_t>> by_request_;

  std::set<Operation> open_writes_;
  std::set<Operation> acknowledged_to_clients_;
  std::map<IdempotencyKey, Operation> acknowledged_by_handlers_;
};

}  // namespace orrery
