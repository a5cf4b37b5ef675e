#include "study/fuzz/child.h"

#include <fcntl.h>
#include <sys/resource.h>
#include <unistd.h>

#include <new>
#include <sstream>
#include <utility>

#include "base/input/operating_system.h"
#include "engine/world.h"
#include "study/experiment/trial.h"

namespace orrery::fuzz {

RunBody quietly(RunBody body, const Journal* errors) {
  return [body = std::move(body), errors] {
    static const int nowhere = ::open("/dev/null", O_WRONLY | O_CLOEXEC);
    if (errors != nullptr)
      errors->capture_errors();
    else
      ::dup2(nowhere, STDERR_FILENO);
    const auto seconds = static_cast<rlim_t>(experiment::Limits().processor_seconds);
    const rlimit no_core{0, 0}, processor{seconds, seconds + 1};
    ::setrlimit(RLIMIT_CORE, &no_core);
    ::setrlimit(RLIMIT_CPU, &processor);
    return body();
  };
}

void RecordLimit::check_now(const Record& record, World& world) {
  const auto count = static_cast<double>(static_cast<std::uint64_t>(record.id));
  if (is_exceeded_ || count <= records_ + per_second_ * record.time.seconds()) return;
  is_exceeded_ = true;
  world.schedule(record.time, [&world] { world.stop(); });
}

tl::expected<RunResult, std::string> RecordLimit::judge(tl::expected<RunResult, std::string> result) const {
  if (!is_exceeded_) return result;
  return tl::unexpected(std::string("a message storm: far more events than without the faults\n"));
}

Journal::Journal() : descriptor_(os::open_memory_file()) {
  if (descriptor_ < 0) throw std::bad_alloc();
}

Journal::~Journal() { ::close(descriptor_); }

void Journal::capture_errors() const { ::dup2(descriptor_, STDERR_FILENO); }

void Journal::write(std::string_view line) const {
  const std::string text = std::string(line) + "\n";
  if (::write(descriptor_, text.data(), text.size()) != std::ssize(text)) throw std::bad_alloc();
}

std::vector<std::string> Journal::lines() const {
  std::string text(static_cast<std::size_t>(::lseek(descriptor_, 0, SEEK_END)), '\0');
  if (::pread(descriptor_, text.data(), text.size(), 0) != std::ssize(text)) throw std::bad_alloc();
  std::vector<std::string> all;
  std::istringstream stream(text);
  for (std::string line; std::getline(stream, line);) all.push_back(line);
  return all;
}

}  // namespace orrery::fuzz
