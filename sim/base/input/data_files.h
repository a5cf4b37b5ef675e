// Reads the tables and logs that values name. docs/model/traces.md lists the accepted forms.
#pragma once

#include <memory>
#include <span>
#include <string>
#include <utility>

#include "base/core/trace.h"
#include "base/core/value_files.h"
#include "base/core/value_text.h"

namespace orrery {

// Errors name the file and the line.
class DataFiles final : public ValueFiles {
 public:
  // Relative names start at `directory`. A table of arrivals can name the `operations` verbatim.
  explicit DataFiles(std::string directory, std::span<const std::string> operations = {})
      : directory_(std::move(directory)), operations_(operations) {}

  // Measured durations or sizes.
  Read<Distribution> samples(const FileColumn& source) const override;
  // A table with the column `time`, and `size` and `operation` where they were recorded. Timestamps become times since
  // the earliest one. An empty size or operation was not recorded.
  Read<std::shared_ptr<const Trace>> trace(const FileColumn& source) const override;

 private:
  std::string directory_;
  std::span<const std::string> operations_;
};

}  // namespace orrery
