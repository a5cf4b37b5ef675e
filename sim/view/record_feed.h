// The one reader that feeds the patterns' models: chosen events of a run file, once each and in order.
#pragma once

#include <cstddef>
#include <functional>
#include <utility>
#include <vector>

#include "run/run_file/run_file.h"

namespace orrery::picture {

// Refers to the file, which must outlive it, and may throw SqliteError.
class RecordFeed {
 public:
  using Follow = std::function<void(const run_file::Event&)>;

  // These domain events, all Records of these kinds (not traffic), and the changes of these fields.
  RecordFeed(const run_file::RunFile& file, const std::vector<Name>& events, const std::vector<RecordKind>& kinds = {},
             const std::vector<Name>& fields = {});

  // Reads at most `count` further events of each name and kind. True if there are more.
  bool read(std::size_t count, const Follow& follow);
  void read_all(const Follow& follow);
  RecordId position() const { return read_; }  // everything up to this event has been read

 private:
  const run_file::RunFile& file_;
  std::vector<std::pair<RecordKind, NameId>> streams_;
  RecordId read_{};
};

}  // namespace orrery::picture
