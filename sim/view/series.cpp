#include "view/series.h"

#include <algorithm>
#include <cmath>
#include <deque>

#include "patterns/registry.h"
#include "run/expectation_text.h"
#include "run/fault_names.h"
#include "run/goals.h"
#include "run/metrics.h"
#include "run/run_file/replay.h"
#include "run/run_file/sqlite.h"
#include "run/summary_queries.h"
#include "scenario/expectations/warm_up.h"
#include "view/run_scenario.h"

namespace orrery::view {

namespace {

enum class Against { bucket, runningTotal, nothing };

// What a bucket measures can be held against a bound over a longer window where it is a share, a rate or a quantile; of
// a sum, what has come together since the window began.
Against measuredAgainst(const Metric& metric) {
  if (metric.form == MetricForm::histogram || metric.unit == MetricUnit::percent || metric.unit == MetricUnit::rate ||
      metric.unit == MetricUnit::ratio)
    return Against::bucket;
  if (metric.caption.aggregation == Aggregation::level && !metric.is_final) return Against::bucket;
  return metric.name == "time_to_recover" ? Against::nothing : Against::runningTotal;
}

}  // namespace

std::optional<Instant> instantOf(const run_file::RunFile& file, const InstantExpression& expression) {
  if (expression.fault.empty()) return Instant::start() + expression.offset;
  const RecordKind kind = expression.fault_end ? RecordKind::fault_ended : RecordKind::fault_began;
  const auto found = file.events_of(kind, name_id(expression.fault), RecordId{1}, 1);
  if (found.empty()) return std::nullopt;
  return found.front().record.time + expression.offset;
}

std::optional<ExpectedBound> boundOf(const run_file::RunFile& file, const Scenario& scenario,
                                     const Expectation& expectation) {
  const bool counts = expectation.variant.empty() || expectation.variant == scenario.variant;
  // What is held against another variant's figure has no bound in this run.
  if (!counts || expectation.kind != ExpectationKind::metric || !expectation.than.empty()) return std::nullopt;
  ExpectedBound bound{.claim = FaultNames({&scenario, 1}).claim(claim_text(expectation)),
                      .figure = bounds_text(expectation),
                      .from = Instant::at(expectation.warm_up),
                      .to = file.info().end,
                      .isGoal = is_goal(expectation)};
  if (expectation.during) {
    const auto from = instantOf(file, expectation.during->begin);
    const auto to = instantOf(file, expectation.during->end);
    if (!from || !to) return std::nullopt;
    bound.from = *from;
    bound.to = *to;
  } else if (expectation.after) {
    const auto from = instantOf(file, *expectation.after);
    if (!from) return std::nullopt;
    bound.from = *from;
    bound.to = *from + *expectation.within;
  }
  const Metric* metric = find_metric(expectation.subject);
  if (metric == nullptr) return std::nullopt;
  bound.isLeast = expectation.at_least.has_value();
  bound.isExact = !expectation.at_least && !expectation.at_most;
  const auto& text = bound.isLeast ? expectation.at_least : expectation.at_most ? expectation.at_most : expectation.is;
  if (text && measuredAgainst(*metric) != Against::nothing) bound.bound = read_bound(metric->unit, *text);
  return bound;
}

MetricQuery queryOf(const Scenario& scenario, const Expectation& figure) { return query_of(scenario, figure, {}); }

namespace {

// The series that an expectation is about; one of its own where the summary has none.
std::size_t seriesFor(std::vector<SummaryQuery>& asked, const Scenario& scenario, const Expectation& expectation) {
  const std::string of = expectation.of ? expectation.of->text() : std::string();
  for (std::size_t i = 0; i < asked.size(); ++i)
    if (asked[i].query.metric->name == expectation.subject && asked[i].query.statistic == expectation.statistic &&
        asked[i].of == of)
      return i;
  asked.push_back({of, queryOf(scenario, expectation)});
  return asked.size() - 1;
}

// A row of the table: a metric by buckets, or what a sum comes to from the beginning of a window on.
struct Row {
  SummaryQuery asked;
  std::optional<Window> totalOf = {};

