// The kinds of data that can be kept as events: what makes state of them, what old ones mean today, and what they lead
// to. Command handlers, process managers, checkers and time travel all take their functions from here.
#pragma once

#include <memory>
#include <span>
#include <string_view>
#include <vector>

#include "base/core/observed.h"
#include "parts/data/state_machine.h"

namespace orrery {

// An event that a process goes on with: a command follows it, or another where that is refused.
struct Reaction {
  Name event;
  Name command;
  bool is_for_next = false;  // the command is for the next entity; otherwise for the event's own
  Name otherwise = {};       // for the event's own entity; none: nothing follows a refusal
};

struct EventDomain {
  std::string_view name;    // "accounts"
  std::string_view entity;  // one of them: "account"
  std::unique_ptr<StateMachine> (*make)(std::int64_t schema);
  std::span<const Name> operations;  // that a command handler carries out
  std::span<const DomainEvent> events;
  std::span<const Name> causes;  // the operation that leads to each of the events
  std::span<const Reaction> reactions;
  std::int64_t schemas = 1;  // the latest
  // An event of an older schema in the words of the latest, as one event or several; itself where nothing changed.
  // nullptr: events are as they were, and only snapshots have another form.
  std::vector<StoredEvent> (*upcast)(const StoredEvent& event) = nullptr;
  std::string (*state_text)(const Result& state);  // "balance 40"
  // What no entity may come to: an empty text where it is sound.
  std::string (*fault)(const Result& state) = nullptr;
};

std::span<const EventDomain> event_domains();
const EventDomain& event_domain(std::string_view name);  // of one that there is
const EventDomain* find_event_domain(NameId event);      // whose event it is; nullptr: of none

// The write that has the effect of the event on a copy of its entity, if that copy has the version before it.
Operation repetition_of(const StoredEvent& event);

}  // namespace orrery
