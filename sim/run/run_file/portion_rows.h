// A part of a run as it is handed on to the thread that writes it, and the rows that it becomes.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/core/record.h"
#include "base/core/sink.h"
#include "run/run_file/blocks.h"
#include "run/run_file/bulk_insert.h"
#include "run/run_file/format.h"
#include "run/run_file/keyframe_rows.h"
#include "run/run_file/operation_rows.h"
#include "run/run_file/span_rows.h"
#include "run/run_file/system_state.h"
#include "run/story.h"

namespace orrery::run_file {

// Nothing in it refers to the run, which goes on meanwhile.
struct Portion {
  struct Details {
    RecordId record;
    std::size_t begin, size;  // in the text
  };
  std::vector<Record> records;
  std::string text;  // JSON objects, one behind the other
  std::vector<Details> details;
  std::vector<TimerChange> timers;
  std::vector<Span> spans;
  std::vector<std::pair<NameId, std::string>> names;  // used for the first time
  std::vector<StoryLine> notes;
};

// Tables that grow with the run. For one thread at a time.
class PortionRows {
 public:
  PortionRows(Database& database, std::size_t node_count, EventForm form);

  void write(const Portion& portion);
  // The run is over.
  void finish(Instant end);

  // The latest event that was written, and when that was.
  RecordId reached() const { return reached_; }
  Instant now() const { return now_; }

 private:
  void write_event(const Record& record, std::string_view details);
  void write_timer(const TimerChange& change);
  void flush();

  std::optional<BlockWriter> blocks_;          // in a packed file
  std::optional<BulkInsert> events_, timers_;  // in any other
  BulkInsert names_, fields_, notes_;
  KeyframeRows keyframes_;
  OperationRows operations_;
  SpanWriter spans_;
  SystemState state_;
  RecordId reached_{};
  Instant now_;
};

}  // namespace orrery::run_file
