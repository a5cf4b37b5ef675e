#include "base/input/input_files.h"

#include <utility>

namespace orrery {

namespace {

thread_local const InputHook* innermost_input_hook = nullptr;

}  // namespace

std::filesystem::path input_file(std::string_view directory, std::string_view name, InputKind kind) {
  NamedInput input{std::string(name), std::filesystem::path(directory) / name, kind};
  if (innermost_input_hook != nullptr) innermost_input_hook->apply(input);
  return std::move(input.path);
}

InputHook::InputHook(std::function<void(NamedInput&)> function)
    : function_(std::move(function)), outer_(std::exchange(innermost_input_hook, this)) {}

InputHook::~InputHook() { innermost_input_hook = outer_; }

void InputHook::apply(NamedInput& input) const {
  if (outer_ != nullptr) outer_->apply(input);
  function_(input);
}

}  // namespace orrery
