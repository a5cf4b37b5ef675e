#include "run/run_file/journal_mode.h"

#include <sys/statfs.h>

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <thread>

#include <fmt/format.h>
#include <sqlite3.h>

#include "base/input/operating_system.h"

namespace orrery::run_file {

namespace fs = std::filesystem;

namespace {

// Readers on other machines cannot share the log's index in memory. No trial on one machine shows that.
bool is_on_network(const fs::path& path) {
  // statfs(2) types of NFS, SMB, CIFS, SMB2, Lustre, GPFS, Ceph, BeeGFS, PanFS, AFS, GFS2, OCFS2 and FUSE.
  constexpr std::uint32_t kShared[] = {0x6969,     0x517b,     0xff534d42, 0xfe534d42, 0x0bd00bd0,
                                       0x47504653, 0x00c36400, 0x19830326, 0xaad7aaea, 0x5346414f,
                                       0x01161970, 0x7461636f, 0x65735546};
  struct statfs status = {};
  return ::statfs(path.c_str(), &status) == 0 &&
         std::ranges::count(kShared, static_cast<std::uint32_t>(status.f_type)) > 0;
}

// The trial uses a database of its own, because a failure would shut out the readers of the real one.
bool supports_write_ahead_log(const fs::path& path) {
  const fs::path probe = path.parent_path() / fmt::format(".orrery-probe-{:x}", fs::hash_value(path.filename()));
  bool is_supported = true;
  try {
    Database(probe, Database::Mode::create)
        .execute("PRAGMA synchronous = OFF; PRAGMA journal_mode = WAL; PRAGMA user_version = 1");
  } catch (const SqliteError&) {
    is_supported = false;
  }
  std::error_code ignored;
  remove_journals(probe);
  fs::remove(probe, ignored);
  return is_supported;
}

int on_busy(void* is_cancelled, int attempts) {
  constexpr std::chrono::milliseconds kPause(5);
  if (attempts == std::chrono::seconds(2) / kPause)
    std::fputs("orrery: waiting for another program to finish its query of the database\n", stderr);
  std::this_thread::sleep_for(kPause);
  return is_cancelled != nullptr && reinterpret_cast<bool (*)()>(is_cancelled)() ? 0 : 1;
}

}  // namespace

bool choose_journal_mode(Database& database) {
  if (!os::has_concurrency()) return false;
  const fs::path path = sqlite3_db_filename(database.handle(), "main");
  const bool uses_log = !is_on_network(path) && supports_write_ahead_log(path);
  // Spilling the cache would lock readers out until the commit.
  database.execute(uses_log ? "PRAGMA journal_mode = WAL" : "PRAGMA journal_mode = DELETE; PRAGMA cache_spill = OFF");
  return uses_log;
}

void wait_for_readers(Database& database, bool (*is_cancelled)()) {
  sqlite3_busy_handler(database.handle(), on_busy, reinterpret_cast<void*>(is_cancelled));
}

void remove_journals(const fs::path& path) {
  std::error_code ignored;
  for (const char* suffix : {"-wal", "-shm", "-journal"}) fs::remove(fs::path(path) += suffix, ignored);
}

}  // namespace orrery::run_file
