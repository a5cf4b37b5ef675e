#include <fstream>
#include <map>
#include <string>
#include <vector>

#include <catch2/catch.hpp>

#include "base/text/words.h"
#include "parts/deployment/deployment_settings.h"
#include "parts/events/lag_survey.h"
#include "run/supervisor/scale_decider.h"
#include "run/supervisor/usage_meter.h"
#include "support/locations.h"

namespace orrery::test::autoscaler {

using namespace orrery::supervisor;
using ::orrery::deployment::AutoscaleSettings;
using ::orrery::deployment::ScalingTarget;

namespace {

using Fields = std::vector<std::string_view>;

Instant second(int time) { return Instant::at(Duration::seconds(time)); }
int number(std::string_view text) { return std::stoi(std::string(text)); }

template <class Enum>
Enum named(std::string_view name, std::string_view all) {
  const Fields names = words(all);
  REQUIRE(std::ranges::count(names, name) == 1);
  return static_cast<Enum>(std::ranges::find(names, name) - names.begin());
}

// A line of kubernetes_autoscaler_cases.txt, which describes its format.
class KubernetesCase {
 public:
  explicit KubernetesCase(std::span<const std::string_view> inputs) {
    ParameterValues values(::orrery::deployment::settings(), {{"deployment.autoscale.cpu", "80%"}});
    for (const std::string_view input : inputs) {
      const Fields sides = parts_between(input, "=");
      inputs_[sides[0]] = sides[1];
      if (input.starts_with("scale_")) REQUIRE(values.set("deployment.autoscale." + std::string(sides[0]), sides[1]));
    }
    settings_ = ::orrery::deployment::read_autoscale_settings(values);
    settings_.min = integer("min", 1);
    settings_.max = integer("max", 1000);
    settings_.growth_factor = kGrowthFactor;
  }

  std::string result(std::string_view step) const {
    if (step == "decide") return std::to_string(decide());
    const Fields target = list("targets").front();
    if (step == "propose") {
      const std::optional<int> proposal = propose(target);
      return proposal ? std::to_string(*proposal) : "none";
    }
    std::string states;
    for (const InstanceUsage& pod : pods(metric_of(target)))
      states += "," + std::string(words("measured unready missing ignored")[static_cast<std::size_t>(pod.state)]);
    return states.substr(1);
  }

 private:
  // Kubernetes' tests replace these three defaults.
  static constexpr int kGrowthFactor = 8;
  static constexpr StartUpPeriods kPeriods{Duration::seconds(120), Duration::seconds(10)};
  static constexpr int kNow = 10'000;

  static Instant ago(std::string_view seconds) { return second(kNow - number(seconds)); }
  static ScalingTarget::Metric metric_of(const Fields& target) {
    return named<ScalingTarget::Metric>(target[0], "cpu memory workers lag");
  }
  int integer(std::string_view key, int otherwise) const {
    return inputs_.contains(key) ? number(inputs_.at(key)) : otherwise;
  }
  int current() const { return number(inputs_.at("current")); }
  std::vector<Fields> list(std::string_view key) const {
    std::vector<Fields> items;
    if (inputs_.contains(key))
      for (const std::string_view item : parts_between(inputs_.at(key), ",")) items.push_back(parts_between(item, ":"));
    return items;
  }

  std::vector<InstanceUsage> pods(ScalingTarget::Metric metric) const {
    std::vector<InstanceUsage> usages;
    for (Fields pod : list("pods")) {
      pod.resize(6, "9000");
      const Instance instance{
          .phase = named<supervisor::Phase>(pod[0], "vacant pending starting ready not_ready backing_off terminating"),
          .started = ago(pod[3]),
          .readiness_changed = ago(pod[4])};
      std::optional<UsageSample> sample;
      if (pod[1] != "-") sample = UsageSample{number(pod[1]), ago(pod[5])};
      usages.push_back(
          {usage_state(instance, sample, metric, second(kNow), kPeriods), sample ? sample->value : 0, number(pod[2])});
    }
    return usages;
  }
  std::optional<int> propose(const Fields& target) const {
    const ReplicaCalculator calculator({metric_of(target), number(target[1])}, settings_.tolerance);
    if (target[0] != "lag") return calculator.for_usage(current(), pods(metric_of(target)));
    if (target[2] == "-") return std::nullopt;
    return calculator.for_total(integer("existing", current()), number(target[2]));
  }
  int decide() const {
    std::vector<std::optional<int>> proposals;
    for (const Fields& target : list("targets")) proposals.push_back(propose(target));
    if (proposals.empty()) proposals.emplace_back(number(inputs_.at("recommended")));
    ScaleDecider::History history;
    for (const Fields& entry : list("earlier")) history.recommendations.push_back({ago(entry[1]), number(entry[0])});
    for (const Fields& entry : list("changes")) history.changes.push_back({ago(entry[1]), number(entry[0])});
    return ScaleDecider(settings_, history).decide(second(kNow), current(), recommendation_of(current(), proposals));
  }

