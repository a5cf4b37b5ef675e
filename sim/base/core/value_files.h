// The files that a value can name, as in `empirical file=delays.csv`. The grammar of values opens no file itself: its
// caller passes a reader, such as that of base/input/data_files.h.
#pragma once

#include <memory>
#include <string_view>

#include <tl/expected.hpp>

#include "base/core/distribution.h"

namespace orrery {

struct Trace;       // base/core/trace.h
struct ValueError;  // base/core/parameters.h

// The arguments of `empirical` and `trace`.
struct FileColumn {
  std::string_view file;
  std::string_view column = {};  // a heading or a number from 1; empty: the reader finds it
  std::string_view unit = {};    // of plain numbers; empty: the unit in the heading, seconds, or Unix time in a trace
  SampleKind kind = SampleKind::duration;  // of `empirical`
};

// This class refuses every file. It serves the values that code supplies, such as defaults.
class ValueFiles {
 public:
  virtual ~ValueFiles() = default;

  virtual tl::expected<Distribution, ValueError> samples(const FileColumn& source) const;
  virtual tl::expected<std::shared_ptr<const Trace>, ValueError> trace(const FileColumn& source) const;
};

}  // namespace orrery
