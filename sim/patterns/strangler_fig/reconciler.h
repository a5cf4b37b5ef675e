// Looks through the data of the old system and of the services that replace it, entity by entity, counts what differs,
// and mends it.
//
//   read on both sides --alike--> next entity
//          |  \--different--> read again after a while --alike--> it was only on its way
//          |                              \--still different--> drift: the greater version is written over the other
//
// Of equal versions the old system's value is the right one. A write is on condition of the version that was read, so
// that a change that comes in between is not undone. Its calls are as a facade's.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "base/core/flat_table.h"
#include "base/core/node.h"
#include "base/core/parameters.h"
#include "parts/calls/caller_set.h"

namespace orrery::strangler {

class Reconciler : public Node, private CallOwner {
 public:
  static const Parameters parameters;
  static const std::vector<Field> fields;
  static const std::vector<DomainEvent> events;
  static const std::vector<std::string_view> orders;
  static std::unique_ptr<Node> make(const ParameterValues& values);
  static std::string contradiction(const ParameterValues& values);

  explicit Reconciler(const ParameterValues& values);

  void on_start(Context& ctx) override;
  void on_message(Context& ctx, const Envelope& envelope) override;
  void on_timer(Context& ctx, TimerId timer) override;
  void on_reset(Context& ctx, NodeId peer) override;
  void on_order(Context& ctx, const Order& order) override;
  void on_configure(Context& ctx, std::span<const ConfigurationChange> changes) override {
    callers_.configure(ctx, changes);
  }
  void on_stop(Context& ctx) override;
  bool audit(Context& ctx, Audit& audit) override;
  bool has_drained() const override { return looks_.size() == again_.size(); }

 private:
  // What was read of an entity: of the old system, of the new one.
  struct Look {
    std::optional<Result> read[2];
    std::int64_t ended = 0;
    bool is_second = false;
  };

  std::size_t service_of(std::int64_t key) const { return static_cast<std::uint64_t>(key) % (callers_.size() - 1) + 1; }
  void look(Context& ctx, std::int64_t key, bool is_second);
  void call(Context& ctx, std::int64_t key, std::size_t side, Operation operation);
  void on_call_end(Context& ctx, std::uint64_t ticket, const CallEnd& end) override;
  void compare(Context& ctx, std::int64_t key, const Look& look);
  void mend(Context& ctx, std::int64_t key, const Look& look);

  const ParameterValues values_;
  const std::int64_t entities_;
  const Duration every_, patience_;
  const std::string mends_;
  CallerSet callers_;
  std::map<std::int64_t, Look> looks_;  // by entity
  FlatTable<std::int64_t> again_;       // by timer: the entity that is to be read again
  TimerId next_;
  std::int64_t key_ = 0;            // the next entity
  std::int64_t number_ = 0;         // of its calls
  std::set<std::int64_t> open_;     // the numbers of the calls in flight
  std::map<std::uint64_t, std::int64_t> numbers_;  // the same, by ticket
  std::set<std::int64_t> drifted_;  // entities that were found to differ, and are not mended
};

}  // namespace orrery::strangler
