// Metrics: each is declared once, in the pattern that it is about, with its exact definition and how it is computed.
// From that come validation, `describe`, the schema and the sink that computes them. All are computed from Records
// alone. Without a window they cover the run after its warm-up; with one, [begin, end). `of` narrows them to the
// nodes of a group or to one instance.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string_view>

#include "base/core/harm.h"
#include "base/core/observed.h"

namespace orrery {

class Measure;
class NodeSet;
class ParameterValues;
struct NodeKind;
struct Window;

// memory: bytes that are written in powers of 1024, as memory limits are.
enum class MetricUnit : std::uint8_t { count, duration, bytes, percent, rate, ratio, memory };

// What a figure without its unit counts, in results for programs.
constexpr std::string_view base_unit_text(MetricUnit unit) {
  switch (unit) {
    case MetricUnit::count: return "count";
    case MetricUnit::duration: return "ns";
    case MetricUnit::bytes: return "bytes";
    case MetricUnit::memory: return "memory bytes";
    case MetricUnit::percent: return "fraction";
    case MetricUnit::rate: return "per second";
    case MetricUnit::ratio: return "ratio";
  }
  return "?";
}

// figure: one number. histogram: many samples, of which a statistic (base/core/statistic.h) is asked for.
enum class MetricForm : std::uint8_t { figure, histogram };

// Up to eight events.
class CountedEvents {
 public:
  constexpr CountedEvents() = default;
  template <class... Events>
  constexpr CountedEvents(const DomainEvent& first, const Events&... more) : ids_{first.id(), more.id()...} {}
  constexpr bool is_empty() const { return ids_[0] == kNoName; }
  constexpr std::span<const NameId> ids() const {
    std::size_t count = 0;
    while (count < ids_.size() && ids_[count] != kNoName) ++count;
    return {ids_.data(), count};
  }
  constexpr bool contains(NameId event) const {
    for (const NameId id : ids_)
      if (id == event) return event != kNoName;
    return false;
  }

 private:
  std::array<NameId, 8> ids_ = {};
};

// A field of an event: sampled<&Forwarded::delay>(kForwarded).
struct SampledNumber {
  DomainEvent event = {};
  std::int64_t (*number)(const Record& event) = nullptr;
};
template <auto kField, class Fields>
constexpr SampledNumber sampled(const EventOf<Fields>& event) {
  return {event, [](const Record& record) { return field_words::word_of(record.as<Fields>().*kField); }};
}

enum class Aggregation : std::uint8_t {
  total,     // a sum since the start
  trailing,  // over a window that ends now
  so_far,    // a peak or a statistic of rare events, since the start
  level,     // the present state
  since,     // compares with the state before the figure's own window
};
enum class Better : std::uint8_t { neither, higher, lower, zero };

struct Caption {
  // Follows the value. ~ is a plural s. [ from ] places the measured nodes; the default is " at NODES" at the end.
  std::string_view text = {};
  Aggregation aggregation = Aggregation::total;
  Better better = Better::neither;
};

struct Metric {
  std::string_view name;  // "leaderless_time"
  MetricUnit unit;
  MetricForm form = MetricForm::figure;
  std::string_view help;  // the exact definition: what counts, from when, of which nodes
  // How it is computed: how many of these events there were, or the samples of such a number. Neither: by the measure
  // of its family.
  CountedEvents counts = {};
  SampledNumber samples = {};
  // Where it is told unasked, of the whole run and by phase: "figure", or statistics such as "p50 p99"; empty: nowhere.
  std::string_view summary = {}, by_phase = {};
  std::string_view policy = {};  // told unasked only of groups whose calls have this policy
  bool is_final = false;         // how things stand when the run ends, whatever the window
  Caption caption = {};
  // A group's figure, or the maximum of its samples, is a finding of this kind if it exceeds `harmless`.
  Harm harm = Harm::none;
  // That finding as a clause (parts/kit/phrase_text.h). It begins with {group}, {amount} or "the".
  std::string_view finding = {};
  double harmless = 0;
  bool is_safety = false;  // it counts incorrect behaviour, although its `harm` is not one of data
  bool omits_failures = false;  // it times only successes, so a bound adds the failed requests as too slow
};

// Metrics about one thing, computed together.
struct MetricFamily {
  std::string_view of;                     // what nodes must have for them: "operations of clients"
  bool (*concerns)(const NodeKind& kind);  // whether nodes of the kind can have that
  std::span<const Metric> metrics;
  // Computes those that are neither counts nor samples; nullptr: there are none.
  std::unique_ptr<Measure> (*make)(NodeSet nodes, Window window, std::span<const Metric> metrics) = nullptr;
  bool is_of_callers = false;  // told unasked only of groups that call somebody
};

// How many samples a histogram keeps as they are; the definition below names the number too.
inline constexpr std::size_t kExactSamples = 1000;
inline constexpr std::string_view kStatisticsHelp =
    "pN is the nearest-rank percentile: the smallest sample that at least N% of the samples do not exceed. "
    "N is any number from 0 to 100, as in p95 or p99.99. stddev is the sample standard deviation (divisor n - 1). "
    "Percentiles are exact up to 1000 samples and within 1% above that; the other statistics are always exact.";

}  // namespace orrery
