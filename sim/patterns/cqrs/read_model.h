// A read model: a service that answers queries from a view of a store's changes or a topic's messages. It rejects
// commands.
//
// A query that asks for a version that the view does not have yet waits as long as the query says, and is then answered
// `conflict` with the version that there is. An operator can have the view built anew: that goes on beside the queries,
// and the new view takes over when it has caught up.
//
// With an election, every instance keeps its view current, and redirects queries to the leader.
#pragma once

#include <memory>
#include <vector>

#include "parts/election/leader_task.h"
#include "parts/server/service.h"
#include "patterns/cqrs/projector.h"

namespace orrery {

// The leader of an elected read model tells the other instances where to redirect queries.
struct ViewLeads {
  static constexpr Name name{"ViewLeads"};
  static constexpr MessageLook look = MessageLook::keep_alive;
  std::int64_t token = 0;
  void describe(Description& out) const { out.add("token", token); }
};

class ReadModel : public Service, public LeaderTask {
 public:
  static const Parameters& parameters();
  static const std::vector<Field>& fields();
  static const std::vector<DomainEvent>& events();  // cqrs_events.h, and those of services
  static const std::vector<std::string_view>& orders();
  static std::unique_ptr<Node> make(const ParameterValues& values) { return std::make_unique<ReadModel>(values); }
  // Empty where the values agree; otherwise what must hold between which.
  static std::string contradiction(const ParameterValues& values);
  static std::string misfit(const GroupSpec& group);

  explicit ReadModel(const ParameterValues& values) : Service(values) {}

  void on_start(Context& ctx) override;
  void on_message(Context& ctx, const Envelope& envelope) override;
  void on_timer(Context& ctx, TimerId timer) override;
  void on_synced(Context& ctx, SyncId sync) override;
  void on_order(Context& ctx, const Order& order) override;
  void on_reset(Context& ctx, NodeId peer) override;
  void on_leadership_changed(Context& ctx) override { announce_leadership(ctx); }
  bool has_drained() const override;
  bool audit(Context& ctx, Audit& audit) override;

 protected:
  void serve(Context& ctx, std::uint32_t slot) override;
  // Rules that the guarantees rest on, so that a broken one can be put in its place and the checkers be held against
  // it.
  virtual Projector::Rules rules(Context& ctx) const;
  virtual bool is_recent_enough(const View::Row& row, const Operation& query) const;
  // Whether a view that was built anew takes the place of the one that is served.
  virtual bool has_caught_up(const Projector& rebuilt, const Projector& served) const;

 private:
  struct Waiting {
    std::uint32_t slot;
    TimerId timer;
  };
  // What the disk knows of the two projectors.
  struct Which {
    std::int32_t served = 0;
    bool is_rebuilding = false;
  };

  std::unique_ptr<Projector> make_projector(std::int32_t number) const;
  // The view has moved on: whoever waited for that is answered, and a view that was built anew may take over.
  void settle(Context& ctx);
  void announce_leadership(Context& ctx);
  bool try_serve(Context& ctx, std::uint32_t slot);
  void answer_too_old(Context& ctx, std::uint32_t slot);

  std::shared_ptr<const GroupSpec> source_;
  Projector::Rules rules_;
  Which which_;
  std::unique_ptr<Projector> served_;
  std::unique_ptr<Projector> rebuilt_;  // while one is
  std::vector<Waiting> waiting_;
  NodeId leader_ = kNoNode;  // the latest other instance that has announced its leadership
  std::int64_t leader_token_ = 0;
  TimerId heartbeat_;
};

}  // namespace orrery
