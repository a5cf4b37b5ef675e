#include "services/database/write_ahead_log.h"

#include <algorithm>

#include "core/log_compaction.h"
#include "services/data/feed.h"

namespace orrery::database {

namespace {
constexpr Name kWal{"wal"};
}  // namespace

std::int64_t WriteAheadLog::recover(Storage& storage, Data& tables) {
  first_ = static_cast<std::int64_t>(storage.first(kWal));
  for (std::size_t position = storage.first(kWal); position < storage.length(kWal); ++position)
    hold(storage.shared_entry<LogRecord>(kWal, position));
  flushed_ = flushing_ = length();
  const auto* checkpoint = storage.read<Checkpoint>(kWal);
  if (checkpoint == nullptr) return 0;
  tables.restore(checkpoint->tables.state);
  return checkpoint->replayed;
}

void WriteAheadLog::compact(Storage& storage, const Data& tables, std::int64_t replayed) {
  const auto* previous = storage.read<Checkpoint>(kWal);
  const Bytes size = previous == nullptr ? 0 : previous->tables.size;
  auto* disk = due_for_compaction(storage, kWal, static_cast<std::size_t>(size / kStoredEventSize));
  if (disk == nullptr || replayed == 0 || history_->size() > 1) return;
  // A restarted primary commits again from known_committed(), and reads the record before it.
  const std::int64_t first = std::max(first_, at(replayed - 1)->committed - 1);
  disk->compact(kWal, static_cast<std::size_t>(first), StoredValue::of(Checkpoint{tables.part(), replayed}));
  records_.erase(records_.begin(), records_.begin() + static_cast<std::ptrdiff_t>(first - first_));
  first_ = first;
}

void WriteAheadLog::hold(LogRecordPtr record) {
  if (const std::optional<Timeline>& begins = record->begins) {
    auto history = std::make_shared<std::vector<Timeline>>(*history_);
    history->push_back(*begins);
    history_ = std::move(history);
  }
  records_.push_back(std::move(record));
}

void WriteAheadLog::append(Storage& storage, LogRecordPtr record, Bytes size) {
  storage.append_shared(kWal, record, size);
  disk_.wrote();
  hold(std::move(record));
}

void WriteAheadLog::truncate(Storage& storage, std::int64_t length) {
  storage.truncate(kWal, static_cast<std::size_t>(length));
  disk_.wrote();
  records_.resize(static_cast<std::size_t>(length - first_));
  auto history = std::make_shared<std::vector<Timeline>>(*history_);
  while (history->size() > 1 && history->back().start >= length) history->pop_back();
  history_ = std::move(history);
  flushed_ = std::min(flushed_, length);
  flushing_ = std::min(flushing_, length);
}

// The logs agree up to where the first of them leaves the last timeline that they share.
std::int64_t WriteAheadLog::common_length(const std::vector<Timeline>& primary) const {
  const auto [own, other] = std::ranges::mismatch(*history_, primary, {}, &Timeline::id, &Timeline::id);
  return std::min(own == history_->end() ? length() : own->start, other == primary.end() ? length() : other->start);
}

void WriteAheadLog::sync(Context& ctx) {
  if (disk_.begin_sync(ctx)) flushing_ = length();
}

void WriteAheadLog::on_synced(SyncId sync) {
  if (disk_.on_synced(sync)) flushed_ = flushing_;
}

}  // namespace orrery::database
