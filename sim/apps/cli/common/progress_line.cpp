#include "apps/cli/common/progress_line.h"

#include <unistd.h>

#include <utility>

#include <fmt/format.h>

#include "apps/cli/common/console.h"
#include "base/core/check.h"

namespace orrery::cli {

namespace {

int progress_lines_in_use = 0;
bool are_progress_lines_silenced = false;

}  // namespace

ProgressLine::ProgressLine(bool is_for_program)
    : overwrites_(!is_for_program && ::isatty(STDERR_FILENO) == 1),
      pause_(std::chrono::milliseconds(overwrites_ || is_for_program ? 100 : 30'000)) {}

void ProgressLine::tell(const std::function<std::string(double seconds)>& text_of) {
  const auto now = Clock::now();
  if (now - told_ < pause_ || are_progress_lines_silenced) return;
  if (!std::exchange(has_told_, true)) ++progress_lines_in_use;
  told_ = now;
  const std::string text = text_of(std::chrono::duration<double>(now - began_).count());
  overwrites_ ? show_progress_line(text) : complain_text(text + "\n");
}

ProgressLine::~ProgressLine() {
  clear();
  if (has_told_) --progress_lines_in_use;
}

void ProgressLine::clear() { erase_progress_line(); }

bool ProgressLine::is_in_use() { return progress_lines_in_use > 0; }

void ProgressLine::silence_all() { are_progress_lines_silenced = true; }

std::string time_left_text(std::uint64_t runs_left, double rate) {
  ORRERY_CHECK(rate > 0, "a search that makes progress");
  const auto left = static_cast<std::int64_t>(static_cast<double>(runs_left) / rate) + 1;
  return left < 120 ? fmt::format("{} s left", left) : fmt::format("{} min left", (left + 59) / 60);
}

void SimulatedShare::on_batch(const RecordBatch& batch) {
  if (batch.records.empty() || length_ <= Duration()) return;
  const Duration now = batch.records.back().time.since_start();
  const double share = (now - std::exchange(counted_, now)).seconds() / length_.seconds();
  std::atomic<double>& sum = console_state->runs_simulated;
  for (double before = sum; !sum.compare_exchange_weak(before, before + share);) {
  }
}

}  // namespace orrery::cli
