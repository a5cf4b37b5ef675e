// Follows the steps that nobody waits for (`wait: false`). From its start, such a step owes an effect to each account
// that its calls are sure to reach. What has not arrived there is
//
//   ignored   if the step has ended,
//   lost      if its process has ended first, and the request or event was acknowledged,
//   pending   if the step still runs, or something else can still deliver it.
//
// An effect that any attempt has delivered is not owed again.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "run/ledger/tracer.h"

namespace orrery::ledger {

class Background {
 public:
  Background(Book& book, Tracer& tracer) : book_(book), tracer_(tracer) {}

  // These follow the functions of Journal.
  BackgroundId began(const HandlerPlan& plan, const steps::Step& step, BackgroundId parent);
  void call_done(BackgroundId id, std::int64_t position);
  // Returns the request or event, whose entry may now be settled.
  Origin ended(BackgroundId id);
  void crashed(const Record& crash);
  void fault_began() { has_had_fault_ = true; }

  // Whether the entry is the only attempt at a background write that has got through without a confirmation. The
  // acknowledgement of its request then stands for it.
  bool is_acknowledged_above(const Entry& entry);

  // After the audit: adds the lost and pending effects, and the steps that are held up, to the accounts.
  void close(Findings& findings, Instant end);

 private:
  // A step is held up at this multiple of its usual time.
  static constexpr std::int64_t kHeldUpFactor = 4;
  // The usual time is the longest before the first fault. If that comes early, later steps complete this sample.
  static constexpr std::int64_t kUsualSamples = 32;

  struct Duty {
    std::uint32_t account = 0;
    const GroupSpec* target = nullptr;  // of the call
    std::int64_t position = 0;          // of the call in its handler
    std::int64_t identity = 0;          // of the hop that makes the call

    std::int64_t arrival_id() const { return idempotency_key(identity, account); }
    // Marks the success of this call. A step further down can still owe the same arrival.
    std::int64_t success_id() const {
      return Digest().add(arrival_id()).add(position).add(index(target->nodes.front())).value();
    }
  };
  struct Job {
    const steps::Step* step = nullptr;
    Origin origin;
    std::int64_t key = 0;
    Record start;
    Flows::Position at = {};  // without a flow if it has never had a duty
    std::vector<Duty> duties = {};
    std::optional<Record> crash = {};
  };
  struct Usual {
    Duration longest = {};
    std::int64_t samples = 0;
  };

  const std::vector<std::uint32_t>& accounts_behind(const Link& link, Name operation);
  void add_accounts_behind(const GroupSpec& group, const steps::Step& step, Name operation,
                           std::vector<std::uint32_t>& accounts);
  void release(const Job& job);
  bool has_arrived(const Flow& flow, const Duty& duty) const;
  bool is_obligation(const Flow& flow, const Duty& duty);
  bool may_arrive(const Findings& findings, const Job& job, const Duty& duty) const;
  void count(Findings& findings, const Job& job);
  void report_if_held_up(const Job& job, Instant end);

  Book& book_;
  Tracer& tracer_;
  std::map<BackgroundId, Job> jobs_;  // those that run, and those that have died with duties
  BackgroundId latest_ = kNoBackground;
  std::map<std::pair<const Link*, NameId>, std::vector<std::uint32_t>> behind_;
  std::map<const steps::Step*, Usual> usual_;
  bool has_had_fault_ = false;
};

}  // namespace orrery::ledger
