// Resolves the files that a scenario names. Every reader calls input_file() each time it is given a name, also when it
// has cached the contents, so that a batch can record a run's inputs and replace them with stored copies.
#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <string>
#include <string_view>

namespace orrery {

enum class InputKind : std::uint8_t {
  table,
  platform,  // SimGrid XML, which may refer to profile files
};

struct NamedInput {
  std::string name;            // as the scenario spells it
  std::filesystem::path path;  // the file to read
  InputKind kind = InputKind::table;
};

// The file to read for `name` in a scenario whose relative names start at `directory`. It need not exist.
std::filesystem::path input_file(std::string_view directory, std::string_view name, InputKind kind = InputKind::table);

// While it lives, its function sees every input that this thread resolves and may change the path. Hooks nest; the
// oldest runs first.
class InputHook {
 public:
  explicit InputHook(std::function<void(NamedInput&)> function);
  InputHook(const InputHook&) = delete;
  InputHook& operator=(const InputHook&) = delete;
  ~InputHook();

 private:
  friend std::filesystem::path input_file(std::string_view, std::string_view, InputKind);
  void apply(NamedInput& input) const;

  std::function<void(NamedInput&)> function_;
  const InputHook* outer_;
};

}  // namespace orrery
