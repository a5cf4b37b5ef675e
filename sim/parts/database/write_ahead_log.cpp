#include "parts/database/write_ahead_log.h"

#include <algorithm>

#include "base/core/log_compaction.h"
#include "parts/data/feed.h"

namespace orrery::database {

namespace {
constexpr Name kWal{"wal"};

History history_before(std::vector<Timeline> history, std::int64_t position) {
  while (history.size() > 1 && history.back().start >= position) history.pop_back();
  return std::make_shared<const std::vector<Timeline>>(std::move(history));
}
}  // namespace

void WriteAheadLog::recover(Storage& storage) {
  if (const auto* checkpoint = storage.read<Checkpoint>(kWal)) {
    history_ = checkpoint->history;
    volume_ = checkpoint->volume;
  }
  first_ = static_cast<std::int64_t>(storage.first(kWal));
  for (std::size_t position = storage.first(kWal); position < storage.length(kWal); ++position)
    hold(storage.shared_entry<LogRecord>(kWal, position));
  flushed_ = flushing_ = length();
}

std::int64_t WriteAheadLog::restore(const Storage& storage, Data& tables) {
  const auto* checkpoint = storage.read<Checkpoint>(kWal);
  if (checkpoint == nullptr) return 0;
  tables.restore(checkpoint->tables.state);
  return checkpoint->replayed;
}

bool WriteAheadLog::is_compaction_due(Storage& storage) {
  const auto* previous = storage.read<Checkpoint>(kWal);
  const Bytes size = previous == nullptr ? 0 : previous->tables.size;
  return due_for_compaction(storage, kWal, static_cast<std::size_t>(size / kStoredEventSize)) != nullptr;
}

void WriteAheadLog::compact(Storage& storage, Checkpoint checkpoint) {
  auto& disk = dynamic_cast<CompactableStorage&>(storage);
  if (static_cast<std::size_t>(checkpoint.replayed) > disk.durable_length(kWal)) return;
  // A new primary commits again from known_committed(), and reads back to the change before it.
  std::int64_t first = std::max(first_, at(checkpoint.replayed - 1)->committed - 1);
  while (first > first_ && !at(first)->change) --first;
  checkpoint.history = history_before(*history_, first);
  checkpoint.volume = volume_;
  checkpoint.volume.truncate(first);
  disk.compact(kWal, static_cast<std::size_t>(first), StoredValue::of(std::move(checkpoint)));
  records_.erase(records_.begin(), records_.begin() + static_cast<std::ptrdiff_t>(first - first_));
  first_ = first;
}

void WriteAheadLog::hold(LogRecordPtr record) {
  if (const std::optional<Timeline>& begins = record->begins) {
    auto history = std::make_shared<std::vector<Timeline>>(*history_);
    history->push_back(*begins);
    history_ = std::move(history);
  }
  volume_.add(length(), record->rows);
  records_.push_back(std::move(record));
}

void WriteAheadLog::append(Storage& storage, LogRecordPtr record, Bytes size) {
  buffer(std::move(record), size);
  write_buffer(storage);
}

void WriteAheadLog::buffer(LogRecordPtr record, Bytes size) {
  hold(std::move(record));
  buffered_.push_back(size);
}

void WriteAheadLog::write_buffer(Storage& storage) {
  std::int64_t position = length() - std::ssize(buffered_);
  for (const Bytes size : buffered_) {
    storage.append_shared(kWal, at(position++), size);
    disk_.wrote();
  }
  buffered_.clear();
}

void WriteAheadLog::truncate(Storage& storage, std::int64_t length) {
  storage.truncate(kWal, static_cast<std::size_t>(length));
  disk_.wrote();
  records_.resize(static_cast<std::size_t>(length - first_));
  history_ = history_before(*history_, length);
  volume_.truncate(length);
  flushed_ = std::min(flushed_, length);
  flushing_ = std::min(flushing_, length);
}

// The logs agree up to where the first of them leaves the last timeline that they share.
std::int64_t WriteAheadLog::common_length(const std::vector<Timeline>& primary) const {
  const auto [own, other] = std::ranges::mismatch(*history_, primary, {}, &Timeline::id, &Timeline::id);
  return std::min(own == history_->end() ? length() : own->start, other == primary.end() ? length() : other->start);
}

void WriteAheadLog::sync(Context& ctx) {
  if (disk_.begin_sync(ctx)) flushing_ = length() - std::ssize(buffered_);
}

void WriteAheadLog::on_synced(SyncId sync) {
  if (disk_.on_synced(sync)) flushed_ = flushing_;
}

}  // namespace orrery::database
