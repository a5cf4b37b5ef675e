// The adapters through which any producer publishes to an MQTT broker, and any consumer reads from one. Both use QoS 1.
#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "parts/events/event_reader.h"
#include "parts/events/topic_writer.h"

namespace orrery::pubsub {

inline constexpr std::string_view kDefaultMqttTopic = "events";  // of a link or call that names none

// It resends a message until the broker acknowledges it, and so never reports a failure.
std::unique_ptr<TopicWriter> make_mqtt_writer(const WriterSettings& settings, WriterOwner& owner);

// The topic is a filter, `#` by default. The session never expires. The reader receives only what is published after
// it has first subscribed, and subscribes again if the broker has lost the session.
std::unique_ptr<EventReader> make_mqtt_reader(const ReaderSettings& settings, EventSink& sink);

// NodeKind::misfit of the broker: an invalid topic or filter in a link to it, or a setting that MQTT does not have.
std::string mqtt_link_misfit(const GroupSpec& broker);

}  // namespace orrery::pubsub
