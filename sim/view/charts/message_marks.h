// How a space-time diagram draws a message. The window and the page have their own axes, so they add the points.
#pragma once

#include <optional>
#include <string_view>

#include "base/core/message.h"
#include "view/picture.h"

namespace orrery::charts {

struct MessageTraits {
  MessageLook look = MessageLook::request;
  bool is_lost = false;
  bool is_refusal = false;  // a reply that refuses, or tells of a failure
  bool is_retry = false;
};

struct MessageMarks {
  std::string_view name;              // in a legend
  picture::Shape line;                // has an arrow exactly if there is no `end`
  std::optional<picture::Shape> end;  // a marker at the end of the line
  double reach = 1;                   // the share of the way that the line covers; above 0 and at most 1
};

// Each sort of message has its own head or dashes, so that colour is never the only cue.
MessageMarks message_marks(const MessageTraits& message);

// 1 for a first attempt and for what is no attempt. `details` are those of the event that ends the message.
int attempt_of(std::string_view details);

}  // namespace orrery::charts
