// How the window offers an admin command: its labels, and the nodes or rows that it concerns.
//
//   constexpr CommandOffers kRebuildOffers{{.label = "Rebuild the projection of {name}"}};
//   FaultVerb{.name = "rebuild", ..., .offers = &kRebuildOffers}
//
// The window asks for the required options that an offer leaves unset.
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <initializer_list>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/core/name.h"
#include "base/core/parameters.h"
#include "base/core/record.h"

namespace orrery {

// What a command concerns. It is offered there, and on its receivers.
enum class CommandSubject : std::uint8_t {
  node,         // one node of a kind that supports the command
  group,        // a group of such nodes; each of them receives it
  other_node,   // a node in one of the receiver's `related` groups; the receiver's whole group receives it
  other_group,  // one of these groups
};

// The subject's relation to a cluster whose members change.
enum class CommandMembership : std::uint8_t {
  any,
  stays,   // it is a member
  leaves,  // it is a member until the command
  joins,   // it is a member from the command on
};

// What a command can do to a correct system, which the fuzzer must not report as a failure.
enum class CommandRisk : std::uint8_t {
  none,
  limits_service,  // until another command reverts it; implied by CommandMembership::leaves
  loses_data,
};

// What an offer may depend on.
struct CommandMoment {
  const ParameterValues& values;  // of the receiver's group
  std::string_view receiver;      // its name
  std::string_view subject;       // the name of the node or group
  // The receiver's latest event of this name whose peer belongs to the subject's group.
  std::function<std::optional<Record>(Name event)> latest;
};

struct CommandOffer {
  std::string_view label = {};  // with {name} for the subject and {receiver} for the receiver
  CommandSubject subject = CommandSubject::node;
  std::string_view option = {};  // that takes the subject's name
  std::vector<std::string> (*related)(const ParameterValues& receiver) = nullptr;
  // Further options, as in a scenario: "state: legacy".
  std::string_view preset = {};
  // The same, if they depend on the moment. No value: the command does not apply now.
  std::optional<std::string> (*preset_at)(const CommandMoment& moment) = nullptr;
  std::string_view needs_setting = {};  // of the receiver's group
  std::string_view receiver_role = {};  // the receiver is the other node of the subject's replica set in this role

  // A type of row (picture::Subject) whose name is the value of `row_option`. On such a row the label is `row_label`.
  std::string_view row = {}, row_option = {}, row_label = {};

  CommandMembership membership = CommandMembership::any;
  // The setting with the initial number of members, of the group or of one that it names. Unset or 0: all.
  std::string_view members_setting = {};
  // Of `joins`: the label of an offer that picks a spare node, and enlarges the group if there is none.
  std::string_view add_label = {};

  CommandRisk risk = CommandRisk::none;
};

struct CommandOffers {
  constexpr CommandOffers(std::initializer_list<CommandOffer> offers) {
    for (const CommandOffer& offer : offers) offers_.at(count_++) = offer;
  }
  constexpr std::span<const CommandOffer> all() const { return {offers_.data(), count_}; }

 private:
  std::array<CommandOffer, 4> offers_ = {};
  std::size_t count_ = 0;
};

// As CommandOffer::related.
inline std::vector<std::string> called_groups(const ParameterValues& receiver) {
  std::vector<std::string> groups;
  groups.reserve(receiver.calls().size());
  for (const Call& call : receiver.calls()) groups.push_back(call.target);
  return groups;
}

}  // namespace orrery
