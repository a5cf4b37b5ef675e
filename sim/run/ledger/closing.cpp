#include "run/ledger/closing.h"
#include "parts/kit/carried.h"

#include <algorithm>

#include <fmt/format.h>

namespace orrery::ledger {

namespace {

// Of several instances of a group, the last in this order counts.
enum class Fate : std::uint8_t { kept, set_aside, pending, unknown, lost, not_owed };

struct Judged {
  Fate fate = Fate::kept;
  Loss loss = {};
  std::optional<Instant> resting_since = {};  // of one that is pending at a reader or its source
};

// Whether a relay or consumer upstream is to read the event again, and will then publish it again.
bool is_sent_again(const Book& book, const Findings& findings, OperationNumber operation, NodeId reader) {
  for (std::size_t number = 0; number < book.topology.size(); ++number) {
    const Topology::Account& forwarder = book.topology[number];
    if (forwarder.source == nullptr || std::ranges::count(forwarder.forwards, reader) == 0) continue;
    for (const NodeId node : forwarder.group->nodes) {
      const NodeState& state = book.nodes[index(node)];
      if ((state.is_down || state.has_lost_disk) && !book.nodes[index(book.topology.reader_of(node))].is_stuck &&
          findings.prospect(book.topology, operation, book.topology.reader_of(node)) == Findings::Prospect::coming)
        return true;
    }
  }
  return false;
}

class EntryClosing {
 public:
  EntryClosing(Book& book, Findings& findings, Tracer& tracer, const Entry& entry, const RunInfo& info)
      : book_(book),
        findings_(findings),
        tracer_(tracer),
        entry_(entry),
        info_(info),
        is_acknowledged_(entry.write.is_acknowledged()) {
    is_committed_ = std::ranges::any_of(entry.applications, [&](const Application& one) { return book_.holds(one); });
    // A transaction that is not committed leaves its event for the next attempt.
    is_in_progress_ = findings.is_carried(entry.write.operation) ||
                      std::ranges::any_of(entry.obligations, [&](const Obligation& obligation) {
                        return obligation.handling == Handling::provisional &&
                               prospect(obligation.reader) == Findings::Prospect::coming;
                      });
  }

  void close() {
    ORRERY_CHECK(std::int64_t{entry_.unsettled} + std::ranges::count_if(entry_.obligations, &Obligation::is_settled) ==
                     std::ssize(entry_.obligations),
                 "each obligation of a ledger entry to be counted as settled or unsettled");
    if (!is_acknowledged_ && !is_open()) book_.count_unacknowledged(entry_);
    const bool is_owed = is_acknowledged_ || is_committed_;
    for (const Obligation& obligation : entry_.obligations) {
      const Judged judged = judge(obligation);
      if (obligation.is_published) trace(book_.topology.index_of(obligation.reader), judged.fate);
      if (judged.fate == Fate::not_owed || (!is_owed && judged.fate != Fate::kept)) continue;
      readers_[obligation.reader] = judged;
    }
    for (const auto& [reader, judged] : std::map(readers_))
      if (judged.fate != Fate::kept) pass_on(book_.topology.of(reader).forwards, judged);
    if (is_acknowledged_) {
      for (const GroupSpec* server : entry_.unwritten)
        judge_unwritten(*server, entry_.write.has_fallen_back ? LossCause::fallback : LossCause::never_written);
    } else if (is_committed_ && entry_.dual_writer != kNoNode && !is_open()) {
      for (const Link* call : book_.topology.of(entry_.dual_writer).after_commit)
        if (carries_all_writes(*call->call) ||
            std::ranges::count(carried_by(*call->call), entry_.write.name, name_id) > 0)
          judge_unwritten(*call->to, LossCause::unpublished);
    }
    for (const auto& [reader, judged] : readers_) add(book_.topology.index_of(reader), judged);
    for (const auto& [account, judged] : accounts_) count(account, judged);
  }

 private:
  Findings::Prospect prospect(NodeId reader) const {
    return findings_.prospect(book_.topology, entry_.write.operation, reader);
  }

