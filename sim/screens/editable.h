// What the editor needs from a document: its parts, and the changes that it allows. A document is one text and never
// changes. Each change gives another text, for which the front end makes another document.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include <tl/expected.hpp>

#include "base/core/time.h"
#include "study/builder/part_form.h"
#include "teaching/challenge/challenge.h"

namespace orrery::screens {

// A card or a line. Without a group, it is the free stage.
using Spot = challenge::Spot;

struct TextChange {
  std::string text;
  std::string name = {};                     // of the run and of the step of Undo; empty: the difference names it
  std::string note = {};                     // sentences that say what was done
  std::optional<Instant> fault_begins = {};  // if the change only adds a fault
  std::string item = {};                     // the id of the item to show afterwards
  std::string doubt = {};                    // an error that the change introduces; the user may insist on it
};
// The error is a sentence.
using Changed = tl::expected<TextChange, std::string>;

// Something that can be added.
struct Addable {
  std::string id, name, purpose;
  std::string tip = {}, badge = {};
};

struct AddableShelf {
  std::string title;
  std::vector<Addable> addables = {};
  std::string further_title = {};
  std::vector<AddableShelf> further = {};  // they have none of their own
};

struct Placement {
  Spot spot;
  std::string text;  // "a circuit breaker on web → stock"
  std::function<Changed()> apply;
  std::string node = {};       // if it concerns only one instance of the group
  std::string why_alone = {};  // sentences, if this is only a substitute for what was asked for
};
// At least one, the likeliest first, or else sentences that say why there is none. They refer to their document.
using Placements = tl::expected<std::vector<Placement>, std::string>;

// Something that the document has, and that has a form.
struct Item {
  std::string id, heading, title;  // items of one heading are adjacent
  std::vector<Spot> spots = {};    // where a click selects it
  std::string detail = {}, badge = {};
  std::string removal = {};  // the label of the button that removes it; empty if it stays
  bool can_connect = false, can_duplicate = false;
};

class Editable {
 public:
  Editable() = default;
  Editable(const Editable&) = delete;
  Editable& operator=(const Editable&) = delete;
  virtual ~Editable() = default;

  virtual const std::string& text() const = 0;
  // An edited text with whatever must accompany the edit.
  virtual std::string completed(const std::string& edited) const { return edited; }
  // What the user could do next, in a sentence or two.
  virtual std::string next_step() const = 0;
  // At least one.
  virtual const std::vector<AddableShelf>& shelves() const = 0;
  virtual const std::vector<Item>& items() const = 0;

  // `now` is the time on the stage. Fails on an unknown id.
  virtual Placements placements(const std::string& addable, Instant now) const = 0;
  // To `target`, or to any group if that is empty. The spot of each is the other end.
  virtual Placements connections(const std::string& group, const std::string& target) const = 0;

  // These take one of items(). Each field has its label, or else a path that reads as one.
  virtual builder::PartForm form(const Item& item) const = 0;
  virtual Changed with_value(const Item& item, const editing::SettingChange& change) const = 0;
  virtual Changed without(const Item& item) const = 0;
  virtual Changed with_duplicate(const Item& item) const = 0;
};

}  // namespace orrery::screens
