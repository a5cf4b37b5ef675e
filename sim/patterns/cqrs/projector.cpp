#include "patterns/cqrs/projector.h"

#include <algorithm>

#include "patterns/cqrs/cqrs_events.h"
#include "services/protocol/stretched.h"

namespace orrery {

using namespace cqrs;

namespace {
constexpr Name kProjecting{"projecting"};
constexpr Name kProjectionDraws{"projection-time"};
constexpr Name kLogs[] = {Name("view-a"), Name("view-b")};
constexpr Name kCells[] = {Name("position-a"), Name("position-b")};
constexpr Duration kNewsWait = Duration::milliseconds(100);
constexpr Duration kBetweenAttempts = Duration::seconds(1);  // at a batch that it cannot take in
}  // namespace

const View::Row& View::evolve(const StoredEvent& event) {
  const auto key = static_cast<std::uint64_t>(event.key);
  if (!rows_.contains(key)) rows_.set(key, {});
  Row& row = *rows_.find(key);
  row = {value_after(event), event.version, row.changes + 1};
  return row;
}

std::int64_t View::value_after(const StoredEvent& event) {
  const EventDomain* domain = find_event_domain(event.what.id());
  if (domain == nullptr) return event.value;
  if (!entities_) entities_.emplace(*domain, domain->schemas);
  entities_->evolve(event);
  return entities_->read(event.key).value;
}

View::Row View::row(std::int64_t key) const {
  const Row* row = rows_.find(static_cast<std::uint64_t>(key));
  return row == nullptr ? Row() : *row;
}

Projector::Projector(Rules rules, std::int32_t number)
    : rules_(rules),
      number_(number),
      log_(kLogs[number % 2]),
      cell_(kCells[number % 2]),
      reader_(rules.batch, kNewsWait, number),
      topic_reader_(rules.batch, number) {}

void Projector::start(Context& ctx, const Source& source) {
  source_ = source;
  FeedHoles holes(rules_.holes);
  const Storage& storage = ctx.storage();
  std::int64_t holes_from = 0;
  for (std::size_t entry = storage.first(log_); entry < storage.length(log_); ++entry) {
    const Batch& kept = storage.entry<Batch>(log_, entry);
    for (const StoredEvent& event : *kept.events) evolve(event);
    holes.follow(holes_from, kept.places, kept.clock, kept.wall_clock);
    holes_from = kept.next;
    if (rules_.checkpoint == Checkpoint::with_view) position_ = kept.next;
  }
  const auto* position = storage.read<std::int64_t>(cell_);
  if (rules_.checkpoint != Checkpoint::with_view && position != nullptr) position_ = *position;
  if (position_ > 0) ctx.record(kResumed, source.node(), position_);
  if (source.topic.empty())
    reader_.start(ctx, source.store, position_, std::move(holes));
  else
    topic_reader_.start(ctx, source.topic, position_);
}

void Projector::on_message(Context& ctx, const Envelope& envelope) {
  std::optional<Fetched> fetched;
  if (!source_.topic.empty())
    fetched = topic_reader_.on_message(ctx, envelope);
  else if (const auto* answer = envelope.as<Fetched>(); answer && reader_.on_fetched(ctx, envelope.from(), *answer))
    fetched = *answer;
  if (!fetched) return;
  const bool is_empty = fetched->events->empty() && fetched->next == fetched->from;
  if (!is_empty) waiting_.push_back({fetched->events, fetched->next, std::move(fetched->places)});
  take_next(ctx);
}

// What came in small pieces meanwhile is written together.
void Projector::take_next(Context& ctx) {
  if (step_ != Step::idle || waiting_.empty()) return;
  std::vector<StoredEvent> events;
  batch_ = {nullptr, 0, {}, ctx.clock(), ctx.wall_clock()};
  while (!waiting_.empty()) {
    const Batch& next = waiting_.front();
    if (!events.empty() && events.size() + next.events->size() > static_cast<std::size_t>(rules_.batch)) break;
    std::copy_if(next.events->begin(), next.events->end(), std::back_inserter(events),
                 [&](const StoredEvent& event) { return rules_.keys.has(event.key); });
    if (rules_.holes.at == FeedHoles::Rule::At::remember)
      batch_.places.insert(batch_.places.end(), next.places.begin(), next.places.end());
    batch_.next = next.next;
    waiting_.pop_front();
  }
  batch_.events = std::make_shared<const std::vector<StoredEvent>>(std::move(events));
  Duration time;
  for (std::size_t i = 0; i < batch_.events->size(); ++i)
    time += rules_.time.sample_duration(ctx.random(kProjectionDraws));
  step_ = Step::working;
  timer_ = ctx.set_timer(kProjecting, stretched(time, ctx.service_slowness()));
}

bool Projector::on_timer(Context& ctx, TimerId timer) {
  if (reader_.on_timer(ctx, timer) || topic_reader_.on_timer(ctx, timer)) return true;
  if (timer != timer_) return false;
  if (fails(ctx)) {
    timer_ = ctx.set_timer(kProjecting, kBetweenAttempts);
    return true;
  }
  step_ = Step::writing_first;
  if (rules_.checkpoint == Checkpoint::before_view) {
    write_position(ctx);
  } else {
    write_view(ctx);
  }
  sync(ctx);
  return true;
}

bool Projector::fails(Context& ctx) {
  if (!rules_.poison) return false;
  std::vector<StoredEvent> well;
  for (const StoredEvent& event : *batch_.events)
    if (event.key == rules_.poison)
      ctx.record(kNotShown, source_.node(), event.key, event.version);
    else
      well.push_back(event);
  if (well.size() == batch_.events->size()) return false;
  if (rules_.skips_poison) batch_.events = std::make_shared<const std::vector<StoredEvent>>(std::move(well));
  return !rules_.skips_poison;
}

void Projector::write_view(Context& ctx) {
  const auto count = static_cast<Bytes>(batch_.events->size());
  const auto holes = static_cast<Bytes>(reader_.holes().size() * sizeof(std::int64_t));
  ctx.storage().append(log_, batch_, kStoredEventSize * (count + 1) + holes);
}

void Projector::write_position(Context& ctx) { ctx.storage().write(cell_, batch_.next); }

void Projector::sync(Context& ctx) { sync_ = ctx.storage().sync(); }

// What a crash could take is shown to nobody.
void Projector::on_synced(Context& ctx, SyncId sync) {
  if (sync_ != sync) return;
  sync_.reset();
  const bool is_first = step_ == Step::writing_first;
  if (is_first && rules_.checkpoint == Checkpoint::before_view) {
    write_view(ctx);
  } else if (is_first && rules_.checkpoint == Checkpoint::after_view) {
    show_batch(ctx);
    write_position(ctx);
  } else {
    if (rules_.checkpoint != Checkpoint::after_view) show_batch(ctx);
    step_ = Step::idle;
    return take_next(ctx);
  }
  step_ = Step::writing_second;
  this->sync(ctx);
}

void Projector::show_batch(Context& ctx) {
  for (const StoredEvent& event : *batch_.events) {
    if (const View::Row* row = evolve(event))
      ctx.record(is_served_ ? kProjected : kProjectedAnew, source_.node(), row->changes, event.key, event.version);
  }
  position_ = batch_.next;
}

const View::Row* Projector::evolve(const StoredEvent& event) {
  if (rules_.ignores_repeated && event.version <= view_.row(event.key).version) return nullptr;
  return &view_.evolve(event);
}

void Projector::stop(Context& ctx) {
  ctx.cancel_timer(timer_);
  ctx.storage().discard(log_, ctx.storage().length(log_));
  ctx.storage().write(cell_, std::int64_t{0});
}

}  // namespace orrery
