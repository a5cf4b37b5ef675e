// Requests that move a batch of the rows that a store held before the run. Such rows have a size but no content, so
// they cost bandwidth, disk space and replay time, but change no key and appear in no change feed.
#pragma once

#include "base/core/message.h"
#include "base/core/observed.h"
#include "parts/protocol/operation.h"
#include "parts/protocol/store_events.h"

namespace orrery {

// Inserts Operation::value bytes of rows. The key only selects a shard.
inline constexpr Name kBulkInsert{"bulk-insert"};
// 0 for any other operation.
inline Bytes inserted_bytes(const Operation& operation) { return operation.what == kBulkInsert ? operation.value : 0; }

inline constexpr EventOf<store::CopyProgress> kBatchBackfilled{"batch_backfilled", Tone::plain, Weight::detail,
                                                               "has backfilled {copied} of {total} bytes"};

// The body of a `get` whose response carries rows.
struct BulkRead {
  Bytes size = 0;
};
// The value for ServiceAnswer::size.
inline Bytes response_size(const Operation& operation, AnswerStatus status) {
  const bool has_rows = operation.body.holds<BulkRead>() && status == AnswerStatus::ok;
  return kDefaultWireSize + (has_rows ? operation.body.as<BulkRead>()->size : 0);
}

}  // namespace orrery
