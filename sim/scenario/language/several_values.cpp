#include "scenario/language/several_values.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/text/ascii.h"

namespace orrery {

namespace {

// The first and the last part of a list or a range; none of any other value.
std::vector<std::string> outer_parts(std::string_view value) {
  if (value.starts_with('{') || value.starts_with('[')) return {};
  for (const std::string_view step : {" by ", " times "}) value = value.substr(0, value.find(step));
  std::size_t first_end = std::string_view::npos, last_begin = 0;
  for (const std::string_view separator : {",", "..", " to "}) {
    if (value.find(separator) == std::string_view::npos) continue;
    first_end = std::min(first_end, value.find(separator));
    last_begin = std::max(last_begin, value.rfind(separator) + separator.size());
  }
  if (last_begin == 0) return {};
  return {std::string(ascii::trimmed(value.substr(0, first_end))),
          std::string(ascii::trimmed(value.substr(last_begin)))};
}

}  // namespace

bool is_of_override(const Diagnostic& diagnostic, const std::string& path, const std::string& value) {
  return diagnostic.file == "--set" && diagnostic.source_line == fmt::format("{}={}", path, value);
}

bool has_several_values(const ErrorsOfLoad& errors_of, const LoadOptions& options, std::size_t position) {
  const auto count_errors = [&](const std::string& value) {
    LoadOptions changed = options;
    changed.tells_warnings = false;
    changed.overrides[position].second = value;
    const Diagnostics errors = errors_of(changed);
    return std::count_if(errors.begin(), errors.end(), [&](const Diagnostic& error) {
      return is_of_override(error, options.overrides[position].first, value);
    });
  };
  const std::vector<std::string> parts = outer_parts(options.overrides[position].second);
  const auto errors = parts.empty() ? 0 : count_errors(options.overrides[position].second);
  return errors > 0 && std::ranges::any_of(parts, [&](const std::string& part) { return count_errors(part) < errors; });
}

Diagnostics with_vary_notes(const Diagnostics& errors, const ErrorsOfLoad& errors_of, const LoadOptions& options) {
  std::vector<Diagnostic> noted(errors.begin(), errors.end());
  for (std::size_t position = 0; position < options.overrides.size(); ++position) {
    const auto& change = options.overrides[position];
    const auto error = std::ranges::find_if(noted, [&](const Diagnostic& one) {
      return one.severity == Diagnostic::Severity::error && is_of_override(one, change.first, change.second);
    });
    if (error == noted.end()) continue;
    const bool has_suggestion = !error->note.empty() || error->text.find("did you mean") != std::string::npos;
    if (has_suggestion || !has_several_values(errors_of, options, position)) continue;
    error->note = fmt::format("to compare several values, use `orrery batch` with --vary '{}'", error->source_line);
  }
  return Diagnostics(std::move(noted));
}

}  // namespace orrery