  // A broker can give a message up while a copy still waits at a slow reader.
  bool has_copy(NodeId reader) const {
    const auto found = findings_.operations.find(entry_.write.operation);
    return found != findings_.operations.end() && found->second.by_reader.contains(reader) &&
           prospect(reader) == Findings::Prospect::coming;
  }

  // Of this event, or of an earlier one at the reader.
  Instant last_move(NodeId reader) const {
    const Progress* progress = book_.nodes[index(reader)].progress.get();
    return progress == nullptr ? entry_.moved : std::max(entry_.moved, progress->latest_up_to(entry_.write.operation));
  }

  // A dead letter is in its broker, or on the disk of a consumer that has none. Whoever reads it there takes it over.
  bool has_dead_letter(const Obligation& obligation) const {
    const Link& link = book_.topology.of(obligation.reader).group->link(LinkType::dead_letters);
    const auto has_disk = [&](NodeId node) { return book_.nodes[index(node)].disk_lost <= obligation.time; };
    if (link.to == nullptr) return has_disk(obligation.handler);
    const Readers& readers = book_.topology.readers_of(*link.to, link.topic);
    for (const Obligation& other : entry_.obligations)
      if (std::ranges::count(readers, other.reader) > 0 && (other.handling || has_copy(other.reader))) return true;
    if (is_in_progress_ || findings_.silent.contains(book_.topology.index_of(*link.to))) return true;
    if (!can_replay(*link.to)) return std::ranges::all_of(link.to->nodes, has_disk);
    const auto found = findings_.operations.find(entry_.write.operation);
    return found != findings_.operations.end() &&
           std::ranges::any_of(found->second.offers, [&](const Findings::Offer& offer) {
             return offer.source == book_.topology.index_of(*link.to) &&
                    slot_of(*link.to, link.topic).has(offer.partition);
           });
  }

  Judged judge(const Obligation& obligation) const {
    if (obligation.handling == Handling::filtered) return Judged{Fate::not_owed};
    if (obligation.is_settled()) return Judged{Fate::kept};
    if (obligation.handling && has_copy(obligation.reader)) return Judged{Fate::pending};
    const std::uint32_t place = book_.topology.index_of(obligation.reader);
    const Record act{obligation.time,
                     obligation.record,
                     {},
                     RecordKind::event,
                     obligation.handling ? obligation.handler : obligation.reader};
    if (obligation.handling == Handling::set_aside) {
      if (has_dead_letter(obligation)) return Judged{Fate::set_aside, {.place = place, .act = act}};
      return Judged{prospect(obligation.reader) == Findings::Prospect::coming ? Fate::pending : Fate::lost,
                    {LossCause::letter_erased, place}};
    }
    if (obligation.handling == Handling::discarded)
      return Judged{Fate::lost, {LossCause::discarded, place, kNoNode, act}};
    const Link& source = *book_.topology[place].source;
    if (findings_.silent.contains(place) || findings_.silent.contains(book_.topology.index_of(*source.to)))
      return Judged{Fate::unknown};
    const NodeState& reader = book_.nodes[index(obligation.reader)];
    const Findings::Prospect chance = prospect(obligation.reader);
    if (chance == Findings::Prospect::parked)
      return Judged{Fate::set_aside,
                    {.place = place, .act = Record{entry_.moved, entry_.write.record, {}, act.kind, act.node}}};
    if (is_in_progress_) return Judged{Fate::pending};
    if (chance == Findings::Prospect::coming && !reader.is_stuck)
      return Judged{Fate::pending, {}, last_move(obligation.reader)};
    if (is_sent_again(book_, findings_, entry_.write.operation, obligation.reader)) return Judged{Fate::pending};
    if (tracer_.is_superseded({entry_.client, entry_.write.operation}, obligation)) return Judged{Fate::not_owed};
    if (!obligation.is_published) return judge_unpublished({LossCause::unpublished, place, obligation.producer});
    // A consumer repeats a failed call under another operation, and the broker keeps only one of the two messages.
    if (!is_acknowledged_ && obligation.application == Obligation::kByBroker && obligation.producer == kNoNode &&
        book_.topology.of(entry_.client).source != nullptr)
      return Judged{Fate::not_owed};
    if (obligation.application != Obligation::kByBroker) {
      const Application& application = entry_.applications[static_cast<std::size_t>(obligation.application)];
      if (!book_.holds(application))
        return Judged{is_committed_ ? Fate::not_owed : Fate::lost, {LossCause::erased, application.account}};
    }
    // An outbox table keeps its unsent rows after the log is trimmed.
    if (chance == Findings::Prospect::gone && findings_.pollers.contains(obligation.reader))
      return Judged{Fate::pending, {}, last_move(obligation.reader)};
    if (precedes_subscription(reader, *source.to, chance)) return Judged{Fate::set_aside};
    if (chance == Findings::Prospect::gone && entry_.write.has_fallen_back &&
        obligation.application == Obligation::kByBroker)
      return Judged{Fate::lost, {LossCause::fallback, place}};
    const LossCause cause = chance == Findings::Prospect::gone    ? LossCause::gone
                            : chance == Findings::Prospect::taken ? LossCause::taken
                                                                  : LossCause::passed;
    return Judged{Fate::lost, {cause, place, obligation.producer}};
  }

