// Progress on standard error: one line that is overwritten, on a terminal; otherwise a line every half minute, for a
// log that someone waits for.
#pragma once

#include <chrono>
#include <functional>
#include <string>

namespace orrery::cli {

class ProgressLine {
 public:
  // `is_for_program`: whole lines, as often as on a terminal.
  explicit ProgressLine(bool is_for_program = false);
  ProgressLine(const ProgressLine&) = delete;
  ProgressLine& operator=(const ProgressLine&) = delete;
  ~ProgressLine() { clear(); }

  // Asks for the text only when a line is due, with the seconds since the beginning.
  void tell(const std::function<std::string(double seconds)>& text_of);
  // Makes the next line due at once.
  void skip_pause() { told_ = Clock::now() - pause_; }
  void clear();
  // Also clears a line that a forked child has told.
  void clear_after_child();

 private:
  using Clock = std::chrono::steady_clock;

  const bool overwrites_;
  const Clock::duration pause_;
  const Clock::time_point began_ = Clock::now();
  Clock::time_point told_ = began_;
  bool is_shown_ = false;
};

}  // namespace orrery::cli
