#include "bridges/export/traces/run_spans.h"

#include <algorithm>

namespace orrery::traces {
namespace {

// A damaged file can hold two names with one id.
void add_span(RunSpans& spans, const Span& span, const NameTable& names) {
  spans.all.push_back(span);
  if (const Name name(names.text(span.name)); !spans.names.collides(name)) spans.names.intern_text(name.text());
}

class SpanCollector final : public Sink {
 public:
  explicit SpanCollector(RunSpans& spans) : spans_(spans) {}

  bool wants_spans() const override { return true; }
  bool reads_traffic() const override { return false; }
  void on_start(const RunInfo& info) override { names_ = info.names; }
  void on_batch(const RecordBatch& batch) override {
    for (const SpanNode* span : batch.spans) add_span(spans_, *span, *names_);
  }
  void on_finish(Instant) override { std::ranges::sort(spans_.all, {}, &Span::id); }

 private:
  RunSpans& spans_;
  const NameTable* names_ = nullptr;
};

}  // namespace

const Span* RunSpans::parent_of(const Span& span) const {
  const auto found = std::ranges::lower_bound(all, span.parent, {}, &Span::id);
  return found != all.end() && found->id == span.parent ? &*found : nullptr;
}

tl::expected<RunResult, std::string> run_with_spans(const Scenario& scenario, RunRequest request, RunSpans& spans) {
  SpanCollector collector(spans);
  request.sinks.push_back(&collector);
  return run_scenario(scenario, request);
}

void read_spans(const run_file::RunFile& file, RunSpans& spans) {
  file.for_each_span(Instant::start(), file.reached(),
                     [&](const Span& span) { add_span(spans, span, *file.info().names); });
  std::ranges::sort(spans.all, {}, &Span::id);
}

}  // namespace orrery::traces