  bool isFinal() const { return asked.query.metric->is_final; }
};

// A final metric ignores its window, so its figure is read at the end of each bucket while the run is replayed.
class FinalSampler final : public Sink {
 public:
  FinalSampler(const SeriesTable& table, std::size_t nodes, const MetricQuery& query)
      : table_(table), metrics_(nodes, {query}) {}

  void on_start(const RunInfo& info) override { metrics_.on_start(info); }
  void on_batch(const RecordBatch& batch) override {
    for (std::span<const Record> rest = batch.records; !rest.empty() && !isComplete();) {
      const auto count =
          static_cast<std::size_t>(std::ranges::lower_bound(rest, next(), {}, &Record::time) - rest.begin());
      metrics_.on_batch({rest.first(count), batch.descriptions});
      rest = rest.subspan(count);
      if (rest.empty()) return;
      metrics_.on_finish(next());
      values_.push_back(metrics_.figure(0));
    }
  }
  void on_finish(Instant /*end*/) override {}
  // The buckets from the last event on have the figure of the whole run.
  std::vector<std::optional<double>> valuesUpTo(std::optional<double> whole) {
    values_.resize(table_.buckets, whole);
    return values_;
  }

 private:
  Instant next() const { return table_.startOf(values_.size() + 1); }
  bool isComplete() const { return values_.size() + 1 >= table_.buckets; }

