#include "commands/common/progress_line.h"

#include <unistd.h>

#include "commands/common/console.h"

namespace orrery::cli {

ProgressLine::ProgressLine(bool is_for_program)
    : overwrites_(!is_for_program && ::isatty(STDERR_FILENO) == 1),
      pause_(std::chrono::milliseconds(overwrites_ || is_for_program ? 100 : 30'000)) {}

void ProgressLine::tell(const std::function<std::string(double seconds)>& text_of) {
  const auto now = Clock::now();
  if (now - told_ < pause_) return;
  told_ = now;
  const std::string text = text_of(std::chrono::duration<double>(now - began_).count());
  clear();
  complain_text(overwrites_ ? text : text + "\n");
  is_shown_ = overwrites_;
}

void ProgressLine::clear() {
  if (is_shown_) erase_progress_line();
  is_shown_ = false;
}

void ProgressLine::clear_after_child() {
  is_shown_ = overwrites_;
  clear();
}

}  // namespace orrery::cli
