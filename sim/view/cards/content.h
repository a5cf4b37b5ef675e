// What the scene says at one moment, without any geometry. Where room is short, the scene drops a card's last parts and
// a text's last clauses (text_metrics.h), so the most important comes first and each first clause is true by itself.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "base/core/message.h"
#include "view/picture.h"

namespace orrery::scene {

using picture::Colour;
using picture::Ink;
using picture::Subject;

// What a text says, where another contributor or the drawing depends on it.
enum class Fact : std::uint8_t {
  other,
  fault,
  down,
  outage,
  breaker,
  breaker_count,
  failing_fast,
  retry_load,
  saturated,
  leaving,
  vacant
};

struct Text {
  std::string text = {};
  Ink ink = Ink::quiet;
  Fact fact = Fact::other;
};

constexpr bool is_emphasised(Ink ink) { return ink != Ink::quiet && ink != Ink::serving && ink != Ink::text; }

// A log entry, chunk, partition, message, request or route.
struct Item {
  enum class Style : std::uint8_t {
    solid,
    pending,  // dashed: uncommitted, in transit, retired
    hollow,   // outlined: not yet read or applied
    lost,     // red and crossed out
  };
  std::string text = {};
  Colour colour = {Ink::serving};
  Style style = Style::solid;
  double share = 1;       // in rows: how much of the row is filled; in a bar or ring: its weight
  std::string note = {};  // in rows: at the right end
  std::string tip = {};
  Subject subject = {};
};

struct Part {
  enum class Type : std::uint8_t {
    text,   // only the label
    gauge,  // a bar filled to `value`, from 0 to 1: a countdown, busy workers, votes
    queue,  // `value` dots
    log,    // a row of small cells; the oldest items, which come first, are dropped if they do not fit
    owned,  // small cells, which shrink to a bar if they do not fit
    rows,   // one wide row for each item
    bar,    // one bar, divided among the items by weight
    ring,   // the same as a ring around its label; a bar where room is short
    chart,  // a column for each item, as high as its share; the texts of the first and last stand at the ends
  };
  Type type = Type::text;
  Text label = {};  // above the rest, or beside a log if it has at most four characters; may be empty
  double value = 0;
  std::vector<Item> items = {};
  bool is_filler = false;   // the layout makes no room for it
  bool is_heading = false;  // of the parts after it; shown only if the first of those fits too
};

struct Card {
  Text state = {};  // "leader, term 2"; an emphasised ink also colours the border
  std::vector<Part> parts = {};
  std::vector<Text> settings = {};  // at its bottom; from Content::settings
  Item tag = {};                    // follows the title unless its text is empty, and colours the node's dot
  Ink harm = Ink::quiet;            // emphasised if its calls hang or fail; it then colours the card
};

// Measured requests or events per second between two nodes, in the direction in which they flow.
struct Traffic {
  NodeId from = kNoNode, to = kNoNode;
  double rate = 0;
  double failing = 0;  // the part of `rate` that is lost, times out or is answered with an error
  // Counts in the window. Shares come from these, since a call can end long after it was sent.
  std::int64_t ended = 0, failed = 0, redirected = 0, waiting = 0;  // `waiting`: sent while none has ended
  std::int64_t hung = 0, aged = 0, blocked = 0;                     // as in LinkActivity
  Ink harm = Ink::quiet;        // emphasised if calls hang or fail because of a troubled node behind it
  bool is_at_fault = false;     // `to` itself is that node
  bool is_unaddressed = false;  // the calls found no node in the group of `to`
};

// A label on the line between two groups, in place of its rate. Of several for one line, the first is shown.
struct LinkNote {
  enum class Switch : std::uint8_t { none, closed, half_open, open };
  std::string from, to;
  Text label = {};  // empty: the rate stays
  Switch breaker = Switch::none;
  NodeId endpoint = kNoNode;  // concerns only the line to this node of `to`
  NodeId origin = kNoNode;    // and only the line from this node, which within one group is an arrow
  int step = 0;               // the line's number on the path of a request
};

// Data on its way from one node to another, such as a chunk.
struct Transfer {
  NodeId from = kNoNode, to = kNoNode;
  Item item = {};
  std::string label = {};
  Instant began = {}, ends = {};  // the item travels during this interval
};

// A message in flight.
struct Flight {
  RecordId ends{};  // its delivery or loss
  NodeId from = kNoNode, to = kNoNode;
  Instant sent = {}, arrives = {};
  Text name = {};  // "request vote", "vote: yes", "retry 2"
  MessageLook look = MessageLook::request;
  bool is_lost = false;
  bool is_hidden = false;  // by the scenario's `show.hide`
};

// No message passes from one side to the other.
struct Wall {
  std::vector<NodeId> from, to;
  bool is_both_ways = true;
  bool is_of_zones = false;
};

// A short sentence in the present tense that is true at this moment. The headline is made of the most urgent ones.
struct Condition {
  // A loss includes violations. `averted` is harm that a pattern has prevented. A choice is the setting in which the
  // scenario's variants differ. `routine` is said only for want of anything else.
  enum class Rank : std::uint8_t { loss, failing, fault, transition, steady, averted, choice, routine };
  Rank rank = Rank::steady;
  std::string text = {};  // without a full stop
  std::string group = {};
  bool is_dated = false;  // it says when, or after what, so the headline puts no past fault before it
  Fact fact = Fact::other;
};

struct Content {
  std::vector<Card> nodes = {};                            // by NodeId
  std::map<std::string, Card> groups = {};                 // of each group of several nodes, shown while it is folded
  std::map<std::string, std::vector<Text>> settings = {};  // by group: those that explain the run; a tag if emphasised
  std::map<std::string, Text> headings = {};               // by group: follows its name while it is open
  std::vector<Traffic> traffic = {};
  bool is_sparse = false;  // so few requests that the eye follows each
  std::vector<LinkNote> links = {};
  std::vector<Transfer> transfers = {};
  std::vector<Flight> flights = {};
  std::vector<Wall> walls = {};
  std::vector<Condition> conditions = {};
  std::string closing = {};  // at the end of a run: the summary of its findings, which replaces the conditions
};

}  // namespace orrery::scene