  const SeriesTable& table_;
  Metrics metrics_;
  std::vector<std::optional<double>> values_;
};

// What is asked for, in order; each running total below the buckets that it adds up. Moves the bounds to their rows.
std::vector<Row> rowsOf(std::vector<SummaryQuery> asked, std::vector<ExpectedBound>& bounds) {
  std::vector<Row> rows;
  std::vector<std::size_t> row(bounds.size());
  for (std::size_t i = 0; i < asked.size(); ++i) {
    const std::size_t buckets = rows.size();
    const bool isSummed = measuredAgainst(*asked[i].query.metric) == Against::runningTotal;
    rows.push_back({asked[i]});
    for (std::size_t b = 0; b < bounds.size(); ++b) {
      if (bounds[b].series != i) continue;
      row[b] = buckets;
      if (!isSummed || !bounds[b].bound || rows[buckets].isFinal()) continue;
      const Window window{bounds[b].from, bounds[b].to};
      const auto known =
          std::find_if(rows.begin() + static_cast<std::ptrdiff_t>(buckets), rows.end(), [&](const Row& one) {
            return one.totalOf && one.totalOf->begin == window.begin && one.totalOf->end == window.end;
          });
      row[b] = static_cast<std::size_t>(known - rows.begin());
      if (known == rows.end()) rows.push_back({asked[i], window});
    }
  }
  for (std::size_t b = 0; b < bounds.size(); ++b) bounds[b].series = row[b];
  return rows;
}

// What a row measures by the bucket; nothing of one that lies outside of its window.
std::optional<Window> windowOf(const Row& row, const SeriesTable& table, std::size_t bucket) {
  if (row.isFinal()) return std::nullopt;
  const bool isLast = bucket + 1 == table.buckets;
  const Window whole{table.startOf(bucket), isLast ? Instant::max() : table.startOf(bucket + 1)};
  if (!row.totalOf) return whole;
  if (whole.end <= row.totalOf->begin || whole.begin >= row.totalOf->end) return std::nullopt;
  return Window{row.totalOf->begin, std::min(whole.end, row.totalOf->end)};
}

SeriesTable read(const run_file::RunFile& file, const Scenario& scenario, std::size_t buckets,
                 const std::function<bool(RecordId)>& progress) {
  SeriesTable table{.end = std::max(file.reached(), Instant::nanoseconds(static_cast<std::int64_t>(buckets))),
                    .buckets = buckets,
                    .series = {},
                    .bounds = {}};
  std::vector<SummaryQuery> asked = summary_queries(scenario);
  const auto result = file.result();
  for (const Expectation& expectation : scenario.expectations) {
    auto bound = boundOf(file, scenario, expectation);
    if (!bound) continue;
    if (result)
      for (const ExpectationFinding& finding : result->expectations)
        if (finding.line == expectation.line) {
          bound->verdict = finding.finding.verdict;
          bound->figure = finding.finding.figure;
        }
    bound->series = seriesFor(asked, scenario, expectation);
    table.bounds.push_back(*std::move(bound));
  }
  const std::vector<Row> rows = rowsOf(std::move(asked), table.bounds);

  std::vector<MetricQuery> queries;
  std::deque<FinalSampler> samplers;
  std::vector<Sink*> sinks;
  const auto ask = [&](const Row& row, const std::optional<Window>& window) {
    MetricQuery& query = queries.emplace_back(row.asked.query);
    query.window = window.value_or(Window{Instant::at(warm_up_of(*query.metric, scenario.warm_up))});
  };
  for (const Row& row : rows) {
    ask(row, row.totalOf);
    if (row.isFinal()) sinks.push_back(&samplers.emplace_back(table, file.info().nodes.size(), queries.back()));
    for (std::size_t i = 0; i < buckets; ++i)
      if (const auto window = windowOf(row, table, i)) ask(row, window);
  }
  Metrics metrics(file.info().nodes.size(), queries);
  sinks.push_back(&metrics);
  run_file::replay(file, sinks, progress);
  if (result) metrics.read(result->data);

  std::size_t next = 0;
  auto sampler = samplers.begin();
  for (const Row& row : rows) {
    const MetricQuery& query = row.asked.query;
    Series& series = table.series.emplace_back(Series{std::string(query.metric->name),
                                                      query.statistic,
                                                      row.asked.of,
                                                      query.metric->unit,
                                                      {},
                                                      metrics.figure(next++),
                                                      row.totalOf || row.isFinal()});
    for (std::size_t i = 0; i < buckets; ++i)
      series.values.push_back(windowOf(row, table, i) ? metrics.figure(next++) : std::nullopt);
    if (row.isFinal()) series.values = (sampler++)->valuesUpTo(series.whole);
  }
  return table;
}

// Neither a figure that is nothing throughout, nor one that no node could have.
bool saysNothing(const Series& series) {
  return std::all_of(series.values.begin(), series.values.end(),
                     [](const auto& value) { return !value || *value == 0; });
}

void leaveOutEmpty(SeriesTable& table) {
  std::vector<std::size_t> place(table.series.size());
  std::vector<Series> kept;
  for (std::size_t i = 0; i < table.series.size(); ++i) {
    const bool isExpected = std::any_of(table.bounds.begin(), table.bounds.end(),
                                        [&](const ExpectedBound& bound) { return bound.series == i; });
    place[i] = kept.size();
    if (isExpected || !saysNothing(table.series[i])) kept.push_back(std::move(table.series[i]));
  }
  for (ExpectedBound& bound : table.bounds) bound.series = place[bound.series];
  table.series = std::move(kept);
}

}  // namespace

std::size_t SeriesTable::bucketAt(Instant time) const {
  const std::int64_t index = bucket() > Duration() ? time.since_start() / bucket() : 0;
  return static_cast<std::size_t>(std::clamp<std::int64_t>(index, 0, static_cast<std::int64_t>(buckets) - 1));
}

tl::expected<SeriesTable, std::string> readSeries(const std::string& runFile, std::size_t buckets,
                                                  const SeriesProgress& progress) {
  const auto file = run_file::RunFile::open(runFile);
  if (!file) return tl::unexpected(file.error());
  const auto scenario = run_file::scenario_of(*file);
  if (!scenario) return tl::unexpected(std::string("this version of Orrery cannot read the run's scenario"));
  bool goesOn = true;
  const auto last = static_cast<double>(std::max<std::uint64_t>(static_cast<std::uint64_t>(file->last()), 1));
  try {
    SeriesTable table = read(*file, *scenario, buckets, [&](RecordId reached) {
      goesOn = progress(static_cast<double>(reached) / last);
      return goesOn;
    });
    if (!goesOn) return tl::unexpected(std::string());
    leaveOutEmpty(table);
    return table;
  } catch (const SqliteError& error) {
    return tl::unexpected(runFile + ": " + error.what());
  }
}

}  // namespace orrery::view