  // A reader that starts late and reads from the beginning is owed every message that its broker should still have.
  bool precedes_subscription(const NodeState& reader, const GroupSpec& source, Findings::Prospect chance) const {
    if (reader.subscribed) return entry_.write.invoked <= *reader.subscribed;
    if (!can_replay(source) || reader.started == Instant::max()) return true;
    if (entry_.write.invoked > reader.started) return false;
    return !is_broker(*source.kind) || chance != Findings::Prospect::gone ||
           book_.losses.has_expired(source, entry_.write);
  }

  bool is_open() const { return book_.is_open(entry_); }

  Judged judge_unpublished(const Loss& loss) const {
    if (!is_committed_ && is_acknowledged_ && entry_.write.has_fallen_back)
      return Judged{Fate::lost, {LossCause::fallback, loss.place}};
    if (!is_committed_) return Judged{Fate::not_owed};
    return Judged{is_open() ? Fate::pending : Fate::lost, loss};
  }

  void judge_unwritten(const GroupSpec& server, LossCause cause) {
    const GroupSpec* store = Topology::store_of(*stores_behind(server).front());
    if (store == nullptr || book_.is_written(entry_, server)) return;
    const std::uint32_t account = book_.topology.index_of(*store);
    const Judged judged{findings_.silent.contains(account) ? Fate::unknown
                        : is_in_progress_                  ? Fate::pending
                                                           : Fate::lost,
                        {cause, account, entry_.dual_writer}};
    add(account, judged);
    pass_on(book_.topology[account].readers, judged);
    for (const Reach& reach : server.reach)
      if (reach.is_forwarded && book_.topology.of(reach.group->nodes.front()).source == nullptr)
        pass_on(book_.topology.of(reach.group->nodes.front()).forwards, judged);
  }

  // Readers downstream share the fate, unless the event has another way to them.
  void pass_on(const Readers& readers, const Judged& judged) {
    for (const NodeId reader : readers) {
      const auto own = std::ranges::lower_bound(entry_.obligations, reader, {}, &Obligation::reader);
      const bool is_owed =
          own != entry_.obligations.end() && own->reader == reader && (own->is_published || own->handling);
      if (!is_owed && readers_.emplace(reader, judged).second) pass_on(book_.topology.of(reader).forwards, judged);
    }
  }

  void add(std::uint32_t account, const Judged& judged) {
    Judged& worst = accounts_[account];
    if (judged.fate > worst.fate) worst = judged;
  }

  void trace(std::uint32_t account, Fate fate) {
    const Origin origin{entry_.client, entry_.write.operation};
    if (fate == Fate::pending || fate == Fate::unknown) tracer_.pending(origin, account, findings_);
    if (fate == Fate::set_aside || fate == Fate::lost)
      tracer_.hindered(origin, {account, fate == Fate::lost ? Anomaly::lost : Anomaly::set_aside});
  }

