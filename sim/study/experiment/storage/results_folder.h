// Which folder a batch writes to, and its exclusive right to write there.
#pragma once

#include <filesystem>
#include <string>
#include <utility>

#include <tl/expected.hpp>

#include "study/experiment/experiment.h"

namespace orrery::experiment {

// The scenario or experiment file that the argument of `orrery batch` names, in one spelling:
// "sharding/hot-key.yaml" in the library, "./models/queue.yaml" elsewhere.
std::string subject_of(const std::string& argument);

// results/NAME. If that holds the results of another subject: results/PARENT-NAME, then results/NAME-2 and so on.
std::filesystem::path default_folder(const Experiment& experiment, const std::string& subject);

// The same folder if it holds a report on what the argument of `orrery batch` names, even if that is invalid now.
// Otherwise empty.
std::filesystem::path reported_folder(const std::string& argument);

// A lock on a file in the folder: NFS locks files for all machines, but folders only for one.
class FolderLock {
 public:
  // Creates the folder if necessary. The error is one line.
  static tl::expected<FolderLock, std::string> take(const std::filesystem::path& folder);
  FolderLock(FolderLock&& other) noexcept
      : path_(std::move(other.path_)), descriptor_(std::exchange(other.descriptor_, -1)) {}
  FolderLock& operator=(FolderLock&&) = delete;
  ~FolderLock();

 private:
  FolderLock(std::filesystem::path path, int descriptor) : path_(std::move(path)), descriptor_(descriptor) {}

  std::filesystem::path path_;
  int descriptor_;
};

}  // namespace orrery::experiment
