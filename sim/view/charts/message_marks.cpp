#include "view/charts/message_marks.h"

#include <charconv>

#include "view/charts/marks.h"

namespace orrery::charts {

namespace {

MessageMarks marks_ending_in(std::string_view name, Ink ink, picture::Symbol symbol, Ink fill) {
  return {name, line({}, {{ink}}, 1.2),
          Shape{.form = picture::Form::marker,
                .fill = {fill},
                .stroke = {ink},
                .stroke_width = 1.5,
                .size = symbol == picture::Symbol::disc || symbol == picture::Symbol::square ? 3.0 : 4.0,
                .symbol = symbol}};
}

MessageMarks marks_with_arrow(std::string_view name, Colour colour, double width) {
  MessageMarks marks{name, line({}, {colour}, width), {}};
  marks.line.has_arrow = true;
  return marks;
}

MessageMarks marks_of_look(MessageLook look) {
  using enum picture::Symbol;
  switch (look) {
    case MessageLook::request: break;
    case MessageLook::reply: return marks_ending_in("response", Ink::quiet, disc, Ink::surface);
    case MessageLook::vote: return marks_ending_in("vote request", Ink::in_charge, diamond, Ink::in_charge);
    case MessageLook::vote_reply: return marks_ending_in("vote", Ink::in_charge, diamond, Ink::surface);
    case MessageLook::keep_alive: return marks_with_arrow("heartbeat", {Ink::quiet, 0, 0.4}, 1);
    case MessageLook::bulk: return marks_with_arrow("bulk transfer", {Ink::serving}, 2.5);
  }
  return marks_with_arrow("request", {Ink::serving}, 1.5);
}

}  // namespace

MessageMarks message_marks(const MessageTraits& message) {
  if (message.is_lost) {
    MessageMarks marks = marks_ending_in("lost", Ink::refusing, picture::Symbol::cross, Ink::none);
    marks.line.is_dashed = true;
    marks.reach = 0.92;  // near its receiver, and not at a node on the way
    return marks;
  }
  if (message.is_refusal)
    return marks_ending_in("rejected or failed", Ink::refusing, picture::Symbol::square, Ink::refusing);
  MessageMarks marks = marks_of_look(message.look);
  if (message.is_retry) {
    marks.name = "retry";
    marks.line.is_dashed = true;
    marks.line.size = 9;
  }
  return marks;
}

int attempt_of(std::string_view details) {
  constexpr std::string_view kKey = "\"attempt\":";
  const std::size_t at = details.find(kKey);
  int attempt = 1;
  if (at != std::string_view::npos)
    std::from_chars(details.data() + at + kKey.size(), details.data() + details.size(), attempt);
  return attempt;
}

}  // namespace orrery::charts
