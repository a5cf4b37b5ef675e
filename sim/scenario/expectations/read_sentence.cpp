#include "scenario/expectations/read_sentence.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "base/text/quoted.h"
#include "parts/metrics/data_report.h"
#include "parts/metrics/fault_delays.h"
#include "parts/metrics/link_metrics.h"
#include "parts/metrics/load_metrics.h"
#include "parts/metrics/recovery_metric.h"
#include "patterns/registry.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/expectations/measure_words.h"

namespace orrery {
namespace {

std::string placeholder_note() { return "a placeholder is written as {success_rate of client during 2s..10s}"; }

// A sentence is told of each variant, or once of those that it names.
void check_sentence_variants(Reporter& reporter, Place place, const Sentence& sentence) {
  const auto count = std::ranges::count(sentence.figures, "", &Expectation::variant);
  if (count == 0 || count == std::ssize(sentence.figures)) return;
  reporter.error(place, "if one placeholder names a variant, all must: {VARIANT: METRIC of SELECTOR during WINDOW}");
}

class SentenceReader {
 public:
  SentenceReader(LoadContext& load, const YamlNode& node, const ExpectedOf& expected_of)
      : load_(load), node_(node), text_(node.text), expected_of_(expected_of) {
    text_ = text_.substr(0, text_.find_last_not_of(" \n") + 1);
  }

  Sentence read() {
    std::size_t at = 0;
    for (std::size_t open = find_brace(at); open != std::string_view::npos; open = find_brace(at)) {
      out_.texts.emplace_back(text_.substr(at, open - at));
      const std::size_t close = find_closing_brace(text_, open);
      if (text_[open] == '}') return refuse(open, "this brace has no matching opening brace");
      if (close == std::string_view::npos) return refuse(open, "this brace is never closed");
      read_between(open + 1, close);
      at = close + 1;
    }
    out_.texts.emplace_back(text_.substr(at));
    check_sentence_variants(load_.reporter, node_.place, out_);
    return std::move(out_);
  }

  std::optional<Expectation> read_bare_figure() {
    read_between(0, text_.size());
    return out_.figures.empty() ? std::nullopt : std::optional(out_.figures.front());
  }

 private:
  std::size_t find_brace(std::size_t from) const { return text_.find_first_of("{}", from); }
  Place place(std::size_t at) const { return load_.reporter.place_within(node_.place, text_, at); }
  Sentence refuse(std::size_t at, std::string_view text) {
    load_.reporter.error(place(at), std::string(text), placeholder_note());
    return {};
  }

  void read_between(std::size_t begin, std::size_t end) {
    const MeasureWords words = split_measure(text_.substr(begin, end - begin));
    const PlaceOfPart place_of = places_in(load_.reporter, node_);
    const bool has_braces = begin > 0;
    if (words.metric.empty()) {
      load_.reporter.error(place_of(words.metric),
                           has_braces ? "this placeholder names no metric" : "no metric is named",
                           has_braces ? placeholder_note() : "write a measure such as: p99 latency of client");
      return;
    }
    YamlNode figure = measure_map(words, place_of);
    figure.place = has_braces ? place(begin - 1) : node_.place;
    add_figure(figure, has_braces ? "this placeholder" : "this measure");
  }

  void add_figure(const YamlNode& figure, const char* what) {
    const YamlEntry* variant = figure.find("variant");
    if (variant != nullptr && !check_variant(load_, variant->value, expected_of_)) return;
    if (variant == nullptr || variant->value.text == expected_of_.variant) {
      if (auto read = read_figure(load_, figure, expected_of_, what)) out_.figures.push_back(*std::move(read));
      return;
    }
    Expectation& of_other = out_.figures.emplace_back();
    of_other.text = flow_text(figure);
    of_other.variant = variant->value.text;
  }

  LoadContext& load_;
  const YamlNode& node_;
  std::string_view text_;
  const ExpectedOf& expected_of_;
  Sentence out_;
};

// The list that ParsedScenario::ask_for() puts in place of the file's sentence.
Sentence read_asked_figures(LoadContext& load, const YamlNode& list, const ExpectedOf& expected_of) {
  const std::size_t errors_before = load.reporter.error_count();
  Sentence sentence{std::vector<std::string>(list.items.size() + 1), {}};
  for (const YamlNode& item : list.items)
    if (auto figure = SentenceReader(load, item, expected_of).read_bare_figure())
      sentence.figures.push_back(*std::move(figure));
  if (!list.items.empty()) check_sentence_variants(load.reporter, list.items.front().place, sentence);
  return load.reporter.error_count() == errors_before ? sentence : Sentence();
}

}  // namespace

Sentence read_result(LoadContext& load, const Fields& scenario, const ExpectedOf& expected_of) {
  const YamlNode* node = scenario.node("result");
  if (node != nullptr && node->is_list() && node->place.source != 0)
    return read_asked_figures(load, *node, expected_of);
  if (node == nullptr || !read_scalar(load, *node, "a sentence", "result")) return {};
  const Reporter before = load.reporter;
  Sentence sentence = SentenceReader(load, *node, expected_of).read();
  if (load.reporter.error_count() == before.error_count()) return sentence;
  // What --set took away only the file's own sentence may name.
  if (load.is_changed && node->place.source == 0) load.reporter = before;
  return {};
}

bool has_time_series(const Metric& metric) {
  const MetricFamily* family = &family_of(metric);
  return family != &data_metrics && family != &load_metrics && family != &recovery_metrics &&
         family != &event_delay_metrics && family != &link_metrics;
}

std::optional<Expectation> read_shown_claim(LoadContext& load, const Fields& scenario, const ExpectedOf& expected_of) {
  const YamlNode* show = scenario.node("show");
  const YamlEntry* entry = show != nullptr ? show->find("claim") : nullptr;
  if (entry == nullptr) return std::nullopt;
  const YamlNode& node = entry->value;
  if (!node.is_text() || node.text.empty() || node.text.find_first_of("{}:") < node.text.find(" of ") ||
      find_unquoted(node.text, " during ") != std::string::npos) {
    load.reporter.error(node.place, "show.claim: expected one figure, without braces, a variant or a window",
                        "write [STATISTIC] METRIC [of SELECTOR], such as: p99 latency of client");
    return std::nullopt;
  }
  const Reporter before = load.reporter;
  std::optional<Expectation> figure = SentenceReader(load, node, expected_of).read_bare_figure();
  if (!figure || load.reporter.error_count() > before.error_count()) {
    if (load.is_changed && node.place.source == 0) load.reporter = before;
    return std::nullopt;
  }
  if (!has_time_series(*find_metric(figure->subject)))
    load.reporter.error(node.place, fmt::format("show.claim: {} is only known at the end of a run", figure->subject),
                        "choose a metric that can be drawn over time, such as success_rate");
  return figure;
}

}  // namespace orrery
