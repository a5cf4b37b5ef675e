// Finds the handlers that did not succeed and left only some of their effects. An effect is a write to a store, a
// message in a broker or a side effect of a service. Handlers with an `undo` are judged by sagas.h instead.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <vector>

#include <boost/container/small_vector.hpp>

#include "run/ledger/audit.h"
#include "run/ledger/recent.h"

namespace orrery::ledger {

class HalfDone {
 public:
  struct Effect {
    std::uint32_t account = 0;
    IdempotencyKey key = 0;
    Record act;
    std::optional<Application> place = {};  // of a write that can be rolled back
  };

  explicit HalfDone(Book& book) : book_(book) {}

  void opened(const Record& invoked);
  void step_began(const StepOperation& step);
  void closed(const Record& outcome);

  // These follow the functions of Journal. `act` is what the handler's node is doing.
  HandlerId began(const HandlerPlan& plan, const Record& act);
  void call_done(HandlerId handler, std::int64_t position);
  void ended(HandlerId handler, bool has_succeeded, const Record& act);
  void crashed(const Record& crash);
  void took_effect(OperationNumber operation, const Effect& effect);

  // After the audit: adds the anomalies to the accounts.
  void close(const Findings& findings);

 private:
  // Successes and calls are remembered while a retry or a late delivery is likely.
  static constexpr std::size_t kRemembered = 32'768;

  // The request or event whose retry would run a handler again.
  struct Cause {
    Origin origin;
    NodeId reader = kNoNode;  // of an event
  };
  struct Request {
    NodeId sender = kNoNode, target = kNoNode;
    Instant sent;
    std::int64_t identity = 0;  // equal for all attempts and redeliveries
    Cause cause;
    bool is_open = true, is_in_saga = false, is_undo = false;
    boost::container::small_vector<HandlerId, 2> handlers = {};  // to which its effects belong
  };
  // A call that can have an effect, or the group's own effect.
  struct Part {
    std::span<const std::uint32_t> accounts;
    std::optional<std::int64_t> position = {};  // of a call
    bool is_done = false;
  };
  // All attempts at one request or event.
  struct Attempts {
    std::uint32_t account = 0;
    Name operation;
    Write write;
    Cause cause;
    NodeId running_at = kNoNode;
    Record latest;  // its first failure, or an effect after that
    bool has_failed = false;
    std::vector<Part> parts;
    std::vector<Effect> effects;
    std::vector<OperationNumber> operations;
  };
  // The first account that has an effect, and the first that lacks one.
  struct Gap {
    std::uint32_t having = 0, lacking = 0;
  };

  Request* find(OperationNumber operation) { return requests_.find(static_cast<std::uint64_t>(operation)); }
  HandlerId id_of(NodeId node, const Origin& origin, IdempotencyKey key);
  std::vector<Part> parts_of(const HandlerPlan& plan);
  void attach(HandlerId handler, OperationNumber operation);
  static void fail(Attempts& attempts, const Record& act);
  bool is_in_progress(const Findings& findings, OperationNumber operation);
  bool may_go_on(const Findings& findings, const Attempts& attempts);
  bool is_delivered_again(const Findings& findings, const Cause& cause);
  std::optional<Gap> gap_of(const Attempts& attempts) const;
  void report(const Attempts& attempts, const Gap& gap);

  Book& book_;
  FlatTable<Request> requests_;  // by operation
  std::map<HandlerId, Attempts> unfinished_;
  Recent<bool> succeeded_{kRemembered};
  // By idempotency key. A message that a consumer passes on has the key of its call, but keeps its first origin.
  Recent<OperationNumber> forwarders_{kRemembered};
};

}  // namespace orrery::ledger
