#include "base/text/file_reads.h"

#include <atomic>

namespace orrery {

namespace {

std::atomic<ReadObserver> read_observer = nullptr;

}  // namespace

void observe_reads(ReadObserver observer) { read_observer = observer; }

void announce_read(const std::filesystem::path& path) {
  if (const ReadObserver observer = read_observer) observer(path);
}

}  // namespace orrery
