#include "patterns/cqrs/projector.h"

#include <algorithm>
#include <numeric>
#include <utility>

#include "base/core/log_compaction.h"
#include "parts/data/change_log.h"
#include "parts/data/journal.h"
#include "parts/events/consumer_events.h"
#include "parts/events/cqrs_events.h"
#include "parts/kit/node_kind.h"

namespace orrery {

using namespace cqrs;

namespace {
constexpr Name kProjecting{"projecting"};
constexpr Name kProjectionDraws{"projection-time"};
constexpr Name kLogs[] = {Name("view-a"), Name("view-b")};
constexpr Name kCells[] = {Name("position-a"), Name("position-b")};
constexpr Duration kNewsWait = Duration::milliseconds(100);
constexpr std::size_t kBatchesPerHold = 16;

std::int64_t& position_in(Positions& positions, std::int32_t partition) {
  const auto at = static_cast<std::size_t>(partition);
  if (at >= positions.size()) positions.resize(at + 1);
  return positions[at];
}

Bytes size_of(const Positions& positions) { return static_cast<Bytes>(positions.size() * sizeof(std::int64_t)); }

void erase_view(Storage& storage, Name log, Name cell) {
  storage.discard(log, storage.length(log));
  storage.write(cell, Positions(), sizeof(std::int64_t));
}
}  // namespace

const View::Row& View::evolve(const StoredEvent& event) {
  const auto key = static_cast<std::uint64_t>(event.key);
  if (!rows_.contains(key)) rows_.set(key, {});
  Row& row = *rows_.find(key);
  row.value = value_after(event);
  if (event.version != 0) row = {row.value, event.version, row.changes + 1};
  return row;
}

std::int64_t View::value_after(const StoredEvent& event) {
  const EventDomain* domain = find_event_domain(event.what.id());
  if (domain == nullptr) return event.value;
  auto known = std::ranges::find_if(domains_, [&](const auto& one) { return one.first == domain; });
  if (known == domains_.end())
    known = domains_.emplace(known, domain, std::make_unique<Aggregate>(*domain, domain->schemas));
  known->second->evolve(event);
  return known->second->read(event.key).value;
}

View::Row View::row(std::int64_t key) const {
  const Row* row = rows_.find(static_cast<std::uint64_t>(key));
  return row == nullptr ? Row() : *row;
}

View View::copy() const {
  View copy;
  copy.rows_ = rows_;
  for (const auto& [domain, aggregate] : domains_) {
    copy.domains_.emplace_back(domain, std::make_unique<Aggregate>(*domain, domain->schemas));
    copy.domains_.back().second->restore(aggregate->snapshot());
  }
  return copy;
}

Projector::Projector(Rules rules, std::int32_t number, const GroupSpec& source, std::string topic)
    : rules_(std::move(rules)),
      log_(kLogs[number % 2]),
      cell_(kCells[number % 2]),
      source_(source.nodes.front()),
      reader_(as_source(source).make_reader({.source = &source,
                                             .topic = std::move(topic),
                                             .batch = rules_.batch,
                                             .wait = kNewsWait,
                                             .number = number,
                                             .holes = rules_.holes},
                                            *this)),
      loop_({.failure = rules_.failure, .timer = kProjecting, .draws = kProjectionDraws}, *this) {
  loop_.use(this);
}

void Projector::start(Context& ctx) {
  const FeedHoles holes = recover(ctx);
  if (position() > 0) ctx.record(kResumed, {.source = source_, .position = position()});
  reader_->start(ctx, positions_, holes);
}

void Projector::serve(Context& ctx, const ParameterValues& values) {
  is_served_ = true;
  dead_letters_ = DeadLetterWriter::start(ctx, values, loop_);
}

FeedHoles Projector::recover(Context& ctx) {
  FeedHoles holes(rules_.holes);
  const Storage& storage = ctx.storage();
  const std::size_t length = storage.length(log_);
  if (const auto* saved = storage.read<Snapshot>(log_); saved != nullptr && saved->first == storage.first(log_)) {
    view_ = saved->view.copy();
    applied_ = saved->applied;
  }
  for (std::size_t at = storage.first(log_); at < length; ++at) {
    const Batch& kept = storage.entry<Batch>(log_, at);
    for (const Entry& entry : kept.entries)
      if (const std::int64_t count = evolve(entry.event); count > 0 && at + 1 == length) {
        ctx.record(is_served_ ? kRecovered : kProjectedAnew,
                   {.source = entry.source, .changes = count, .key = entry.event.key, .version = entry.event.version});
        WorkReport({.event = entry.event, .number = entry.event.version}).finish(ctx, Verdict::recognised);
      }
    holes.follow(position_in(positions_, 0), kept.places, kept.clock, kept.wall_clock);
    positions_ = kept.next;
  }
  if (rules_.checkpoint != Checkpoint::with_view) {
    const auto* saved = storage.read<Positions>(cell_);
    positions_ = saved != nullptr ? *saved : Positions();
  }
  return holes;
}

void Projector::on_events(Context& ctx, const EventBatch& batch) {
  const auto partition = static_cast<std::size_t>(batch.partition);
  behind_ -= behind_in(partition);
  position_in(ends_, batch.partition) = batch.end;
  behind_ += behind_in(partition);
  if (!batch.events->empty() || batch.next != batch.from) waiting_.push_back(batch);
  waiting_events_ += std::ssize(*batch.events);
  go_on(ctx);
}

void Projector::go_on(Context& ctx) {
  if (step_ == Step::idle && !waiting_.empty() && !ctx.is_stopping()) begin_batch(ctx);
  loop_.take_work(ctx);
  if (step_ != Step::working || applied_slots_.size() < batch_.entries.size()) return;
  step_ = Step::writing_first;
  if (rules_.checkpoint == Checkpoint::before_view) {
    write_position(ctx);
  } else {
    write_view(ctx);
  }
  sync_ = ctx.storage().sync();
}

// Batches are applied in the order in which the reader gave them, which keeps the order of a key across partitions.
void Projector::begin_batch(Context& ctx) {
  batch_ = {.next = positions_, .clock = ctx.clock(), .wall_clock = ctx.wall_clock()};
  std::vector<Entry>& entries = batch_.entries;
  for (; !waiting_.empty(); waiting_.pop_front()) {
    const EventBatch& next = waiting_.front();
    if (!entries.empty() && std::ssize(entries) + std::ssize(*next.events) > rules_.batch) break;
    waiting_events_ -= std::ssize(*next.events);
    for (const StoredEvent& event : *next.events)
      if (rules_.keys.has(event.key)) entries.push_back({event, next.source});
    if (rules_.holes.at == FeedHoles::Rule::At::remember && next.partition == 0)
      batch_.places.insert(batch_.places.end(), next.places.begin(), next.places.end());
    position_in(batch_.next, next.partition) = next.next;
  }
  step_ = Step::working;
}

std::optional<WorkQueue::Taken> Projector::take(Context&) {
  if (step_ != Step::working || applied_slots_.size() == batch_.entries.size()) return {};
  const StoredEvent& event = batch_.entries[applied_slots_.size()].event;
  return Taken{.receipt = applied_slots_.size(), .event = event, .number = event.version};
}

bool Projector::on_message(Context& ctx, const Envelope& envelope) {
  if (!dead_letters_ || !dead_letters_->on_message(ctx, envelope)) return reader_->on_message(ctx, envelope);
  go_on(ctx);
  return true;
}

bool Projector::on_timer(Context& ctx, TimerId timer) {
  if (!loop_.on_timer(ctx, timer) && !(dead_letters_ && dead_letters_->on_timer(ctx, timer)))
    return reader_->on_timer(ctx, timer);
  go_on(ctx);
  return true;
}

void Projector::on_reset(Context& ctx, NodeId peer) {
  reader_->on_reset(ctx, peer);
  if (dead_letters_) dead_letters_->on_reset(ctx, peer);
}

bool Projector::set_aside(Context& ctx, Slot slot) {
  if (dead_letters_) dead_letters_->publish(ctx, slot);
  return dead_letters_ != nullptr;
}

void Projector::apply(Context& ctx, Slot slot) {
  applied_slots_.push_back(slot);
  loop_.pend(ctx, slot);
}

void Projector::on_failed(Context&, Receipt, const Failure&) {
  is_failing_ = rules_.failure.keeps_event();
}

void Projector::finish(Context&, Receipt receipt, const StoredEvent&, Verdict verdict) {
  if (verdict == Verdict::block) step_ = Step::blocked;
  if (verdict != Verdict::skip && verdict != Verdict::dead_letter) return;
  batch_.entries.erase(batch_.entries.begin() + static_cast<std::ptrdiff_t>(receipt));
}

void Projector::write_view(Context& ctx) {
  const auto count = static_cast<Bytes>(batch_.entries.size());
  const auto holes = static_cast<Bytes>(hole_count() * sizeof(std::int64_t));
  ctx.storage().append(log_, batch_, kStoredEventSize * (count + 1) + holes);
}

void Projector::write_position(Context& ctx) { ctx.storage().write(cell_, batch_.next, size_of(batch_.next)); }

void Projector::acknowledge(Context& ctx) {
  for (std::size_t partition = 0; partition < batch_.next.size(); ++partition)
    reader_->acknowledge(ctx, static_cast<std::int32_t>(partition), batch_.next[partition]);
}

// Readers see only what is durable.
void Projector::on_synced(Context& ctx, SyncId sync) {
  if (sync_ != sync) return;
  sync_.reset();
  const bool is_first = step_ == Step::writing_first;
  const bool has_view = is_first != (rules_.checkpoint == Checkpoint::before_view);
  const bool has_position = is_first != (rules_.checkpoint == Checkpoint::after_view);
  if (has_view) show_batch(ctx);
  if (has_position) acknowledge(ctx);
  if (!is_first || rules_.checkpoint == Checkpoint::with_view) {
    if (ctx.storage().length(log_) % kBatchesPerHold == 0 && rules_.holes.at != FeedHoles::Rule::At::remember)
      hold_feed(ctx, source_, positions_);
    step_ = Step::idle;
    return go_on(ctx);
  }
  if (has_view) {
    write_position(ctx);
  } else {
    write_view(ctx);
  }
  step_ = Step::writing_second;
  sync_ = ctx.storage().sync();
}

// The last batch is durable and not in the view yet. Remembered holes are recovered from all batches.
void Projector::compact(Storage& storage) const {
  auto* disk = due_for_compaction(storage, log_, view_.size() + applied_.size());
  if (disk == nullptr || rules_.holes.at == FeedHoles::Rule::At::remember) return;
  const std::size_t last = storage.length(log_) - 1;
  disk->compact(log_, last, StoredValue::of(Snapshot{last, view_.copy(), applied_}));
}

void Projector::show_batch(Context& ctx) {
  compact(ctx.storage());
  for (std::size_t at = 0; at < batch_.entries.size(); ++at) {
    const auto& [event, source] = batch_.entries[at];
    const std::int64_t count = evolve(event);
    // A later version replaces a value that the view ignores, but not an increment.
    const bool is_dropped = count == 0 && find_event_domain(event.what.id()) != nullptr;
    if (count > 0)
      ctx.record(is_served_ ? kProjected : kProjectedAnew,
                 {.source = source, .changes = count, .key = event.key, .version = event.version});
    else if (rules_.records_messages)
      ctx.record(kSuperseded, {.client = event.origin.client,
                               .operation = event.origin.operation,
                               .key = event.key,
                               .is_increment = is_dropped});
    const Verdict shown = count > 0 && is_served_ ? Verdict::done : Verdict::recognised;
    loop_.finish(ctx, applied_slots_[at], is_dropped ? Verdict::superseded : shown);
  }
  applied_slots_.clear();
  positions_ = batch_.next;
  behind_ = 0;
  for (std::size_t partition = 0; partition < ends_.size(); ++partition) behind_ += behind_in(partition);
}

// One operation can cause several changes, so an id includes the key and the version.
std::int64_t Projector::evolve(const StoredEvent& event) {
  if (event.version != 0 && !(rules_.ignores_repeated && rules_.merges_histories)) {
    if (rules_.ignores_repeated && event.version <= view_.row(event.key).version) return 0;
    return view_.evolve(event).changes;
  }
  const auto id = static_cast<std::uint64_t>(Digest().add(event.effect).add(event.key).add(event.version).value());
  const std::int64_t times = applied_.contains(id) ? *applied_.find(id) + 1 : 1;
  if (rules_.ignores_repeated && times > 1) return 0;
  applied_.set(id, times);
  const View::Row& row = view_.evolve(event);
  return event.version == 0 ? times : row.changes;
}

std::int64_t Projector::position() const { return std::reduce(positions_.begin(), positions_.end()); }

std::int64_t Projector::behind_in(std::size_t partition) const {
  if (partition >= ends_.size()) return 0;
  return std::max<std::int64_t>(0, ends_[partition] - (partition < positions_.size() ? positions_[partition] : 0));
}

void Projector::stop(Context& ctx) {
  loop_.drop_recallable(ctx);
  erase_view(ctx.storage(), log_, cell_);
}

void Projector::erase_remains(Storage& storage, std::int32_t number) {
  const Name log = kLogs[number % 2], cell = kCells[number % 2];
  const auto* saved = storage.read<Positions>(cell);
  if (storage.first(log) < storage.length(log) || (saved != nullptr && !saved->empty())) erase_view(storage, log, cell);
}

void Projector::audit(Context& ctx, Audit& audit) const {
  const NodeId self = ctx.self();
  if (is_served_)
    audit.shows([this](std::int64_t key) { return rules_.keys.has(key) ? view_.row(key).value : Audit::Value(); });
  audit.resumes(self, positions_, rules_.keys);
  reader_->audit(self, audit);
  // The last batch may have reached the disk just before the crash.
  if (const std::size_t length = ctx.storage().length(log_); !audit.is_running() && length > ctx.storage().first(log_))
    for (const Entry& entry : ctx.storage().entry<Batch>(log_, length - 1).entries) audit.offers_to(self, entry.event);
  // Behind a change that it can never apply, only what the source keeps can still arrive.
  if (is_failing_) return;
  if (step_ != Step::idle)
    for (const Entry& entry : batch_.entries) audit.offers_to(self, entry.event);
  for (const EventBatch& batch : waiting_)
    for (const StoredEvent& event : *batch.events) audit.offers_to(self, event);
}

}  // namespace orrery
