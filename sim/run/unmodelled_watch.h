// Finds the limits of a scenario's presets that a run depends on.
#pragma once

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "base/core/sink.h"
#include "base/text/words.h"
#include "patterns/presets.h"
#include "scenario/scenario.h"

namespace orrery {

class UnmodelledWatch final : public Sink {
 public:
  UnmodelledWatch(const Scenario& scenario, const SystemGraph& system) : caveats_(scenario.caveats) {
    for (const Caveat& caveat : caveats_)
      for (const std::string_view alternative : words(caveat.when))
        for (const std::string_view word : parts_between(alternative, "+")) {
          if (!word.starts_with(kCallPath)) triggers_.insert({name_id(word), {caveat.group, {&caveat, word}}});
          for (const Link& link : system.find(caveat.group)->links)
            if (word.starts_with(kCallPath) && link.key.starts_with(caveat.section))
              triggers_.insert({name_id(word.substr(kCallPath.size())), {link.to->name, {&caveat, word}}});
        }
  }

  bool reads_traffic() const override { return false; }
  void on_start(const RunInfo& info) override { info_ = &info; }
  void on_batch(const RecordBatch& batch) override {
    for (const Record& record : batch.records)
      if (record.kind == RecordKind::event && record.node != kNoNode)
        trigger(record.name, info_->nodes[index(record.node)].group);
    // The description of a fault names the nodes, or whole groups, that it hits.
    for (const auto& [id, whom] : batch.descriptions)
      if (const Record& record = *info_->recent->find(id); record.kind == RecordKind::fault_began)
        for (const auto& [side, name] : whom.items()) {
          const auto node = std::ranges::find(info_->nodes, name, &RunInfo::NodeInfo::name);
          trigger(record.as<records::Fault>().verb, node != info_->nodes.end() ? node->group : name);
        }
  }

  std::vector<std::string> texts(Instant end) const {
    std::vector<std::string> found;
    for (const Caveat& caveat : caveats_)
      if (has_happened(caveat) && end.since_start() >= caveat.after) found.push_back(caveat.group + ": " + caveat.text);
    return found;
  }

 private:
  using Word = std::pair<const Caveat*, std::string_view>;  // of its `when`

  bool has_happened(const Caveat& caveat) const {
    const auto is_complete = [&](std::string_view alternative) {
      return std::ranges::all_of(parts_between(alternative, "+"),
                                 [&](std::string_view word) { return happened_.contains({&caveat, word}); });
    };
    return caveat.when.empty() || std::ranges::any_of(words(caveat.when), is_complete);
  }

  void trigger(NameId what, std::string_view group) {
    for (auto [one, end] = triggers_.equal_range(what); one != end; ++one)
      if (one->second.first == group) happened_.insert(one->second.second);
  }

  std::vector<Caveat> caveats_;
  std::set<Word> happened_;
  std::multimap<NameId, std::pair<std::string_view, Word>> triggers_;  // by fault type or event, with the group
  const RunInfo* info_ = nullptr;
};

}  // namespace orrery
