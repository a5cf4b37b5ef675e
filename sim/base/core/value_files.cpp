#include "base/core/value_files.h"

#include "base/core/value_text.h"

namespace orrery {

namespace {

tl::unexpected<ValueError> refuse_file(const FileColumn& source) {
  return tl::unexpected(unexpected("a value that names no file", source.file));
}

}  // namespace

Read<Distribution> ValueFiles::samples(const FileColumn& source) const { return refuse_file(source); }

Read<std::shared_ptr<const Trace>> ValueFiles::trace(const FileColumn& source) const { return refuse_file(source); }

}  // namespace orrery
