#include "parts/events/topic_links.h"

#include <optional>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "parts/kit/node_kind.h"

namespace orrery {

namespace {

using TopicName = std::pair<std::string, std::string>;  // the broker group and its topic

std::optional<TopicName> topic_name(const Link& link) {
  if (link.to == nullptr) return std::nullopt;
  return TopicName{link.to->name, topic_or_first(*link.to, link.topic)};
}

}  // namespace

std::string topic_clash(const GroupSpec& consumer) {
  const auto source = topic_name(consumer.link(LinkType::reads));
  const auto results = topic_name(consumer.link(LinkType::publishes));
  const auto dead_letters = topic_name(consumer.link(LinkType::dead_letters));
  if (results && results == source)
    return "publishes_to must differ from subscribes_to, or the consumer processes its own results forever";
  if (dead_letters && (dead_letters == source || dead_letters == results))
    return fmt::format("dead_letters_to must name a different topic from {}",
                       dead_letters == source ? "subscribes_to" : "publishes_to");
  if (is_view(*consumer.kind)) return {};  // it makes its calls for queries, and not for messages
  for (const Link& link : consumer.links)
    if (link.call != nullptr && topic_name(link) == source)
      return fmt::format(
          "calls.{} publishes to the topic that the group consumes, so each message would return forever: call "
          "another group or set the call's topic",
          link.to->name);
  return {};
}

}  // namespace orrery
