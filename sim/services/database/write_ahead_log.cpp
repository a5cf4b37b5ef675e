#include "services/database/write_ahead_log.h"

#include <algorithm>

namespace orrery::database {

namespace {
constexpr Name kWal{"wal"};
}  // namespace

void WriteAheadLog::recover(Storage& storage) {
  for (std::size_t position = 0; position < storage.length(kWal); ++position)
    hold(storage.shared_entry<LogRecord>(kWal, position));
  flushed_ = flushing_ = length();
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
  records_.resize(static_cast<std::size_t>(length));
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
