// Numbers the Records of a run and hands them to the sinks in batches.
#pragma once

#include <cstdint>
#include <functional>
#include <utility>
#include <vector>

#include "base/core/call_log.h"
#include "base/core/recent_records.h"
#include "base/core/sink.h"
#include "base/core/witness.h"

namespace orrery {

class RecordLog {
 public:
  static constexpr std::size_t kBatch = 1024;  // 64 KiB of Records: what XXH3 hashes at full speed, and fits L2
  static_assert(RecentRecords::kKept % kBatch == 0, "a batch lies in one piece");

  void add_sink(Sink& sink);
  void set_tap(std::function<void(const Record&)> tap) { tap_ = std::move(tap); }
  void set_witness(Witness& witness) { witness_ = &witness; }
  void set_call_log(CallLog& calls) { calls_ = &calls; }
  void start(const RunInfo& info);
  // Numbers the Record and writes it where it stays: the path of every event leads through here.
  [[gnu::always_inline]] RecordId add(Instant time, RecordId cause, RecordKind kind, NodeId node, NameId name,
                                      NodeId peer, std::int64_t a, std::int64_t b, std::int64_t c) {
    const RecordId id{++count_};
    Record& record = recent_.place(id);
    record = {time, id, cause, kind, node, name, peer, a, b, c};
    if (!is_traffic(kind)) {
      apart_ids_.push_back(id);
      if (witness_ != nullptr && kind != RecordKind::state) witness_->on_record(record);
    }
    if (tap_) [[unlikely]]
      tap_(record);
    if (count_ % kBatch == 0) flush();
    return id;
  }
  const RecentRecords& recent() const { return recent_; }
  // nullptr before the first.
  const Record* latest() const { return recent_.find(RecordId{count_}); }
  // True where a sink asks what messages hold: then describe() is to be called for the Record that comes next.
  bool is_describing() const { return describing_; }
  void describe_next(Description description) {
    descriptions_.push_back({RecordId{count_ + 1}, std::move(description)});
  }
  // True where a sink asks what becomes of timers: then change_timer() is to be called for whatever handlers do to them.
  bool is_following_timers() const { return following_timers_; }
  void change_timer(const TimerChange& change) { timers_.push_back(change); }
  void print(Print line) { prints_.push_back(std::move(line)); }
  bool is_following_loads() const { return following_loads_; }
  bool is_following_links() const { return following_links_; }
  void add_load(const LoadSample& sample, NodeId node, Instant time) {
    if (!following_loads_) return;
    loads_.emplace_back() = {sample.kind, sample.a, sample.b, sample.c, node, time};
  }
  void flush();
  // Later Records reach nobody.
  void finish(Instant end);

 private:
  std::vector<Sink*> sinks_;
  std::function<void(const Record&)> tap_;
  Witness* witness_ = nullptr;
  CallLog* calls_ = nullptr;
  RecentRecords recent_;
  // Of the batch at hand, for sinks that read no traffic: which those are, and at its end the Records.
  std::vector<RecordId> apart_ids_;
  std::vector<Record> apart_from_traffic_;
  std::vector<RecordBatch::Described> descriptions_;
  std::vector<TimerChange> timers_;
  std::vector<Print> prints_;
  std::vector<LoadSample> loads_;
  std::uint64_t count_ = 0;
  std::uint64_t flushed_ = 0;
  bool describing_ = false;
  bool following_timers_ = false;
  bool following_loads_ = false;
  bool following_links_ = false;
};

}  // namespace orrery
