// What the nodes and messages of a run look like, as their patterns declare it: every picture asks here.
#pragma once

#include <functional>
#include <span>
#include <string>
#include <vector>

#include "base/core/message.h"
#include "base/core/observed.h"
#include "base/core/sink.h"
#include "run/run_file/run_file.h"

namespace orrery::run_file {

// What the node's kind declares; nothing where this version does not know the kind.
std::span<const Field> fields_of(const RunInfo& info, NodeId node);
// How a field that takes words has the node stand.
Standing standing_of(const RunInfo& info, NodeId node, NameId field, std::int64_t value);
// Those with words, each name once, in the order of the nodes.
std::vector<Field> fields_with_words(const RunInfo& info);
// "breaker open", "3 waiting"
std::string caption_of(const RunInfo& info, const Field& field, std::int64_t value);

// nullptr where there is none of that number.
using FindEvent = std::function<const Event*(RecordId)>;
// By the event that ends the message. A message without its cargo is a keep-alive, and so is the reply to one.
MessageLook look_of(const Event& end, const FindEvent& find);
// Whether it is a reply that refuses what was asked, or tells of a failure.
bool is_refusal(const Event& end);

}  // namespace orrery::run_file
