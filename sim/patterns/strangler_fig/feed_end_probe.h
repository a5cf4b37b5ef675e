// Asks the legacy store where its change feed ends now. A capture that is behind, or cut off, cannot know that from
// the events that it has read.
#pragma once

#include <map>
#include <utility>
#include <vector>

#include "parts/data/feed.h"
#include "parts/data/shard_map.h"
#include "parts/kit/system_graph.h"
#include "patterns/strangler_fig/strangler_messages.h"

namespace orrery::strangler {

class FeedEndProbe {
 public:
  struct Answer {
    BacklogQuery query;
    std::map<std::size_t, std::int64_t> ends = {};  // by partition
  };

  explicit FeedEndProbe(const GroupSpec& store);

  void ask(Context& ctx, const BacklogQuery& query);
  // These return false if the message or timer is not the probe's.
  bool on_message(Context& ctx, const Envelope& envelope);
  bool on_timer(Context& ctx, TimerId timer);
  // The answers since the last call. A store that is silent gives none. Neither does one with a silent shard, unless
  // its directory says that the shard owns no keys.
  std::vector<Answer> take_answers() { return std::exchange(answers_, {}); }

 private:
  struct Round {
    Answer answer;
    TimerId timeout;
  };

  std::size_t partition_of(NodeId node) const;
  void on_map(const ShardMap& map);

  const GroupSpec& store_;
  const std::size_t replicas_;            // of one partition
  std::map<std::int32_t, Round> rounds_;  // by Fetch::reader, which is negative, unlike that of the capture's readers
  std::int32_t latest_ = 0;
  std::vector<Answer> incomplete_;  // they wait for the directory
  std::vector<Answer> answers_;
};

}  // namespace orrery::strangler
