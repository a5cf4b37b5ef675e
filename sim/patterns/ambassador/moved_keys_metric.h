// Whose keys moved: what a change of endpoints did to the choice of an endpoint by key.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <utility>

#include "parts/kit/measure.h"

namespace orrery {

// A key's endpoint is the one that the caller's latest first attempt with it went to. The key is that of the operation
// at the client whose it is, so that those Records are read of all nodes.
class MovedKeysMeasure final : public Measure {
 public:
  using Measure::Measure;

  bool reads(RecordKind kind, NameId name) const override;
  bool reads_all_nodes() const override { return true; }
  void on_record(const Record& record) override;
  std::optional<double> figure(std::string_view metric, std::string_view statistic) const override;

 private:
  using CallersKey = std::pair<NodeId, std::int64_t>;
  struct Choice {
    CallersKey key;
    NodeId previous = kNoNode, endpoint = kNoNode;
  };
  struct Choices {
    void add(const Choice& choice) {
      first.try_emplace(choice.key, choice);
      living.emplace(choice.key.first, choice.endpoint);
    }
    std::map<CallersKey, Choice> first;
    std::set<std::pair<NodeId, NodeId>> living;  // caller and endpoint
  };

  std::map<CallersKey, std::int64_t> keys_;  // of operations not called yet, by their client and number
  std::map<CallersKey, NodeId> endpoints_;   // the latest
  Windowed<Choices, Choice> choices_{window()};
};

extern const MetricFamily moved_keys_metrics;

}  // namespace orrery
