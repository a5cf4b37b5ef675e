#include "services/metrics/stored_keys.h"

#include <algorithm>
#include <cstdint>
#include <map>

#include "kit/measure.h"
#include "kit/measure_events.h"
#include "kit/node_kind.h"
#include "services/data/commit_history.h"
#include "services/protocol/store_events.h"

namespace orrery {

namespace {

constexpr Metric kOfStoredKeys[] = {
    {.name = "written_key_share",
     .unit = MetricUnit::percent,
     .help = "Of the distinct keys that any store wrote, the percentage that the measured stores wrote. Undefined if "
             "no store wrote a key"},
    {.name = "relocated_keys",
     .unit = MetricUnit::percent,
     .help = "Of the distinct keys that the measured stores wrote, the percentage that more than one of these stores "
             "wrote. Undefined if they wrote no key"},
};

class StoredKeysMeasure final : public Measure {
 public:
  using Measure::Measure;
  std::span<const RecordKind> kinds() const override {
    static constexpr RecordKind kKinds[] = {RecordKind::event};
    return kKinds;
  }
  // The share needs the writes of stores that are not measured, too.
  bool reads_rows() const override { return true; }
  void on_record(const Record& record) override { on_records({&record, 1}); }
  void on_records(std::span<const Record> records) override {
    for (const Record& record : records)
      if (const auto write = reported_write(record);
          write && write->form == Commit::Form::row && window().contains(record.time))
        on_stored(write->store, keys_[write->entity]);
  }
  std::optional<double> figure(std::string_view metric, std::string_view) const override {
    if (metric == "relocated_keys") return quotient_of(static_cast<double>(relocated_), static_cast<double>(written_));
    return quotient_of(static_cast<double>(written_), static_cast<double>(keys_.size()));
  }

 private:
  struct Key {
    NodeId first_store = kNoNode;  // among the measured ones
    bool is_relocated = false;
  };

  void on_stored(NodeId store, Key& key) {
    if (!nodes().contains(store) || key.first_store == store || key.is_relocated) return;
    if (key.first_store == kNoNode) {
      key.first_store = store;
      ++written_;
    } else {
      key.is_relocated = true;
      ++relocated_;
    }
  }

  std::map<std::int64_t, Key> keys_;
  std::int64_t written_ = 0, relocated_ = 0;
};

bool stores_keys(const NodeKind& kind) {
  return !is_view(kind) &&
         std::ranges::count(kind.events, store::kStored.id(), [](const DomainEvent& event) { return event.id(); }) > 0;
}

}  // namespace

constinit const MetricFamily stored_key_metrics{"stored keys", stores_keys, kOfStoredKeys,
                                                make_measure<StoredKeysMeasure>};

}  // namespace orrery
