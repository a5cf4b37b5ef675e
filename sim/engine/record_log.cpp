#include "engine/record_log.h"

namespace orrery {

void RecordLog::add_sink(Sink& sink) {
  sinks_.push_back(&sink);
  describing_ = describing_ || sink.wants_descriptions();
  following_timers_ = following_timers_ || sink.wants_timers();
  following_loads_ = following_loads_ || sink.wants_loads() || sink.wants_links();
  following_links_ = following_links_ || sink.wants_links();
}

void RecordLog::start(const RunInfo& info) {
  for (Sink* sink : sinks_) sink->on_start(info);
}

void RecordLog::flush() {
  const auto spans = calls_ != nullptr ? calls_->ended() : std::span<const SpanNode* const>();
  if (flushed_ == count_ && timers_.empty() && prints_.empty() && loads_.empty() && spans.empty()) return;
  const RecordBatch all{
      recent_.from(RecordId{flushed_ + 1}, count_ - flushed_), descriptions_, timers_, prints_, loads_, spans};
  for (const RecordId id : apart_ids_) apart_from_traffic_.push_back(*recent_.find(id));
  const RecordBatch apart{apart_from_traffic_, descriptions_, timers_, prints_, loads_, spans};
  for (Sink* sink : sinks_) {
    if (sink->reads_traffic())
      sink->on_batch(all);
    else if (!apart.records.empty() || !prints_.empty() || !loads_.empty() || (!spans.empty() && sink->wants_spans()))
      sink->on_batch(apart);
  }
  if (calls_ != nullptr) calls_->release(spans.size());
  flushed_ = count_;
  apart_ids_.clear();
  apart_from_traffic_.clear();
  descriptions_.clear();
  timers_.clear();
  prints_.clear();
  loads_.clear();
}

void RecordLog::finish(Instant end) {
  if (calls_ != nullptr) calls_->finish(RecordId{count_});
  flush();
  for (Sink* sink : sinks_) sink->on_finish(end);
  sinks_.clear();
  tap_ = nullptr;
  witness_ = nullptr;
  calls_ = nullptr;
}

}  // namespace orrery
