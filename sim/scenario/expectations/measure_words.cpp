#include "scenario/expectations/measure_words.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/core/statistic.h"
#include "base/text/quoted.h"
#include "base/text/replace.h"
#include "base/text/words.h"
#include "patterns/registry.h"
#include "scenario/document/yaml_nodes.h"

namespace orrery {

namespace {

constexpr std::size_t kLongestMetricName = 64;

// Unlike ascii::trimmed(), this keeps the position of an empty result.
std::string_view without_padding(std::string_view text) {
  text.remove_prefix(std::min(text.find_first_not_of(' '), text.size()));
  return text.substr(0, text.find_last_not_of(' ') + 1);
}

// Removes the word and what follows it from the text, and returns the latter. The search begins at `from`.
std::optional<std::string_view> take_tail(std::string_view& text, std::string_view word, std::size_t from = 0) {
  const std::size_t at = find_unquoted(text, word, from);
  if (at == std::string_view::npos) return std::nullopt;
  const std::string_view tail = text.substr(at + word.size());
  text = text.substr(0, at);
  return without_padding(tail);
}

std::string with_underscores(std::string_view text) { return fmt::to_string(fmt::join(words(text), "_")); }

// Where the metric begins in "[STAT] METRIC". The longest name wins, because `max queue length` is one metric.
std::size_t metric_offset(std::string_view head) {
  const std::vector<std::string_view> parts = words(head);
  if (parts.size() < 2 || find_metric(with_underscores(head)) != nullptr) return 0;
  const auto offset = [&](std::string_view part) { return static_cast<std::size_t>(part.data() - head.data()); };
  if (read_statistic(parts[0])) return offset(parts[1]);
  // Whatever precedes a metric with many samples was meant as its statistic.
  for (std::size_t i = 1; i < parts.size(); ++i)
    if (const Metric* metric = find_metric(with_underscores(head.substr(offset(parts[i]))));
        metric != nullptr && metric->form == MetricForm::histogram)
      return offset(parts[i]);
  return 0;
}

// The end of the longest known metric that the first or second word begins, as in `events out of order`; otherwise 0.
std::size_t known_metric_end(std::string_view text) {
  const std::vector<std::string_view> parts = words(text);
  for (std::size_t first = 0; first < std::min<std::size_t>(parts.size(), 2); ++first) {
    std::size_t end = 0;
    std::string name;
    for (std::size_t last = first; last < parts.size() && name.size() < kLongestMetricName; ++last) {
      name += fmt::format("{}{}", last == first ? "" : "_", parts[last]);
      if (find_metric(name) != nullptr) end = static_cast<std::size_t>(parts[last].end() - text.begin());
    }
    if (end > 0 || !read_statistic(parts[first])) return end;
  }
  return 0;
}

std::string comparable_measure(std::string_view text) {
  const MeasureWords parts = split_measure(text);
  const auto statistic = read_statistic(parts.statistic.value_or(""));
  return fmt::format("{}\n{}\n{}\n{}\n{}", parts.variant.value_or(""),
                     statistic ? statistic->name() : std::string(parts.statistic.value_or("")), parts.metric_name(),
                     parts.of.value_or(""), parts.window());
}

}  // namespace

std::string MeasureWords::metric_name() const { return with_underscores(metric); }

std::string MeasureWords::window() const {
  if (!during) return {};
  const std::string text = replaced_all(*during, " to ", "..");
  // The id of a fault alone means as long as that fault lasts.
  return text.find("..") == std::string::npos ? fmt::format("{0}..{0}.end", text) : text;
}

MeasureWords split_measure(std::string_view text) {
  MeasureWords parts;
  if (const std::size_t colon = find_unquoted(text, ": "); colon < find_unquoted(text, " of ")) {
    parts.variant = without_padding(text.substr(0, colon));
    text.remove_prefix(colon + 2);
  }
  parts.during = take_tail(text, " during ");
  parts.of = take_tail(text, " of ", known_metric_end(text));
  text = without_padding(text);
  const std::size_t offset = metric_offset(text);
  if (offset > 0) parts.statistic = without_padding(text.substr(0, offset));
  parts.metric = text.substr(offset);
  return parts;
}

std::size_t find_quotient_word(std::string_view text) {
  return find_unquoted(text, kQuotientWord, known_metric_end(text));
}

bool is_same_measure(std::string_view a, std::string_view b) { return comparable_measure(a) == comparable_measure(b); }

PlaceOfPart places_in(const Reporter& reporter, const YamlNode& node) {
  return [&reporter, &node](std::string_view part) {
    // A node that a program has built stands nowhere.
    if (node.place.line == 0) return node.place;
    return reporter.place_within(node.place, node.text, static_cast<std::size_t>(part.data() - node.text.data()));
  };
}

YamlNode measure_map(const MeasureWords& words, const PlaceOfPart& place_of) {
  YamlNode map = empty_map();
  const auto add = [&](const char* key, std::string_view part, std::string value) {
    const Place place = place_of(part);
    map.entries.push_back({key, place, text_node(std::move(value), place)});
  };
  if (words.variant) add("variant", *words.variant, std::string(*words.variant));
  add("metric", words.metric, words.metric_name());
  if (words.statistic) add("stat", *words.statistic, std::string(*words.statistic));
  if (words.of) add("of", *words.of, std::string(*words.of));
  if (words.during) add("during", *words.during, words.window());
  return map;
}

}  // namespace orrery
