// Domain events by name and node, for figures that are just a count, a sum or the latest event.
#pragma once

#include <algorithm>
#include <initializer_list>
#include <map>
#include <span>

#include "base/core/record.h"
#include "view/patterns/diagrams/timeline.h"

namespace orrery::picture {

class RecordIndex {
 public:
  // One node, or several in a container that outlives the call.
  class Nodes {
   public:
    Nodes(const NodeId& node) : all_(&node, 1) {}
    Nodes(std::span<const NodeId> nodes) : all_(nodes) {}
    Nodes(const std::vector<NodeId>& nodes) : all_(nodes) {}
    auto begin() const { return all_.begin(); }
    auto end() const { return all_.end(); }

   private:
    std::span<const NodeId> all_;
  };

  // In order. `node` is the one to file it under.
  void add(const Record& record, NodeId node) {
    Entry& entry = entries_[{record.name, node}];
    entry.records.push_back(record);
    entry.sums.push_back(entry.sums.back() + static_cast<std::uint64_t>(record.as<Amount>().amount));
  }

  // The results of these two are valid until the next `add`.
  std::span<const Record> until(Name name, NodeId node, RecordId now) const {
    const std::vector<Record>& all = entry_of(name, node).records;
    return {all.begin(), std::ranges::upper_bound(all, now, {}, &Record::id)};
  }
  const Record* find_latest(Name name, Nodes nodes, RecordId now) const {
    const Record* found = nullptr;
    for (const NodeId node : nodes)
      if (const auto all = until(name, node, now); !all.empty() && (found == nullptr || found->id < all.back().id))
        found = &all.back();
    return found;
  }

  // Its id is 0 and its name kNoName if there is none.
  Record latest(std::initializer_list<Name> names, Nodes nodes, RecordId now) const {
    Record found{};
    for (const Name name : names)
      if (const Record* one = find_latest(name, nodes, now); one != nullptr && one->id > found.id) found = *one;
    return found;
  }
  std::int64_t count(Name name, Nodes nodes, RecordId now) const {
    std::int64_t total = 0;
    for (const NodeId node : nodes) total += std::ssize(until(name, node, now));
    return total;
  }
  // Of an event that has an Amount.
  std::int64_t sum(Name name, Nodes nodes, RecordId now) const {
    std::uint64_t total = 0;
    for (const NodeId node : nodes) total += entry_of(name, node).sums[until(name, node, now).size()];
    return static_cast<std::int64_t>(total);
  }

 private:
  // The first number of an event, such as the bytes of kBatchSent or the hints of kHintsDelivered.
  struct Amount {
    std::int64_t amount = 0;
    ORRERY_FIELDS(_, amount, _, _);
  };
  struct Entry {
    std::vector<Record> records;
    std::vector<std::uint64_t> sums = {0};  // of each prefix; unsigned, because it wraps where the number is an id
  };
  const Entry& entry_of(Name name, NodeId node) const {
    const auto found = entries_.find({name.id(), node});
    return found == entries_.end() ? none_ : found->second;
  }

  std::map<std::pair<NameId, NodeId>, Entry> entries_;
  Entry none_;
};

}  // namespace orrery::picture
