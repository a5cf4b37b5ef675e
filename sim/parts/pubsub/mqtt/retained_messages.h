// What an MQTT broker has retained: the latest message of each topic, for whoever subscribes later.
//
// The standard leaves their order open. It is Mosquitto's: by the levels of topics as they came to be, where `a/#` asks
// for `a` too that one last.
#pragma once

#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "parts/data/state_machine.h"

namespace orrery::pubsub {

struct Publication {
  std::string topic;
  StoredEvent message;
  std::int32_t qos = 0;
  bool retain = false;
  bool is_empty = false;  // retained: it takes back what the topic had
};
using PublicationPtr = std::shared_ptr<const Publication>;

class RetainedMessages {
 public:
  void keep(const PublicationPtr& publication);
  // `filter` is valid, and not shared.
  std::vector<PublicationPtr> matching(std::string_view filter) const;

 private:
  struct Level {
    std::string name;
    PublicationPtr latest;  // nullptr: none
    std::vector<Level> below = {};
  };
  using Levels = std::span<const std::string_view>;
  static void keep(Level& level, Levels levels, const PublicationPtr& publication);
  static void find(const Level& level, Levels filter, bool is_root, std::vector<PublicationPtr>& found);

  Level root_;
};

}  // namespace orrery::pubsub