  void count(std::uint32_t number, const Judged& judged) {
    DataAccount& account = book_.accounts[number];
    trace(number, judged.fate);
    if (judged.fate == Fate::set_aside && judged.loss.act && judged.loss.place == number)
      book_.add_anomaly(number, Anomaly::set_aside, entry_.write, *judged.loss.act, info_);
    if (judged.fate == Fate::lost) book_.losses.add(number, judged.loss, entry_.write, 1);
    if (judged.resting_since) account.resting_since.push_back(*judged.resting_since);
    if (!is_acknowledged_) {
      account.lost_unacknowledged += judged.fate == Fate::lost ? 1 : 0;
      if (is_open()) return;
      account.unacknowledged += judged.fate == Fate::kept ? 1 : 0;
      account.pending_unacknowledged += judged.fate == Fate::pending ? 1 : 0;
      account.set_aside_unacknowledged += judged.fate == Fate::set_aside ? 1 : 0;
      return;
    }
    constexpr std::int64_t DataAccount::* kCounts[] = {
        &DataAccount::kept, &DataAccount::set_aside, &DataAccount::pending, &DataAccount::unknown, &DataAccount::lost};
    ++account.acknowledged;
    ++(account.*kCounts[static_cast<std::size_t>(judged.fate)]);
  }

