#include "patterns/event_sourcing/conserved_money.h"

#include <fmt/format.h>

#include "parts/data/accounts.h"
#include "parts/events/event_sourcing_events.h"
#include "parts/kit/node_kind.h"
#include "patterns/event_sourcing/sagas.h"

namespace orrery {

namespace {

bool is_credit(const StoredEvent& event) {
  return event.what == accounts::kReceived || event.what == accounts::kReturned;
}

}  // namespace

bool ConservedMoney::needs_history(const ParameterValues& handler) {
  return std::ranges::any_of(handler.calls(), [&](const Call& call) {
    return event_sourcing::saga_of(handler, call) == &event_domain("accounts") &&
           std::ranges::none_of(stores_behind(*system_of(handler).find(call.target)),
                                [](const GroupSpec* store) { return store->linked(LinkType::stores_in) != nullptr; });
  });
}

ConservedMoney::Parties ConservedMoney::parties_in(const SystemGraph& system) {
  Parties parties;
  for (const GroupSpec& group : system.groups()) {
    const auto join = [&](std::set<NodeId>& party) { party.insert(group.nodes.begin(), group.nodes.end()); };
    if (has_event_log(*group.kind)) join(parties.stores);
    if (group.values.calls().empty() || !group.kind->consumer) continue;
    if (group.kind->name != "event-handler") {
      join(parties.unlinked);
      continue;
    }
    join(parties.handlers);
    if (needs_history(group.values)) join(parties.crediting);
    if (std::ranges::any_of(system.producers_for(group),
                            [](const GroupSpec* producer) { return !has_event_log(*producer->kind); }))
      join(parties.debiting);
  }
  return parties;
}

std::vector<NodeId> ConservedMoney::also_observes() const {
  std::vector<NodeId> nodes(parties_.stores.begin(), parties_.stores.end());
  nodes.insert(nodes.end(), parties_.handlers.begin(), parties_.handlers.end());
  return nodes;
}

void ConservedMoney::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    if (parties_.stores.contains(record.node)) on_store(record);
    if (parties_.handlers.contains(record.node)) on_handler(record);
  }
}

void ConservedMoney::on_store(const Record& record) {
  if (record.kind != RecordKind::event) return;
  const CommitHistory::Update update = history_.follow(record);
  if (update.kind == CommitHistory::Update::recovered)
    for (const Commit& commit : history_.commits())
      if (commit.erased == record.id) add(commit.event(), -1);
  if (update.kind != CommitHistory::Update::attributed) return;
  const StoredEvent event = history_.commits().back().event();
  const std::int64_t left = add(event, 1);
  if (!is_credit(event)) return;
  if (!parties_.unlinked.contains(event.origin.client)) return judge(record, event.key, left);
  if (judged_.position(record.node) && !std::exchange(has_doubted_, true))
    doubt(record, "a consumer other than an event-handler credits accounts, and its credits name no transfer");
}

std::int64_t ConservedMoney::add(const StoredEvent& event, std::int64_t sign) {
  if (!is_credit(event) && event.what != accounts::kSent) return 0;
  const Operation operation{event.origin.client, event.origin.operation};
  const auto credit = credits_.find(operation);
  Amounts& amounts = transfers_[credit == credits_.end() ? operation : credit->second.transfer];
  (is_credit(event) ? amounts.credited : amounts.stored) += sign * event.value;
  return amounts.in_transit();
}

void ConservedMoney::on_handler(const Record& record) {
  if (const auto begun = event_sourcing::kCallsBegun.in(record)) {
    causes_[record.node] = {{begun->client, begun->operation}, begun->digest, begun->value};
  } else if (record.kind == RecordKind::invoked) {
    if (record.name != accounts::kReceive.id() && record.name != accounts::kTakeBack.id()) return;
    const Cause& cause = causes_[record.node];
    const auto invoked = record.as<records::Invoked>();
    credits_[{record.node, invoked.operation}] = {cause.transfer, invoked.key, invoked.value};
    if (parties_.debiting.contains(record.node) && debits_seen_.insert(cause.event).second)
      transfers_[cause.transfer].reported += cause.amount;
  } else if (record.kind == RecordKind::ok && parties_.crediting.contains(record.node)) {
    // An operation that the store recognised as a duplicate does not end as ok.
    const auto credit = credits_.find({record.node, record.as<records::Completed>().operation});
    if (credit == credits_.end()) return;
    Amounts& amounts = transfers_[credit->second.transfer];
    amounts.credited += credit->second.amount;
    judge(record, credit->second.account, amounts.in_transit());
  }
}

void ConservedMoney::judge(const Record& record, std::int64_t account, std::int64_t left) {
  if (!judged_.position(record.node)) return;
  exercise();
  if (left < 0)
    violate(record, fmt::format("an amount of {} is credited to account {} but was never sent, or was already credited",
                                -left, account));
}

}  // namespace orrery
