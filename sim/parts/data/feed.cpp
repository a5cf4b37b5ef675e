#include "parts/data/feed.h"

#include <algorithm>

#include "base/core/check.h"
#include "parts/data/feed_numbers.h"

namespace orrery {

namespace {
constexpr Name kNoNews{"no-news"};
constexpr Name kFetchLate{"fetch-late"};
constexpr Duration kFirstFetchBackoff = Duration::milliseconds(10);
}  // namespace

void Feed::grow_to(Context& ctx, std::int64_t end, std::int64_t settled) {
  ORRERY_CHECK(end >= end_ && settled >= settled_, "a feed that only grows");
  if (end > end_) mark_feed_end(ctx, end);
  end_ = end;
  settled_ = settled;
  std::erase_if(waiting_, [&](const Waiting& waiting) {
    if (waiting.fetch.from >= end_for(waiting.fetch)) return false;
    ctx.cancel_timer(waiting.timer);
    answer(ctx, waiting.reader, waiting.fetch, waiting.leader);
    return true;
  });
}

// A reader that asks anew does not wait for its former answer.
void Feed::on_fetch(Context& ctx, NodeId reader, const Fetch& fetch, NodeId leader) {
  std::erase_if(waiting_, [&](const Waiting& waiting) {
    if (waiting.reader != reader || waiting.fetch.reader != fetch.reader) return false;
    ctx.cancel_timer(waiting.timer);
    return true;
  });
  if (fetch.from < end_for(fetch) || fetch.wait == Duration() || (leader != kNoNode && leader != ctx.self()))
    return answer(ctx, reader, fetch, leader);
  waiting_.push_back({reader, fetch, ctx.set_timer(kNoNews, fetch.wait), leader});
}

bool Feed::on_timer(Context& ctx, TimerId timer) {
  const auto found =
      std::find_if(waiting_.begin(), waiting_.end(), [&](const Waiting& waiting) { return waiting.timer == timer; });
  if (found == waiting_.end()) return false;
  const Waiting waiting = *found;
  waiting_.erase(found);
  answer(ctx, waiting.reader, waiting.fetch, waiting.leader);
  return true;
}

void Feed::answer(Context& ctx, NodeId reader, const Fetch& fetch, NodeId leader) const {
  const std::int64_t from = std::max(fetch.from == kFeedEnd ? end_for(fetch) : fetch.from, first_);
  const std::int64_t count = std::clamp<std::int64_t>(end_for(fetch) - from, 0, fetch.max);
  Page page;
  for (const std::int64_t hole : fetch.holes) read_(ctx, hole, 1, page);
  if (count > 0) read_(ctx, from, count, page);
  ctx.send(reader, Fetched{fetch.from, from + count, end_,
                           std::make_shared<const std::vector<StoredEvent>>(std::move(page.events)), fetch.reader,
                           std::move(page.places), first_, leader});
}

void FeedHoles::follow(std::int64_t next, const std::vector<FeedPlace>& places, Instant clock, Instant wall_clock) {
  if (rule_.at != Rule::At::remember) return;
  for (const FeedPlace& place : places) {
    if (place.position < next) {
      since_.erase(place.position);
      continue;
    }
    const bool looks_old = rule_.goes_by_event && wall_clock - place.begun > rule_.limit;
    for (; next < place.position; ++next)
      if (!looks_old) since_.emplace_hint(since_.end(), next, clock);
    ++next;
  }
  std::erase_if(since_, [&](const auto& hole) { return clock - hole.second > rule_.limit; });
}

std::vector<std::int64_t> FeedHoles::positions() const {
  std::vector<std::int64_t> positions;
  for (const auto& [position, since] : since_) positions.push_back(position);
  return positions;
}

void FeedReader::start(Context& ctx, NodeId source, std::int64_t position, FeedHoles holes) {
  holes_ = std::move(holes);
  start(ctx, source, position);
}

void FeedReader::start(Context& ctx, NodeId source, std::int64_t position) {
  source_ = source;
  position_ = position;
  end_ = std::max(end_, position);
  ask(ctx);
}

void FeedReader::ask(Context& ctx) {
  const bool is_settled = holes_.rule().at == FeedHoles::Rule::At::wait;
  Fetch fetch{position_, max_, wait_, is_settled, number_, holes_.positions()};
  if (const Duration limit = holes_.rule().limit; is_settled && limit != Duration::max()) {
    while (!ends_.empty() && ends_.front().second <= position_) ends_.pop_front();
    if (end_ > (ends_.empty() ? position_ : ends_.back().second)) ends_.emplace_back(ctx.clock(), end_);
    // Every hole before an end that has been known for the limit is at least that old.
    for (const auto& [since, end] : ends_) {
      const Duration left = limit - (ctx.clock() - since);
      if (left > Duration()) {
        fetch.wait = std::min(fetch.wait, left);
        break;
      }
      fetch.is_settled = false;
      fetch.max = std::min(max_, end - position_);
    }
  }
  ctx.send(source_, std::move(fetch));
  ctx.reset_timer(late_, kFetchLate, wait_ + wait_);
}

Fetched::Events FeedReader::on_fetched(Context& ctx, NodeId from, const Fetched& fetched) {
  if (!expects(from, fetched)) return nullptr;
  backoff_ = {};
  is_stalled_ = fetched.next == fetched.from;
  // A deposed leader that is cut off from its group responds, but never has anything new.
  if (fetched.leader != kNoNode)
    source_ = fetched.leader;
  else if (is_stalled_)
    use_next_replica();
  holes_.follow(position_, fetched.places, ctx.clock(), ctx.wall_clock());
  position_ = fetched.next;
  end_ = std::max(end_, fetched.end);
  ask(ctx);
  return fetched.events;
}

bool FeedReader::on_timer(Context& ctx, TimerId timer) {
  if (timer != late_) return false;
  is_stalled_ = true;
  use_next_replica();
  ask(ctx);
  return true;
}

void FeedReader::on_reset(Context& ctx, NodeId peer) {
  if (peer != source_) return;
  ctx.reset_timer(late_, kFetchLate, backoff_.next({kFirstFetchBackoff, wait_ + wait_}));
}

void FeedReader::use_next_replica() {
  if (replicas_.size() < 2) return;
  const auto next = static_cast<std::size_t>(std::ranges::find(replicas_, source_) - replicas_.begin()) + 1;
  source_ = replicas_[next % replicas_.size()];
}

}  // namespace orrery
