// A client of a replicated key-value service: it invokes operations as its workload says, asks the member of the
// service that it believes to lead, follows redirections, and tries again as its policies say.
// An operation that it gives up has failed if it is a read or certainly had no effect; otherwise its outcome is `info`.
//
// Its invocations and completions make the run's history. An operation that is open when its client crashes gets no
// completion: the Record of the crash ends it, as `info` would.
//
// A request bears the number of its operation in the run's history: numbers rise and none comes twice, also after a
// crash, whatever the disk has kept. It is the session of Ongaro's dissertation (2014, section 6.3) without the round
// trip that registers one. The serial numbers that values and increasing keys are made of begin at the client's own
// clock, in nanoseconds: as long as a client begins no more operations than nanoseconds pass before it is back, they do
// not repeat either.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "base/core/node.h"
#include "base/core/parameters.h"
#include "parts/calls/caller_set.h"
#include "parts/calls/policies.h"
#include "parts/clients/client_target.h"
#include "parts/clients/pacer.h"
#include "parts/clients/workload.h"

namespace orrery {

class KvClient final : public Node, private CallOwner {
 public:
  static const Parameters& parameters;           // workload::parameters
  static const std::vector<Field> fields;        // leader_believed
  static const std::vector<DomainEvent> events;  // client_events.h says what each holds
  static std::unique_ptr<Node> make(const ParameterValues& values);
  // Empty where the values agree; otherwise what must hold between which.
  static std::string contradiction(const ParameterValues& values);

  // `values` has one call.
  explicit KvClient(const ParameterValues& values);

  void on_start(Context& ctx) override;
  void on_message(Context& ctx, const Envelope& envelope) override;
  void on_timer(Context& ctx, TimerId timer) override;
  void on_reset(Context& ctx, NodeId peer) override;
  void on_load_changed(Context& ctx, double before) override { pacer_.on_load_changed(ctx, before); }
  bool has_drained() const override { return open_.empty(); }

 private:
  void invoke(Context& ctx, Instant intended);
  void show_leader(Context& ctx);

  bool has_session() const override { return true; }
  bool chooses_members() const override { return true; }
  NodeId route(const CallRequest&) override { return belief_.leader(); }
  void on_try(Context& ctx, const DomainEvent& event, CallRequest& request, NodeId instance,
              std::int32_t attempt) override;
  void on_failed_try(Context& ctx, const CallRequest&, NodeId instance) override;
  void on_redirect(Context& ctx, const CallRequest&, NodeId asked, const Redirect& redirect) override;
  void on_call_end(Context& ctx, std::uint64_t ticket, const CallEnd& end) override;

  const ParameterValues values_;
  Pacer pacer_;
  CallerSet callers_;

  std::unique_ptr<Workload> workload_;
  LeaderBelief belief_;
  std::map<OperationNumber, Name> open_;  // the operations in flight
  std::int64_t serial_ = 0;               // of the operation drawn last
};

}  // namespace orrery
