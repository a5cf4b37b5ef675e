// One element of a program's answer: ["timer", "tick", 50000000]. Everything here throws Mistake where it is invalid.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/core/time.h"

namespace orrery::program {

class Action {
 public:
  explicit Action(std::string_view json);

  std::string_view json() const { return json_; }
  std::string_view verb() const { return verb_; }
  // Checks the number of arguments. `form` names them: "NAME, DELAY".
  void expect(std::string_view form, std::size_t optional = 0) const;

  // Arguments are numbered from 1.
  bool has(std::size_t at) const { return at < parts_.size() && parts_[at] != "null"; }
  std::string_view value(std::size_t at) const { return parts_[at]; }
  std::string_view object(std::size_t at) const;
  std::string text(std::size_t at) const;
  std::optional<std::int64_t> as_integer(std::size_t at) const;
  std::int64_t integer(std::size_t at) const;
  Duration delay(std::size_t at) const;

  [[noreturn]] void refuse(std::string reason) const;

 private:
  std::string_view json_, verb_;
  std::vector<std::string_view> parts_;
};

// The actions of an answer. They refer to the line.
std::vector<Action> actions_of(std::string_view line);

// At most `length` bytes of the text, cut between characters, with "..." if it was longer.
std::string shortened(std::string_view text, std::size_t length);

}  // namespace orrery::program
