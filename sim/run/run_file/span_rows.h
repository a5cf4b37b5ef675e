// The call log in a run file. The spans of each batch are one block, whose row in `span_blocks` gives their times and
// requests. So a reader loads only the blocks that it needs, and the writer maintains no index.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <vector>

#include "base/core/sink.h"
#include "base/core/span.h"
#include "run/run_file/bulk_insert.h"
#include "run/run_file/format.h"
#include "run/run_file/statements.h"

namespace orrery::run_file {

class SpanWriter {
 public:
  SpanWriter(Database& database, EventForm form);
  void write(std::span<const Span> block);

 private:
  Statement insert_block_;
  std::optional<BulkInsert> rows_;  // unless the file is packed
};

// Throws SqliteError if a span is damaged.
class SpanReader {
 public:
  // The arguments must outlive this.
  SpanReader(Statements& statements, const RunInfo& info) : statements_(statements), info_(info) {}

  // Finds the blocks that were written since the last call. Spans are cut off at `reached`.
  void refresh(Instant reached);
  // For a file without a call log, in place of refresh().
  void adopt(std::vector<Span> spans, Instant reached);

  void for_each(Instant from, Instant to, const std::function<void(const Span&)>& visit);
  std::vector<Span> of_request(std::int64_t request);

  // The bounds of a block's spans.
  struct Extent {
    std::int64_t count = 0;
    Instant began = Instant::max(), ended = {};
    std::int64_t first_request = 0, last_request = 0;  // of those that have one
  };

 private:
  struct Block {
    Extent extent;
    std::int64_t first_row = 0;    // in the table `spans`
    std::vector<Span> spans = {};  // empty until it is loaded
  };

  void visit_block(Block& block, const std::function<void(const Span&)>& visit);
  void load(Block& block);

  Statements& statements_;
  const RunInfo& info_;
  Instant reached_;
  std::vector<Block> blocks_;
  std::int64_t loaded_ = 0;  // spans
};

}  // namespace orrery::run_file
