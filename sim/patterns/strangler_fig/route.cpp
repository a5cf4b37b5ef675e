#include "patterns/strangler_fig/route.h"

#include <cmath>

#include <fmt/format.h>

#include "base/core/value_text.h"

namespace orrery::strangler {

namespace {

std::string_view trimmed(std::string_view text) {
  while (text.starts_with(' ')) text.remove_prefix(1);
  while (text.ends_with(' ')) text.remove_suffix(1);
  return text;
}

tl::expected<Step, std::string> read_step(std::string_view text) {
  for (const Stage stage : {Stage::legacy, Stage::shadow, Stage::primary, Stage::retired})
    if (text == text_of(stage)) return Step::at(stage);
  if (const auto percentage = read_percent(text)) {
    const auto share = static_cast<Share>(std::llround(*percentage * static_cast<double>(kAll)));
    if (share > 0 && share < kAll) return Step::at(Stage::canary, share);
  }
  return tl::unexpected(fmt::format(
      "expected legacy, shadow, a percentage of users from 0.01% to 99.99%, primary or retired, found '{}'", text));
}

}  // namespace

std::string to_text(const Step& step) {
  if (step.stage != Stage::canary) return std::string(text_of(step.stage));
  if (step.share % 100 == 0) return fmt::format("{}%", step.share / 100);
  return fmt::format("{}.{:02}%", step.share / 100, step.share % 100);
}

tl::expected<std::vector<Step>, std::string> read_plan(std::string_view text) {
  std::vector<Step> steps;
  while (true) {
    const std::size_t comma = text.find(',');
    const auto step = read_step(trimmed(text.substr(0, comma)));
    if (!step) return tl::unexpected(step.error());
    if (!steps.empty() && *step <= steps.back())
      return tl::unexpected(fmt::format("'{}' cannot follow '{}': each step must advance the rollout", to_text(*step),
                                        to_text(steps.back())));
    steps.push_back(*step);
    if (comma == std::string_view::npos) return steps;
    text.remove_prefix(comma + 1);
  }
}

}  // namespace orrery::strangler
