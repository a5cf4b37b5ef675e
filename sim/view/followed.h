// What of a run is worth following with the eye around one moment: the messages that led to it, those that come of it,
// and what is waited for between them.
#pragma once

#include <vector>

#include "run/run_file/run_file.h"
#include "view/event_blocks.h"
#include "view/hidden.h"

namespace orrery::view {

struct FollowedMessage {
  RecordId ends{};  // its arrival, or its loss
  NodeId from = kNoNode, to = kNoNode;
  NameId name = kNoName;
  Instant sent, arrives;
};

// What a node waits for: `patience` is the timer that it all began with, such as an election timeout.
struct FollowedWait {
  enum class For { patience, disk, work };
  For what{};
  NodeId node = kNoNode;
  NameId timer = kNoName;  // of patience
  Instant from, to;
};

struct Followed {
  std::vector<FollowedMessage> messages;
  std::vector<FollowedWait> waits;
};

// From the timer or the order that it all began with until `reach` after the moment. May throw SqliteError.
Followed followedAround(EventBlocks& events, RecordId moment, Duration reach, const Hidden& hidden);

}  // namespace orrery::view
