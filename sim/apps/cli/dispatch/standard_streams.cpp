#include "apps/cli/dispatch/standard_streams.h"

#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstring>
#include <new>

#include <fmt/format.h>

#include "apps/cli/common/console.h"

namespace orrery::cli {

namespace {

bool may_reach_terminal = true;  // of standard output, also through a pipe
int printing_descriptor = STDOUT_FILENO;

// The C library keeps only the fact of a failure. Its reason would be lost by the next call that sets errno.
ssize_t write_remembering_failure(int descriptor, const char* bytes, std::size_t size) {
  if (may_reach_terminal || descriptor != STDOUT_FILENO) make_room_for_output();
  for (std::size_t written = 0; written < size;) {
    const ssize_t count = ::write(descriptor, bytes + written, size - written);
    if (count < 0 && errno == EINTR) continue;
    if (count < 0) {
      if (console_state->output_error == 0) console_state->output_error = errno;
      return static_cast<ssize_t>(written);
    }
    written += static_cast<std::size_t>(count);
  }
  return static_cast<ssize_t>(size);
}

ssize_t write_standard_output(void*, const char* bytes, std::size_t size) {
  return write_remembering_failure(printing_descriptor, bytes, size);
}

}  // namespace

void secure_standard_streams() {
  // Reading only: writing to it fails as writing to a closed stream would.
  for (int descriptor = 0; descriptor <= 2; ++descriptor)
    if (::fcntl(descriptor, F_GETFD) == -1 && errno == EBADF) static_cast<void>(::open("/dev/null", O_RDONLY));
  // A write beyond a size limit then fails with an error, instead of ending the process in silence.
  std::signal(SIGXFSZ, [](int) {});
  void* shared = ::mmap(nullptr, sizeof(ConsoleState), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  std::FILE* output = ::fopencookie(nullptr, "w", {nullptr, write_standard_output, nullptr, nullptr});
  if (shared == MAP_FAILED || output == nullptr) throw std::bad_alloc();
  console_state = new (shared) ConsoleState;
  const bool is_terminal = ::isatty(STDOUT_FILENO) == 1;
  may_reach_terminal = is_terminal || ::lseek(STDOUT_FILENO, 0, SEEK_CUR) < 0;
  std::setvbuf(output, nullptr, is_terminal ? _IOLBF : _IOFBF, 0);
  stdout = output;
}

void reserve_standard_output() { printing_descriptor = STDERR_FILENO; }

void write_streamed_output(std::string_view bytes) {
  static const bool is_terminal = ::isatty(STDOUT_FILENO) == 1;
  std::fflush(stdout);
  const std::string written = is_terminal ? for_terminal(bytes) : std::string(bytes);
  write_remembering_failure(STDOUT_FILENO, written.data(), written.size());
}

ExitCode finish(ExitCode code) {
  erase_progress_line();
  std::fflush(stdout);
  if (console_state->output_error == 0) return code;
  complain(fmt::format("cannot write to standard output: {}", std::strerror(console_state->output_error)));
  return ExitCode::bad_input;
}

}  // namespace orrery::cli
