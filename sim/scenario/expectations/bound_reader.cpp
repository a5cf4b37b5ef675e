#include "scenario/expectations/bound_reader.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "base/text/quoted.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/expectations/multiple.h"

namespace orrery {

namespace {

constexpr std::string_view kBounds[] = {"at_least", "at_most", "is"};

double as_figure(Duration duration) { return static_cast<double>(duration.nanoseconds()); }

tl::expected<double, ValueError> read_amount(std::string_view text) {
  return read_number(text).and_then([&](double amount) -> tl::expected<double, ValueError> {
    if (amount < 0) return tl::unexpected(unexpected("a non-negative number", text));
    return amount;
  });
}

}  // namespace

ReadBound bound_of(MetricUnit unit) {
  switch (unit) {
    case MetricUnit::count:
    case MetricUnit::ratio: return read_amount;
    case MetricUnit::duration: return [](std::string_view text) { return read_duration(text).map(as_figure); };
    case MetricUnit::memory:
      return [](std::string_view text) { return read_memory(text).map([](Bytes size) { return double(size); }); };
    case MetricUnit::bytes:
      return [](std::string_view text) { return read_size(text).map([](Bytes size) { return double(size); }); };
    case MetricUnit::percent: return read_percent;
    case MetricUnit::rate: return read_rate;
  }
  return read_number;
}

tl::expected<double, ValueError> read_count(std::string_view text) {
  return read_integer(text).map([](std::int64_t count) { return double(count); });
}

void BoundReader::read_metric_bounds(MetricUnit unit) {
  draft_.out.than = read_than();
  read_bounds(draft_.out.than.empty() ? bound_of(unit) : ReadBound(read_factor));
}

// The other variant, where the bounds are multiples of its figure. Both variants read such an expectation; what is
// wrong with its bounds is said in its own.
std::string BoundReader::read_than() {
  std::string than;
  const YamlNode* no_multiple = nullptr;
  for (const std::string_view key : {"at_least", "at_most"}) {
    const YamlNode* node = draft_.fields.node(key);
    if (node == nullptr) continue;
    const auto multiple = node->is_text() ? read_multiple(node->text) : std::nullopt;
    if (!multiple) {
      no_multiple = node;
      continue;
    }
    const auto& known = draft_.expected_of.variants;
    const bool is_known = std::find(known.begin(), known.end(), multiple->variant) != known.end();
    std::string objection = objection_to_multiple(multiple->variant, draft_.out.variant, known);
    if (objection.empty() && !than.empty() && than != multiple->variant)
      objection = "both bounds must refer to the same variant";
    if (!objection.empty() && !is_other_side())
      draft_.load.reporter.error(
          node->place, fmt::format("{}: {}", key, objection),
          is_known ? std::string() : did_you_mean(multiple->variant, {known.begin(), known.end()}));
    than = multiple->variant;
  }
  if (!than.empty() && no_multiple != nullptr && !is_other_side())
    draft_.load.reporter.error(
        no_multiple->place,
        fmt::format("the other bound is a multiple of variant {}, so this bound must be one too", in_quotes(than)));
  if (!than.empty()) draft_.refuse("a multiple of another variant's value", {"is"});
  return than;
}

bool BoundReader::is_other_side() const {
  return !draft_.out.variant.empty() && draft_.out.variant != draft_.expected_of.variant;
}

tl::expected<double, ValueError> BoundReader::read_factor(std::string_view text) {
  const auto multiple = read_multiple(text);
  return read_number(multiple ? multiple->factor : text);
}

void BoundReader::read_bounds(const ReadBound& read) {
  std::optional<double> least, most;
  for (const std::string_view key : kBounds) {
    const YamlNode* node = draft_.fields.node(key);
    if (node == nullptr && key == "is" && draft_.fields.place_of("is") != draft_.fields.place()) read_none(read);
    if (node == nullptr) continue;
    const auto text = read_scalar(draft_.load, *node, "a value");
    if (!text) continue;
    const auto multiple = draft_.out.than.empty() ? std::nullopt : read_multiple(*text);
    (key == "at_least"  ? draft_.out.at_least
     : key == "at_most" ? draft_.out.at_most
                        : draft_.out.is) = multiple ? std::string(multiple->factor) : *text;
    // A figure beside a multiple has its error already.
    if (!read || (!draft_.out.than.empty() && !multiple)) continue;
    const auto figure = read(*text);
    if (!figure && !is_other_side())
      draft_.load.reporter.error(
          node->place,
          fmt::format(
              "{}{}", draft_.is_in_words ? "" : fmt::format("{}: ", key),
              draft_.out.than.empty() && read_multiple(*text)
                  ? "a multiple of another variant's value is allowed only in 'at_least' and 'at_most' of a metric"
                  : figure.error().text));
    if (figure && key == "at_least") least = *figure;
    if (figure && key == "at_most") most = *figure;
  }
  if (least && most && *least > *most)
    draft_.load.reporter.error(
        draft_.fields.place_of("at_most"),
        fmt::format("{} ({}) is greater than {} ({})", draft_.is_in_words ? "the lower bound" : "at_least",
                    *draft_.out.at_least, draft_.is_in_words ? "the upper bound" : "at_most", *draft_.out.at_most));
  if (draft_.out.is && (draft_.out.at_least || draft_.out.at_most))
    draft_.load.reporter.error(draft_.fields.place_of("is"), "'is' cannot be combined with at_least or at_most");
}

// `is: none`: of a field that names a node, or has that word, a value; of what is counted or measured 0.
void BoundReader::read_none(const ReadBound& read) {
  for (const char* text : {"none", "0", "0s", "0B", "0%", "0/s"}) {
    if (read && !read(text)) continue;
    draft_.out.is = text;
    return;
  }
  draft_.load.reporter.error(draft_.fields.place_of("is"), "is: " + read("none").error().text);
}

void BoundReader::require_bound(const std::string& what) {
  if (draft_.fields.has_unknown_keys()) return;
  if (!draft_.out.at_least && !draft_.out.at_most && !draft_.out.is)
    draft_.load.reporter.error(draft_.fields.place(),
                               fmt::format("this expectation of {} lacks a bound: at_least, at_most or is", what));
}

}  // namespace orrery
