// Progress on standard error: one line that is overwritten, on a terminal; otherwise a line every half minute, for a
// log that someone waits for.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <string>

#include "base/core/sink.h"

namespace orrery::cli {

class ProgressLine {
 public:
  // `is_for_program`: whole lines, as often as on a terminal.
  explicit ProgressLine(bool is_for_program = false);
  ProgressLine(const ProgressLine&) = delete;
  ProgressLine& operator=(const ProgressLine&) = delete;
  ~ProgressLine();

  // Asks for the text only when a line is due, with the seconds since the beginning.
  void tell(const std::function<std::string(double seconds)>& text_of);
  // Makes the next line due at once.
  void skip_pause() { told_ = Clock::now() - pause_; }
  // Also clears a line that a forked child has told.
  void clear();

  // Whether one that still exists has told anything.
  static bool is_in_use();
  // From now on none tells anything, because standard error has another use.
  static void silence_all();

 private:
  using Clock = std::chrono::steady_clock;

  const bool overwrites_;
  const Clock::duration pause_;
  const Clock::time_point began_ = Clock::now();
  Clock::time_point told_ = began_;
  bool has_told_ = false;
};

// "40 s left", "3 min left". The rate is in runs per second, and must be positive.
std::string time_left_text(std::uint64_t runs_left, double rate);

// Lets the process that waits for a run show how far it has come (dispatch/run_progress.h).
class SimulatedShare final : public Sink {
 public:
  void on_start(const RunInfo& info) override { length_ = info.end.since_start(); }
  void on_batch(const RecordBatch& batch) override;

 private:
  Duration length_, counted_;
};

}  // namespace orrery::cli
