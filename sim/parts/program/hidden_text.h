// Keeps the text that a program chooses out of a run, so that the run can be shown without revealing its author. The
// program gets the same input as usual, so the system behaves in the same way.
//
// Prints, warnings, errors, message bodies and the program's own fields are left out. Its names of messages, timers,
// operations and states are replaced by numbered ones, unless they are public.
#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>

namespace orrery::program {

class HiddenText {
 public:
  // Each word of the text is public, and so is each name that Orrery gives a meaning.
  explicit HiddenText(std::string_view public_text);

  void make_public(std::string_view name) { public_.emplace(name); }
  bool is_public(std::string_view name) const { return public_.contains(name); }
  // The name if it is public, or else "NOUN-1", "NOUN-2" and so on. The text lives as long as this object.
  std::string_view shown(std::string_view name, std::string_view noun);
  // The inverse of shown().
  std::string_view original(std::string_view name) const;

 private:
  std::set<std::string, std::less<>> public_;
  std::map<std::string, std::map<std::string, std::string>> aliases_;  // by noun and name
  std::map<std::string_view, std::string_view> originals_;             // by alias
};

// Applies to all later runs of this process, so call it in the child process of one run.
void hide_program_text(std::string_view public_text);
// Null unless that was called.
HiddenText* hidden_text();

}  // namespace orrery::program
