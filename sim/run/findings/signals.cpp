#include "run/findings/signals.h"

#include <algorithm>
#include <set>

#include "engine/faults/rollout_control.h"
#include "parts/calls/caller_resets.h"
#include "parts/calls/expiry.h"
#include "parts/clients/client_events.h"
#include "parts/protocol/health_probe.h"
#include "parts/protocol/service_events.h"
#include "patterns/registry.h"
#include "run/findings/thresholds.h"

namespace orrery::findings {

namespace {

void add_strength(Strike& strike, const Fault& fault) {
  strike.is_temporary =
      fault.schedule.lasts || fault.schedule.kind == FaultSchedule::Kind::during || strike.is_rolling();
  strike.has_version = fault.version != nullptr;
  if (fault.options.has("factor")) strike.factor = fault.options.number("factor");
  if (fault.verb->needs_calls) strike.rate = fault.options.number("rate");
  if (const auto* link = std::get_if<LinkSelector>(&fault.target); link != nullptr && fault.options.has("by"))
    strike.delay = fault.options.distribution("by").mean() * (link->both_ways ? 2 : 1);
}

// A fault on a whole group also hits the instances that are created later, which its Record does not list.
void add_later_victims(FaultVictims& victims, const Fault& fault, const RunInfo& info) {
  const auto add = [&](const Selector& target, std::vector<NodeId>& nodes) {
    for (const Selector* term : target.terms())
      for (std::size_t i = 0; i < info.nodes.size(); ++i)
        if (term->pick == Selector::Pick::all && term->role.empty() &&
            term->can_mean(info.nodes[i].name, group_of_instance(info.nodes[i].name)))
          nodes.push_back(static_cast<NodeId>(i));
  };
  if (const auto* link = std::get_if<LinkSelector>(&fault.target)) {
    add(link->from, victims.from);
    add(link->to, victims.to);
  } else if (fault.verb->impact != FaultImpact::stops || fault.verb->needs_supervisor) {
    add(std::get<Selector>(fault.target), victims.nodes);
  }
}

// When the callee made a call of its own for the attempt, or else when the attempt ended.
Instant next_step_of(const SpanNode& attempt) {
  Instant next = attempt.ended;
  for (const SpanNode* serving = attempt.last_child; serving != nullptr; serving = serving->previous)
    for (const SpanNode* call = serving->last_child; call != nullptr; call = call->previous)
      next = std::min(next, call->began);
  return next;
}

}  // namespace

Duration profile_step(Duration run_for) { return Duration::seconds(1 + run_for / Duration::seconds(kProfileSteps)); }

Signals::Signals(const SystemGraph& system, std::span<const Fault> planned, Duration run_for)
    : system_(system), planned_(planned), clues_(system), backlogs_(system, Polls(run_for, planned), run_for) {
  for (const GroupSpec& group : system.groups()) {
    const bool is_client = group.kind->has_operations;
    if (is_client) clients_.push_back({&group, component_of(group, system), ClientLog(profile_step(run_for))});
    logs_.insert(logs_.end(), group.nodes.size(), is_client ? &clients_.back().log : nullptr);
  }
}

void Signals::on_batch(const RecordBatch& batch) {
  using enum RecordKind;
  for (const LoadSample& sample : batch.loads) backlogs_.add(sample);
  auto span = batch.spans.begin();
  for (const Record& record : batch.records) {
    if (is_traffic(record.kind)) {
      if (record.kind == delivered && record.as<records::Traffic>().began < healed_) follow_held_message(record);
      continue;
    }
    for (; span != batch.spans.end() && (*span)->ended < record.time; ++span) follow_span(**span);
    if (record.kind == fault_began || record.kind == fault_ended) follow_fault(record, batch);
    if (index(record.node) >= logs_.size()) continue;
    if (!instances_.is_empty()) instances_.add(record);
    availability_.add(record);
    if (record.kind == event)
      follow_event(record, batch);
    else if (record.kind == state)
      follow_queue(record);
    else if (record.kind == invoked && logs_[index(record.node)] != nullptr && record.peer == kNoNode)
      requests_.set(static_cast<std::uint64_t>(record.as<records::OfOperation>().operation),
                    {logs_[index(record.node)]->sent++});
    else if (record.kind == crashed || record.kind == paused)
      follow_stop(record);
    else if (record.kind == restarted || record.kind == resumed)
      follow_return(record);
  }
  for (; span != batch.spans.end(); ++span) follow_span(**span);
  queued_checks_.follow(batch.loads);
}

void Signals::on_finish(Instant end) {
  backlogs_.finish(end);
  for (Client& client : clients_) client.log.finish(end);
}

void Signals::follow_fault(const Record& record, const RecordBatch& batch) {
  const FaultVerb* verb = find_fault_verb(info_.names->text(record.as<records::Fault>().verb));
  if (verb == nullptr || record.peer == kNoNode) return;
  const auto described = std::ranges::find(batch.descriptions, record.id, &RecordBatch::Described::record);
  const FaultVictims victims =
      described != batch.descriptions.end() ? victims_of(described->description, info_.nodes) : FaultVictims();
  availability_.add_fault(record, victims);
  if (record.kind == RecordKind::fault_ended &&
      (verb->impact == FaultImpact::cuts || verb->target == FaultTarget::link))
    healed_ = record.time;
  if (record.kind == RecordKind::fault_ended) {
    faults_.end(info_.names->text(record.name), record.time);
    return history_.on_faults_changed(record.time);
  }
  Strike strike{std::string(info_.names->text(record.name)), verb, record.time};
  const auto planned = std::ranges::find(planned_, strike.id, &Fault::id);
  if (planned != planned_.end()) add_strength(strike, *planned);
  strike.victims = victims;
  if (planned != planned_.end() && !instances_.is_empty()) add_later_victims(strike.victims, *planned, info_);
  std::set<NodeId> all{record.peer};
  for (std::vector<NodeId>* side : {&strike.victims.nodes, &strike.victims.from, &strike.victims.to}) {
    std::ranges::sort(*side);
    all.insert(side->begin(), side->end());
  }
  strike.victims.nodes.assign(all.begin(), all.end());
  for (const NodeId node : all) strike.groups.insert(system_.group_of(node));
  for (Client& client : clients_)
    if (strike.hits_any(client.component)) client.log.disturb();
  faults_.begin(std::move(strike));
  history_.on_faults_changed(record.time);
}

// A stream doubles its wait after each loss, so it can stay silent long after a partition has healed.
void Signals::follow_held_message(const Record& delivered) {
  const Instant sent = delivered.as<records::Delivered>().sent;
  faults_.release(delivered.peer, delivered.node, sent, delivered.time);
  for (const Strike& cut : faults_.strikes())
    if (sent < cut.end && cut.end <= healed_ && cut.verb->impact == FaultImpact::cuts &&
        cut.separates(delivered.node, delivered.peer) &&
        (delivered.time - cut.end).seconds() > kRecoveryShare * (cut.end - cut.begin).seconds() &&
        faults_.absence(delivered.node, cut.end, delivered.time) == nullptr)
      clues_.add({clue_named(kResent), delivered.node, delivered.peer, delivered.time});
}

void Signals::follow_stop(const Record& record) {
  faults_.stop(record.node, record.time, record.kind == RecordKind::paused);
  if (record.kind == RecordKind::crashed) history_.on_crash(record);
  const GroupSpec& group = *system_.group_of(record.node);
  if (replication_of(*group.kind) != StoreRole::Replication::consensus) return;
  const std::int64_t size = std::ssize(group.nodes);
  const std::int64_t absent = std::ranges::count_if(
      group.nodes, [&](NodeId node) { return faults_.absence(node, record.time, record.time) != nullptr; });
  if (size > 1 && absent == (size + 1) / 2)
    clues_.add({clue_named(kNoMajority), record.node, kNoNode, record.time, absent, size});
}

void Signals::follow_return(const Record& record) {
  const auto absence_of = [&](NodeId node) { return faults_.absence(node, record.time, record.time); };
  const Absence* absence = absence_of(record.node);
  if (!faults_.resume(record.node, record.time)) return;
  clues_.add({clue_named(kNodeBack), record.node, kNoNode, record.time});
  // A kill has no end of its own if a supervisor restarts its victims.
  const Strike* kill = absence != nullptr && instances_.node(record.node) != nullptr ? absence->strike : nullptr;
  if (kill != nullptr && !kill->is_rolling() && std::ranges::none_of(kill->victims.nodes, absence_of))
    faults_.end(kill->id, record.time);
}

void Signals::follow_queue(const Record& record) {
  const Clue* clue = find_clue(record.name);
  if (clue == nullptr || clue->stage != Clue::queue) return;
  const auto [length, previous, type] = record.as<records::State>();
  history_.on_queue(record.node, clue, length, record.time);
  if (length > previous && length >= kLongQueue) clues_.add({clue, record.node, kNoNode, record.time, length});
}

void Signals::follow_event(const Record& record, const RecordBatch& batch) {
  const NameId name = record.name;
  if (name == calls::kAttempted.id() || name == client::kRetried.id()) {
    if (client::kRetried.of(record).attempt > 1 && record.peer != kNoNode)
      clues_.add({clue_named(client::kRetried), record.node, record.peer, record.time});
    return;
  }
  if (name == kCheckFailed.id()) follow_failed_check(record, batch);
  if (name == kCheckPassed.id() || calls::is_endpoint_removal(record)) history_.on_health(record);
  if (name == calls::kBreakerClosed.id()) history_.on_breaker_closed(record.node, record.peer);
  if (const auto degraded = calls::kPartAnswered.in(record))
    if (OpenRequest* request = requests_.find(static_cast<std::uint64_t>(degraded->operation)))
      request->is_degraded = true;
  if (const Clue* clue = find_clue(name)) follow_clue(record, clue);
}

// A server that is frozen or cut off fails any HTTP check, however busy it is.
void Signals::follow_failed_check(const Record& record, const RecordBatch& batch) {
  history_.on_health(record);
  const auto cuts_it_off = [&](const Strike* strike) {
    return strike->verb->impact == FaultImpact::cuts && strike->separates(record.node, record.peer);
  };
  if (queued_checks_.has_waited(record, batch.loads) && !history_.is_absent(record.peer, record.time) &&
      std::ranges::none_of(history_.obstacles_at(record.time), cuts_it_off))
    clues_.add({clue_named(kCheckQueued), record.node, record.peer, record.time});
}

void Signals::follow_clue(const Record& record, const Clue* clue) {
  if (clue->counts != nullptr && !clue->counts(record)) return;
  const bool is_outage = service::kErrorAnswered.is(record) && service::kErrorAnswered.of(record).is_outage;
  if (!is_outage) clue = history_.refined(clue, record.node, record.time);
  const auto [peer, amount, detail] = record.as<ClueFields>();
  Sighting seen{clue, record.node, peer, record.time, amount, detail};
  seen.handler = record.cause;
  clues_.add(seen);
}

void Signals::follow_span(const SpanNode& span) {
  if (span.role == Span::Role::attempt) return follow_attempt(span);
  if (span.role == Span::Role::wait && span.name == spans::kExpiry.id()) return clues_.add_expiry(span);
  if (span.role != Span::Role::request) return;
  if (const auto open = requests_.take(static_cast<std::uint64_t>(span.request)))
    logs_[index(span.node)]->end({span, open->number, open->is_degraded}, history_);
}

void Signals::follow_attempt(const SpanNode& attempt) {
  if (attempt.end == Span::End::blocked) return history_.on_blocked(attempt);
  const auto is_met = [&](const Strike* strike) {
    return strike->verb->impact == FaultImpact::stops ? history_.is_absent(attempt.peer, attempt.began)
                                                      : strike->acts_on_call(attempt.node, attempt.peer);
  };
  if (std::ranges::any_of(history_.obstacles_at(attempt.began), is_met))
    faults_.time_call(attempt.node, attempt.peer, attempt.began, next_step_of(attempt));
  if (!callbacks_.is_empty() && callbacks_.is_starved(attempt))
    clues_.add({clue_named(kCallbackStarved), attempt.node, attempt.peer, attempt.ended});
  if (!attempt.is_error() || attempt.end == Span::End::crashed || history_.is_internal(attempt)) return;
  const bool is_timeout = attempt.end == Span::End::timeout;
  const Name clue = is_timeout ? kCallTimedOut : attempt.end == Span::End::reset ? kCallReset : kCallRefused;
  clues_.add({clue_named(clue), attempt.node, attempt.peer, attempt.ended,
              is_timeout ? timeout_of(attempt).nanoseconds() : 0});
  history_.on_failure(attempt, cause_of_failure(attempt, history_));
}

}  // namespace orrery::findings