  std::map<std::string_view, std::string_view> inputs_;
  AutoscaleSettings settings_;
};

// The decisions at intervals of 15 s, with one setting below `autoscale`.
std::vector<int> decisions(const std::string& setting, std::string_view value, int current,
                           const std::vector<int>& recommendations) {
  const ParameterValues values(::orrery::deployment::settings(),
                               {{"deployment.autoscale.max", "30"}, {"deployment.autoscale." + setting, value}});
  const AutoscaleSettings settings = ::orrery::deployment::read_autoscale_settings(values);
  ScaleDecider decider(settings, {});
  std::vector<int> sizes;
  for (const int recommendation : recommendations) {
    current = decider.decide(second(15 * static_cast<int>(sizes.size())), current, recommendation);
    sizes.push_back(current);
  }
  return sizes;
}

}  // namespace

TEST_CASE("the autoscaler agrees with the unit tests of Kubernetes") {
  std::ifstream table(ORRERY_SOURCE_DIR "/tests/run/supervisor/kubernetes_autoscaler_cases.txt");
  int compared = 0;
  for (std::string line; std::getline(table, line);) {
    const Fields fields = words(line);
    if (fields.empty() || fields[0] == "#" || fields[1] == "outside") continue;
    INFO(line);
    CHECK(KubernetesCase(std::span(fields).subspan(3)).result(fields[1]) == std::string(fields[2]));
    ++compared;
  }
  CHECK(compared == 196);
}

TEST_CASE("the autoscaler remembers its recommendations and changes") {
  CHECK(decisions("min", "1", 1, {99, 1, 1, 1}) == std::vector{4, 8, 16, 30});
  CHECK(decisions("scale_up.select", "max", 1, {99, 99, 1, 99}) == std::vector{5, 10, 10, 20});
  CHECK(decisions("scale_up.select", "disabled", 2, {9, 9}) == std::vector{2, 2});
  CHECK(decisions("scale_up.stabilization", "30s", 2, {2, 5, 6, 6}) == std::vector{2, 2, 5, 6});
  CHECK(decisions("scale_down.stabilization", "30s", 8, {8, 3, 2, 2}) == std::vector{8, 8, 3, 2});
}

TEST_CASE("the autoscaler has no mean usage across a restart") {
  using enum ScalingTarget::Metric;
  const UsageReading begin{second(10), {}, true, {Duration::seconds(1), 50}, 2};
  UsageReading end{second(20), {}, true, {Duration::seconds(4), 70}, 6};
  const auto usage = [&](ScalingTarget::Metric metric) {
    return usage_between(begin, end, metric).value_or(UsageSample{-1}).value;
  };
  CHECK(usage(cpu) == 300);
  CHECK(usage(workers) == 400);
  end.instance.restarts = 1;
  CHECK(usage(cpu) == -1);
  CHECK(usage(workers) == -1);
  CHECK(usage(memory) == 70);
}

TEST_CASE("the autoscaler's lag needs every partition, and asks for no idle consumer") {
  const GroupSpec readers;
  LagSurvey survey(readers);
  survey.add_end(0, 100);
  CHECK(!survey.lag(50));
  survey.add_committed(0, 70);
  survey.add_committed(1, 5);
  CHECK(!survey.lag(50));
  survey.add_end(1, 25);
  survey.add_end(1, 10);
  CHECK(survey.lag(50) == 50);
  CHECK(survey.lag(10) == 20);
}

}  // namespace orrery::test::autoscaler
