// A pattern that only this test program knows: a lantern that is lit and goes out again. All that the rest of Orrery
// knows of it stands here.
#include <algorithm>
#include <map>
#include <memory>

#include "patterns/registry.h"

namespace orrery {

namespace {

constexpr Word kLightWords[] = {{"dark", Standing::refusing}, {"burning", Standing::in_charge}};
constexpr Field kLight{"light", ValueType::name, kLightWords};
// a: how often it was lit before.
constexpr DomainEvent kLit{"lantern_lit", Tone::serving, Weight::story, "is lit for the time after {a}"};
// a: how long it burnt, in nanoseconds.
struct WentOut {
  Duration burnt = {};
  ORRERY_FIELDS(_, burnt, _, _);
};
constexpr EventOf<WentOut> kWentOut{"lantern_went_out", Tone::down, Weight::story, "goes out"};

class Lantern final : public Node {
 public:
  explicit Lantern(Duration burns) : burns_(burns) {}
  void on_start(Context& ctx) override { put_out(ctx); }
  void on_message(Context&, const Envelope&) override {}
  void on_timer(Context& ctx, TimerId) override {
    if (is_lit_) {
      ctx.record(kWentOut, {.burnt = burns_});
      return put_out(ctx);
    }
    is_lit_ = true;
    ctx.record(kLit, kNoNode, times_++);
    ctx.expose(kLight, kLightWords[1]);
    ctx.set_timer("burnt-down", burns_);
  }

 private:
  void put_out(Context& ctx) {
    is_lit_ = false;
    ctx.expose(kLight, kLightWords[0]);
    ctx.set_timer("match", Duration::seconds(1));
  }
  Duration burns_;
  bool is_lit_ = false;
  std::int64_t times_ = 0;
};

const Parameters& parameters() {
  static const Parameters rows{{"burns", ParameterType::duration, "2s", "1ms..1h", "how long it burns"}};
  return rows;
}

class LightsInTurn final : public Checker {
 public:
  std::string name() const override { return "lights-in-turn"; }
  std::string claim() const override { return "no lantern goes out that was not lit"; }
  void on_batch(const RecordBatch& batch) override {
    for (const Record& record : batch.records) {
      if (record.kind == RecordKind::event && record.name == kLit.id()) is_lit_[record.node] = true;
      if (record.kind != RecordKind::event || record.name != kWentOut.id()) continue;
      exercise();
      if (!is_lit_[record.node]) violate(record, "goes out, and was not lit");
      is_lit_[record.node] = false;
    }
  }

 private:
  std::map<NodeId, bool> is_lit_;
};

const std::vector<NodeKind>& kinds() {
  static const std::vector<NodeKind> kinds{
      {.name = "lantern",
       .pattern = "lantern",
       .help = "is lit a second after it went out",
       .parameters = &parameters(),
       .fields = {kLight},
       .events = {kLit, kWentOut},
       .make = [](const ParameterValues& values) { return std::make_unique<Lantern>(values.duration("burns")); },
       .make_checkers =
           [](const CheckedGroup&) {
             std::vector<std::unique_ptr<Checker>> checkers;
             checkers.push_back(std::make_unique<LightsInTurn>());
             return checkers;
           }}};
  return kinds;
}

constexpr Metric kMetrics[] = {{.name = "times_lit",
                                .unit = MetricUnit::count,
                                .help = "how often lanterns were lit",
                                .counts = {kLit},
                                .summary = "figure"},
                               {.name = "burning_time",
                                .unit = MetricUnit::duration,
                                .form = MetricForm::histogram,
                                .help = "how long lanterns burnt, each time that one went out",
                                .samples = sampled<&WentOut::burnt>(kWentOut),
                                .summary = "p50"}};
constexpr MetricFamily kFamily{"lanterns", [](const NodeKind& kind) { return kind.name == "lantern"; }, kMetrics};

}  // namespace

const Pattern& lantern_pattern() {
  static const Pattern pattern{.name = "lantern",
                               .explanation = {.title = "Lantern",
                                               .everyday = "A street lamp.",
                                               .does = "It burns for a while and goes out.",
                                               .good_for = "seeing what a pattern must declare.",
                                               .costs = "Oil.",
                                               .systems = "None.",
                                               .first = ""},
                               .kinds = kinds(),
                               .metrics = {&kFamily}};
  return pattern;
}

// This program's own table, in place of patterns/patterns.cpp.
const Pattern& services_pattern();
std::span<const Pattern* const> patterns() {
  static const Pattern* const kPatterns[] = {&services_pattern(), &lantern_pattern()};
  return kPatterns;
}

}  // namespace orrery
