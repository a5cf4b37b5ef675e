// Which calls of which clients' operations were decided, and what they were answered: what makes an effect happen
// exactly once, however often and on whatever way its call arrives (Raft dissertation, section 6.3).
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "base/core/ids.h"
#include "base/core/packed_rows.h"
#include "base/core/ring.h"
#include "parts/data/state_machine.h"
#include "parts/protocol/service_call.h"

namespace orrery {

// Part of the state that it guards: of a replicated store it changes by what the log holds and by nothing else. A
// value, to be copied into snapshots. A call is known by its IdempotencyKey; `origin` says until when it is to be
// remembered. The key of a kRedeliverable call is never forgotten, and is recognised under any origin.
class Effects {
 public:
  bool has(const Origin& origin, IdempotencyKey key) const { return answer(origin, key).has_value(); }
  // Nothing where the call was not decided. Sets Result::is_duplicate.
  std::optional<Result> answer(const Origin& origin, IdempotencyKey key) const;
  // The client waits no longer for this operation.
  bool is_forgotten(const Origin& origin) const;
  // The call about `entity` was decided: it took effect, or met a conflict. The latest answer is kept.
  void remember(const Origin& origin, IdempotencyKey key, std::int64_t entity, const Result& answer);
  // The client waits no longer for its operations up to origin.answered_to. A call for one of them may still arrive,
  // for the first time or again, so their effects move to the past, which does not count in size().
  void forget(const Origin& origin);

  // Those about the wanted entities.
  Effects part(const StateMachine::KeyTest& is_wanted) const;
  void join(const Effects& part);
  void drop(const StateMachine::KeyTest& is_gone);

  // On a disk and on the wire.
  Bytes size() const;

 private:
  struct Effect {
    OperationNumber operation = 0;
    IdempotencyKey key = 0;
    std::int64_t entity = 0;
    Result answer;
  };
  struct Client {
    OperationNumber forgotten_to = 0;
    Ring<Effect> effects;  // by operation; all are greater than forgotten_to
  };
  using Past = PackedRows<5>::Row;  // idempotency key, entity, and the value, version and status of the answer
  template <class Rows>
  struct Block {
    OperationNumber first = 0, last = 0;  // the lowest and the highest
    Rows effects;
  };
  using FullBlock = Block<PackedRows<5>>;  // copies share these
  static constexpr std::size_t kBlockSize = 256, kBlocksMax = 1024;

  void retire(OperationNumber first, OperationNumber last, const Past& effect);
  std::optional<Result> past_answer(OperationNumber operation, IdempotencyKey key) const;
  static void add(Client& client, const Effect& effect);
  // How many effects are of operations before this one.
  static std::size_t count_before(const Client& client, OperationNumber operation);
  static const Effect* find(const Client& client, OperationNumber operation, IdempotencyKey key);

  std::map<NodeId, Client> clients_;
  std::map<IdempotencyKey, Effect> redeliverable_;
  Block<std::vector<Past>> latest_;
  std::vector<std::shared_ptr<const FullBlock>> past_;  // the oldest first
};

}  // namespace orrery
