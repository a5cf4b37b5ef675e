#include "parts/metrics/stored_keys.h"

#include <algorithm>
#include <cstdint>
#include <map>

#include "parts/data/commit_history.h"
#include "parts/kit/measure.h"
#include "parts/kit/measure_events.h"
#include "parts/kit/node_kind.h"
#include "parts/protocol/store_events.h"

namespace orrery {

namespace {

constexpr Metric kOfStoredKeys[] = {
    {.name = "written_key_share",
     .unit = MetricUnit::percent,
     .help = "Of the distinct keys that any store wrote, the percentage that the measured stores wrote. Undefined if "
             "no store wrote a key",
     .caption = {"of all keys were written[ by ]", Aggregation::so_far}},
    {.name = "relocated_keys",
     .unit = MetricUnit::percent,
     .help = "Of the distinct keys that the measured stores wrote, the percentage that more than one of these stores "
             "wrote. Undefined if they wrote no key",
     .caption = {"of keys changed their store", Aggregation::so_far, Better::lower}},
};

class StoredKeysMeasure final : public Measure {
 public:
  using Measure::Measure;
  bool reads(RecordKind kind, NameId name) const override {
    return kind == RecordKind::event && name == store::kStored.id();
  }
  // The share needs the writes of stores that are not measured, too.
  bool reads_all_nodes() const override { return true; }
  void on_record(const Record& record) override {
    if (const auto write = reported_write(record))
      writes_.add(record.time, {write->entity, nodes().contains(write->store) ? write->store : kNoNode});
  }
  std::optional<double> figure(std::string_view metric, std::string_view) const override {
    const auto& [keys, written, relocated] = writes_.summary();
    if (metric == "relocated_keys") return quotient_of(relocated, written);
    return quotient_of(written, static_cast<double>(keys.size()));
  }

 private:
  struct Write {
    std::int64_t key = 0;
    NodeId store = kNoNode;  // kNoNode if it is not measured
  };
  struct Key {
    NodeId first_store = kNoNode;  // among the measured ones
    bool is_relocated = false;
  };
  struct WrittenKeys {
    void add(const Write& write) {
      Key& key = keys[write.key];
      if (write.store == kNoNode || key.first_store == write.store || key.is_relocated) return;
      if (key.first_store == kNoNode) {
        key.first_store = write.store;
        ++written;
      } else {
        key.is_relocated = true;
        ++relocated;
      }
    }
    std::map<std::int64_t, Key> keys;
    double written = 0, relocated = 0;
  };

  Windowed<WrittenKeys, Write> writes_{window()};
};

bool stores_keys(const NodeKind& kind) {
  return !is_view(kind) &&
         std::ranges::count(kind.events, store::kStored.id(), [](const DomainEvent& event) { return event.id(); }) > 0;
}

}  // namespace

constinit const MetricFamily stored_key_metrics{"stored keys", stores_keys, kOfStoredKeys,
                                                make_measure<StoredKeysMeasure>};

}  // namespace orrery
