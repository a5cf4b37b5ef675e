#include "services/events/topic_links.h"

#include <optional>
#include <string_view>
#include <utility>

#include <fmt/format.h>

namespace orrery {

namespace {

using TopicName = std::pair<std::string, std::string>;  // the broker group and its topic

TopicName topic_name(const GroupSpec& broker, std::string_view topic) {
  const std::vector<std::string> topics = topics_of(broker);
  return {broker.name, topic.empty() && !topics.empty() ? topics.front() : std::string(topic)};
}

std::optional<TopicName> linked_topic(const ParameterValues& values, std::string_view link) {
  const GroupSpec* broker = system_of(values).linked(values, link);
  if (broker == nullptr) return std::nullopt;
  return topic_name(*broker, topic_of(values, link));
}

}  // namespace

std::string topic_clash(const GroupSpec& consumer) {
  const ParameterValues& values = consumer.values;
  const auto source = linked_topic(values, "subscribes_to");
  const auto results = linked_topic(values, "publishes_to");
  const auto dead_letters = linked_topic(values, "dead_letters_to");
  if (results && results == source)
    return "publishes_to must differ from subscribes_to, or the consumer processes its own results forever";
  if (dead_letters && (dead_letters == source || dead_letters == results))
    return fmt::format("dead_letters_to must name a different topic from {}",
                       dead_letters == source ? "subscribes_to" : "publishes_to");
  for (const Call& call : values.calls())
    if (const GroupSpec* target = system_of(values).find(call.target);
        target != nullptr && topic_name(*target, topic_of(call)) == source)
      return fmt::format(
          "calls.{} publishes to the topic that the group consumes, so each message would return forever: call "
          "another group or set the call's topic",
          call.target);
  return {};
}

}  // namespace orrery
