// The files that a level reads besides its scenario: recorded while it loads, stored with its runs, and written out
// again where the originals are not at hand.
#pragma once

#include <cstdint>
#include <filesystem>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <tl/expected.hpp>

#include "base/input/input_files.h"
#include "base/output/temporary.h"

namespace orrery::experiment {

struct InputFile {
  using Stamp = std::pair<std::uintmax_t, std::filesystem::file_time_type>;  // size, modification time

  std::string name;      // as the scenario or the platform file spells it
  std::string platform;  // name of the platform file that refers to it; empty if the scenario does
  std::string digest = {};
  std::shared_ptr<const std::string> content = {};
  std::filesystem::path path = {};  // empty if it came from a results database
  Stamp stamp = {};                 // of `path`, from before it was read

  bool has_changed() const;
};

// Records the files that scenarios name while it lives. Each file is read once.
class InputRecorder {
 public:
  InputRecorder();

  // The files named since the last call, and those that they refer to, sorted. The error is one line.
  tl::expected<std::vector<InputFile>, std::string> take();

 private:
  struct Source {
    InputFile::Stamp stamp;
    std::string digest = {};
    std::shared_ptr<const std::string> content = {};
    std::optional<std::vector<std::string>> references = {};
  };
  Source& source_of(const std::filesystem::path& path);
  tl::expected<InputFile, std::string> read(const std::string& name, const std::string& platform,
                                            const std::filesystem::path& path);

  std::map<std::string, NamedInput> named_;
  std::map<std::filesystem::path, Source> sources_;
  InputHook hook_;
};

using InputPaths = std::map<std::string, std::filesystem::path>;  // by the name in the scenario

// Writes copies of the files. The copy of a platform file refers to the copies of its profiles.
tl::expected<InputPaths, std::string> write_inputs(const std::vector<InputFile>& inputs, output::ScratchFolder& folder);
// While the hook lives, scenarios read the copies. `paths` must outlive it.
InputHook redirect_inputs(const InputPaths& paths);

}  // namespace orrery::experiment
