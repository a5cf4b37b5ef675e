// How a database is written while other processes read it, on any file system with locks.
#pragma once

#include <filesystem>

#include "run_file/sqlite.h"

namespace orrery::run_file {

// Uses the write-ahead log where it works, and a rollback journal elsewhere. The caller must be the file's only writer.
void choose_journal_mode(Database& database);

// With a rollback journal, an open query blocks every commit. Makes the connection wait until the query ends or
// `is_cancelled` returns true. A long wait is reported on standard error.
void wait_for_readers(Database& database, bool (*is_cancelled)() = nullptr);

// The files that SQLite keeps beside a database.
inline constexpr const char* kJournalSuffixes[] = {"-wal", "-shm", "-journal"};
// Removes those first: once the database is gone, they may belong to its successor.
void remove_database(const std::filesystem::path& path);

}  // namespace orrery::run_file
