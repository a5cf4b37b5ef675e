// Asks the legacy store where its change feed ends now. A capture that is behind, or cut off, cannot know that from
// the events that it has read.
#pragma once

#include <map>
#include <utility>
#include <vector>

#include "kit/system_graph.h"
#include "patterns/strangler_fig/strangler_messages.h"
#include "services/data/feed.h"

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
  bool on_timer(TimerId timer);
  // The answers since the last call. A store that is silent gives none. A single shard that is silent is left out,
  // because it may have been removed.
  std::vector<Answer> take_answers() { return std::exchange(answers_, {}); }

 private:
  struct Round {
    Answer answer;
    TimerId timeout;
  };

  const GroupSpec& store_;
  const std::size_t replicas_;            // of one partition
  std::map<std::int32_t, Round> rounds_;  // by Fetch::reader, which is negative, unlike that of the capture's readers
  std::int32_t latest_ = 0;
  std::vector<Answer> answers_;
};

}  // namespace orrery::strangler