  Book& book_;
  Findings& findings_;
  Tracer& tracer_;
  const Entry& entry_;
  const RunInfo& info_;
  const bool is_acknowledged_;
  bool is_committed_ = false;    // a store holds it
  bool is_in_progress_ = false;  // somewhere on its way
  std::map<NodeId, Judged> readers_;
  std::map<std::uint32_t, Judged> accounts_;
};

// Behind a facade, the store that accepted a write can still hold it, while the one that serves its key does not.
std::optional<std::uint32_t> lacking_store(const Book& book, const Findings& findings, std::uint32_t history,
                                           const Write& write) {
  const std::uint32_t accepting = book.topology.index_of(write.store);
  const auto serving = findings.unserved.find(history);
  if (serving == findings.unserved.end() || serving->second.account == accepting) return std::nullopt;
  const Findings::Held* row = findings.rows[accepting].find(static_cast<std::uint64_t>(serving->second.key));
  if (row == nullptr || !book.keys.all[history].includes(row->lineage, write)) return std::nullopt;
  return serving->second.account;
}

void count_missing(Book& book, const Findings& findings, Loss loss, const Write& first, std::int64_t count,
                   Holding holding, bool is_in_transit) {
  const std::uint32_t number = book.topology.index_of(first.store);
  DataAccount& account = book.accounts[number];
  if (findings.silent.contains(number)) {
    account.unknown += count;
  } else if (holding == Holding::pending || (count == 1 && findings.is_carried(first.operation))) {
    account.pending += count;
    account.on_disk += holding == Holding::pending && !is_in_transit ? count : 0;
  } else {
    account.lost += count;
    loss.place = number;
    book.losses.add(number, loss, first, count);
  }
}

// What the views of a group had processed and lack now. It is pending as far as their source still offers it.
void count_unread(Book& book, const Findings& findings, std::uint32_t number) {
  const Topology::Account& view = book.topology[number];
  std::int64_t lost = 0;
  std::int64_t lacking = 0;
  Write first = book.first_kept[number];
  Instant whole_until = Instant::max();
  for (const NodeId node : view.group->nodes) {
    const NodeState& state = book.nodes[index(node)];
    if (!state.lacks_events()) continue;
    whole_until = std::min(whole_until, state.whole_until);
    const NodeId reader = book.topology.reader_of(node);
    const auto is_coming = [&](OperationNumber operation) {
      const std::uint32_t* slot = book.slots.find(static_cast<std::uint64_t>(operation));
      const auto is_open = [&](const Obligation& one) { return one.reader == reader && !one.is_settled(); };
      return !state.rereading->has.contains(static_cast<std::uint64_t>(operation)) &&
             (slot == nullptr || std::ranges::none_of(book.entries[*slot].obligations, is_open)) &&
             (findings.prospect(book.topology, operation, reader) == Findings::Prospect::coming ||
              is_sent_again(book, findings, operation, reader));
    };
    const bool is_first_lost = !view.is_shared &&
                               !state.rereading->has.contains(static_cast<std::uint64_t>(first.operation)) &&
                               !is_coming(first.operation);
    if (!is_first_lost) first.operation = first.key = 0;
    const std::int64_t left = state.rereading->left;
    const std::int64_t gone =
        left - std::min<std::int64_t>(left, std::ranges::count_if(findings.operations, [&](const auto& one) {
                                        return is_coming(one.first);
                                      }));
    lost = view.is_shared ? lost + gone : std::max(lost, gone);
    lacking = view.is_shared ? lacking + left : std::max(lacking, left);
  }
  DataAccount& account = book.accounts[number];
  const std::int64_t kept = account.acknowledged - account.pending - account.set_aside - account.lost - account.unknown;
  lost = std::min(lost, kept);
  account.lost += lost;
  account.pending += std::min(lacking, kept) - lost;
  if (lost > 0)
    book.losses.add(number, {.cause = LossCause::view_erased, .place = number, .earliest = whole_until}, first, lost);
}

}  // namespace

DataReport close_book(Book& book, Findings findings, const Sagas& sagas, Tracer& tracer, const RunInfo& info) {
  LossCause cause = LossCause::erased;
  const MissingVisitor on_missing_stamp = [&](const Write& first, std::int64_t count, Holding holding) {
    count_missing(book, findings, {cause}, first, count, holding, false);
  };
  for (const StampHistory& stamps : book.stamps.all) stamps.for_each_missing(on_missing_stamp);
  cause = LossCause::shadowed;
  for (const StampHistory& stamps : book.stamps.all) stamps.for_each_shadowed(on_missing_stamp);
  std::uint32_t history = 0;
  const MissingVisitor on_missing = [&](const Write& first, std::int64_t count, Holding holding) {
    const Loss loss{.cause = findings.unserved.contains(history) ? LossCause::left_behind : LossCause::erased,
                    .lacking = lacking_store(book, findings, history, first)};
    count_missing(book, findings, loss, first, count, holding, findings.to_be_copied.contains(history));
  };
  for (; history < book.keys.all.size(); ++history) {
    if (book.topology[book.keys.accounts[history]].facade != nullptr) book.keys.all[history].hold_overwritten();
    book.keys.all[history].for_each_missing(on_missing);
  }
  book.entries.for_each_acquired(
      [&](const Entry& entry) { EntryClosing(book, findings, tracer, entry, info).close(); });
  for (std::uint32_t number = 0; number < book.accounts.size(); ++number) count_unread(book, findings, number);
  sagas.close(book, findings, info);
  tracer.close(findings);

  DataReport report{book.acknowledged, {}, book.acknowledged_by_accounts};
  for (std::uint32_t number = 0; number < book.accounts.size(); ++number) {
    DataAccount& account = book.accounts[number];
    account.kept = account.acknowledged - account.pending - account.set_aside - account.lost - account.unknown;
    account.losses = book.losses.of(number, info);
    ORRERY_CHECK(std::min({account.kept, account.pending, account.set_aside, account.lost, account.unknown}) >= 0,
                 "the outcomes of an account to add up to its acknowledged writes");
    std::int64_t unexplained = account.lost + account.lost_unacknowledged;
    for (const DataIncident& loss : account.losses) unexplained -= loss.count;
    ORRERY_CHECK(unexplained == 0, "the incidents of an account to add up to its lost writes");
    if (account.unknown > 0)
      account.unknown_because = account.role == "program"
                                    ? fmt::format("{} is a program, whose data Orrery cannot inspect", account.group)
                                    : fmt::format("{} or its source does not answer the audit", account.group);
    const bool is_owed_writes = account.role == "store" || account.role == "consumer";
    if (is_owed_writes || !account.anomalies.empty() ||
        account.acknowledged + account.duplicated + account.effects_once + account.sagas() > 0)
      report.accounts.push_back(std::move(account));
  }
  return report;
}

}  // namespace orrery::ledger
