// Domain events by name and node, for figures that are just a count, a sum or the latest event.
#pragma once

#include <algorithm>
#include <initializer_list>
#include <map>
#include <span>

#include "core/record.h"
#include "presentation/patterns/diagrams/timeline.h"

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
    Entry& entry = entries_[{record.name, node}].change(record.id);
    entry = {record, entry.count + 1, entry.sum + static_cast<std::uint64_t>(record.a)};
  }

  // Its id is 0 and its name kNoName if there is none.
  Record latest(std::initializer_list<Name> names, Nodes nodes, RecordId now) const {
    Record found{};
    for (const Name name : names)
      for (const NodeId node : nodes) found = std::ranges::max(found, at(name, node, now).record, {}, &Record::id);
    return found;
  }
  std::int64_t count(Name name, Nodes nodes, RecordId now) const {
    std::int64_t total = 0;
    for (const NodeId node : nodes) total += at(name, node, now).count;
    return total;
  }
  // Of Record::a.
  std::int64_t sum(Name name, Nodes nodes, RecordId now) const {
    std::uint64_t total = 0;
    for (const NodeId node : nodes) total += at(name, node, now).sum;
    return static_cast<std::int64_t>(total);
  }

 private:
  struct Entry {
    Record record = {};
    std::int64_t count = 0;
    std::uint64_t sum = 0;  // unsigned, because it wraps for events whose number is an id
  };
  Entry at(Name name, NodeId node, RecordId now) const { return diagrams::value_at(entries_, {name.id(), node}, now); }

  std::map<std::pair<NameId, NodeId>, diagrams::Timeline<Entry>> entries_;
};

}  // namespace orrery::picture
