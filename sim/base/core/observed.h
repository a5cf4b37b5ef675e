// What a node shows of itself: domain events and fields. Each is declared once, with its sentence and its look, in the
// `*_events.h` of its pattern; nodes, checkers, metrics, the story and the window all include that header.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string_view>

#include "base/core/name.h"
#include "base/core/record.h"

namespace orrery {

// What a line of the story is about, for its colour.
enum class Tone : std::uint8_t { plain, in_charge, serving, undecided, failing, down, paused, slow, fault };

// Whether an event belongs to the story or only to the full account of it.
enum class Weight : std::uint8_t { story, detail };

struct DomainEvent {
  Name name;
  Tone tone = Tone::plain;
  Weight weight = Weight::story;
  // How it is told, after the name of its node. {FIELD}: one of its fields; a node is "itself" where that is the node
  // of the event. {FIELD:ms} and {FIELD:bytes} write a number of that unit readably. A LogPlace gives {partition} and
  // {offset}. An event without declared fields has {peer}, {a}, {b} and {c}. {from}: the sender of the message that
  // caused it; {waited}: how long the timer that caused it had run; {unanswered}: the same of the timeout of an attempt
  // alone. Of a breaker {on}: whom its calls go to, a group or an endpoint, {slow}: its slow calls, {reached}: which of
  // its rates reached its threshold. Choices, plurals and parts that can be left out: parts/kit/phrase_text.h.
  // Three gaps also tie the event to a request's trace: {operation}, {version} of the field `key`, and a {next} hop.
  std::string_view told = {};
  bool is_of_group = false;  // the sentence follows the name of the node's group
  const FieldList* fields = nullptr;  // of an EventOf

  constexpr operator Name() const { return name; }
  constexpr NameId id() const { return name.id(); }
  constexpr std::string_view text() const { return name.text(); }
  constexpr bool is(const Record& record) const { return record.name == id() && record.kind == RecordKind::event; }
};

// A domain event with named fields. A node gives them to Context::record, and a reader gets the same type.
template <HasFields F = NoFields>
struct EventOf : DomainEvent {
  using Fields = F;

  constexpr EventOf(Name event, Tone its_tone, Weight its_weight, std::string_view sentence, bool of_group = false)
      : DomainEvent{event, its_tone, its_weight, sentence, of_group, &kFieldsOf<F>} {}

  // Nothing if the Record is not of this event.
  constexpr std::optional<F> in(const Record& record) const {
    return is(record) ? std::optional(record.as<F>()) : std::nullopt;
  }
  // The Record is known to be of this event, or of one with the same fields.
  constexpr F of(const Record& record) const { return record.as<F>(); }
};

// How a node stands while a field has a word as its value; it decides colour and sign on every picture. Of several
// fields the one that stands last here decides. A node that does not run is `down`, whatever it showed.
enum class Standing : std::uint8_t { serving, in_charge, undecided, refusing, down };

struct Word {
  Name name;
  Standing standing = Standing::serving;

  constexpr operator Name() const { return name; }
  constexpr NameId id() const { return name.id(); }
  constexpr std::string_view text() const { return name.text(); }
  // As a Record of kind `state` holds it.
  constexpr std::int64_t value() const { return static_cast<std::int64_t>(name.id()); }
};

// What a field adds to the picture of its node, beside the words of the inspector.
enum class Shown : std::uint8_t {
  as_text,   // nothing; a field with words decides the ring and the caption
  as_load,   // the node is filled from below: requests that wait or are being served
  as_epoch,  // a coloured arc with the number beside it: a term, a generation
};

// A field of a node's state that the outside may see; `type` says how its values are to be read.
struct Field {
  Name name;
  ValueType type = ValueType::integer;
  std::span<const Word> words = {};  // all values of a field of names; empty: any
  Shown shown = Shown::as_text;
  std::string_view caption = "{}";  // of a field with words or a load, under its node: "{} waiting"
  Weight weight = Weight::story;    // of a field with words; detail: its changes are routine, and no marks of the run

  constexpr NameId id() const { return name.id(); }
  constexpr std::string_view text() const { return name.text(); }
};

// nullptr where the value is none of the field's words.
constexpr const Word* find_word(const Field& field, std::int64_t value) {
  for (const Word& word : field.words)
    if (word.value() == value) return &word;
  return nullptr;
}
constexpr Standing standing_of(const Field& field, std::int64_t value) {
  const Word* word = find_word(field, value);
  return word == nullptr ? Standing::serving : word->standing;
}

// The field whose words selectors know: `leader of server`.
inline constexpr Name kRoleField{"role"};
// The role that `leader of` selects and that the story follows, in any node kind.
inline constexpr Name kLeaderRole{"leader"};

}  // namespace orrery
