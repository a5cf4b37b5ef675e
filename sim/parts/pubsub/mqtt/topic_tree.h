// Who subscribes to what, by topic filter: a tree with a level of the filter at each step, so that a publication looks
// only at the filters that may match. Whoever subscribes with a shared filter takes turns with the others of its group.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace orrery::pubsub {

using ClientId = std::int64_t;

struct SubscriptionOptions {
  std::int32_t qos = 0;   // 0, 1 or 2: the most that messages are handed on with
  bool no_local = false;  // not what the subscriber itself publishes
  bool retain_as_published = false;
  enum class Retained : std::uint8_t { always, if_new, never } retained = Retained::always;  // sent on subscribing
};

class TopicTree {
 public:
  struct Subscriber {
    ClientId client = 0;
    SubscriptionOptions options;
  };

  // False where the client has subscribed with this filter before: then its options are changed. `filter` is valid.
  bool subscribe(std::string_view filter, ClientId client, const SubscriptionOptions& options);
  // False where there was no such subscription.
  bool unsubscribe(std::string_view filter, ClientId client);

  // Those whose filters match, once for each filter: at every level the literal filters before `+` before `#`, deeper
  // ones first, and shared subscriptions behind all others (Mosquitto's order; the standard leaves it open). Of a
  // shared subscription the one whose turn it is.
  // `publisher` is who publishes.
  struct Match {
    std::vector<Subscriber> subscribers;
    bool has_any = false;  // a filter matches, if only the publisher's own
  };
  Match take_subscribers(std::string_view topic, ClientId publisher);

 private:
  struct SharedGroup {
    std::string name;
    std::vector<Subscriber> members;  // the first is next
  };
  struct Level {
    std::map<std::string, Level, std::less<>> below;
    std::vector<Subscriber> subscribers;
    std::vector<SharedGroup> shared;  // in the order in which they came to be
    bool is_empty() const { return below.empty() && subscribers.empty() && shared.empty(); }
  };
  using Visit = std::function<void(Level&)>;
  static void visit(Level& level, const std::vector<std::string_view>& levels, std::size_t depth,
                    const Visit& visit_it);
  static std::vector<Subscriber>* members_of(Level& level, std::string_view group);
  static bool remove(Level& level, const std::vector<std::string_view>& levels, std::size_t depth,
                     std::string_view group, ClientId client);

  Level root_;
};

}  // namespace orrery::pubsub
