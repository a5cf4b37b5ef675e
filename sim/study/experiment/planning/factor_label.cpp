#include "study/experiment/planning/factor_label.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "base/text/ascii.h"
#include "base/text/quoted.h"
#include "scenario/diagnostics.h"

namespace orrery::experiment {

namespace {

// How many of the unit `to` make one of the unit `from`.
std::optional<double> conversion_factor(const std::string& from, const std::string& to, const std::string& path) {
  if (from.empty()) return 1;
  const auto convert = [&](const std::string& symbol) { return numeric_values({"1" + from, "1" + symbol}, path); };
  auto both = convert(to);
  if (const std::size_t per = to.find('/'); !both && per != std::string::npos) both = convert(to.substr(per));
  if (!both) return std::nullopt;
  return both->numbers[0] / both->numbers[1];
}

}  // namespace

tl::expected<LabelledPath, std::string> read_labelled_path(std::string_view text) {
  constexpr std::string_view kAs = " as ";
  const std::size_t as = find_unquoted(text, kAs);
  if (as == std::string_view::npos) return LabelledPath{std::string(text)};
  LabelledPath labelled{std::string(ascii::trimmed(text.substr(0, as)))};
  std::string_view name = ascii::trimmed(text.substr(as + kAs.size()));
  const std::size_t open = name.rfind('(');
  const bool has_unit = open != std::string_view::npos && name.ends_with(')');
  if (has_unit) {
    labelled.unit = ascii::trimmed(name.substr(open + 1, name.size() - open - 2));
    name = ascii::trimmed(name.substr(0, open));
  }
  labelled.name = name;
  const bool has_control = std::ranges::any_of(text, [](unsigned char letter) { return letter < ' '; });
  if (labelled.path.empty() || name.empty() || (has_unit && labelled.unit.empty()) || has_control)
    return tl::unexpected(
        fmt::format("expected PATH as NAME or PATH as NAME (UNIT), such as 'system.api.workers as "
                    "pool size (threads)', found {}",
                    in_quotes(text)));
  return labelled;
}

std::optional<NumericValues> axis_values(const Dimension& factor) {
  std::optional<NumericValues> numeric = numeric_values(factor.values, factor.path);
  if (!numeric || factor.unit.empty()) return numeric;
  const std::optional<double> scale = conversion_factor(numeric->unit, factor.unit, factor.path);
  if (!scale) return std::nullopt;
  for (double& number : numeric->numbers) number *= *scale;
  numeric->unit = factor.unit;
  return numeric;
}

std::string value_with_unit(const Dimension& factor, std::size_t value) {
  const std::string& text = factor.values.at(value);
  return factor.unit.empty() || !read_number(text) ? text : text + " " + factor.unit;
}

}  // namespace orrery::experiment
