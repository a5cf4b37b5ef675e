// How a database is written while other processes read it, on any file system with locks.
#pragma once

#include <filesystem>

#include "run/run_file/sqlite.h"

namespace orrery::run_file {

// Uses the write-ahead log where it works, and a rollback journal elsewhere. The caller must be the file's only writer.
// True for the write-ahead log.
bool choose_journal_mode(Database& database);

// With a rollback journal, an open query blocks every commit. Makes the connection wait until the query ends or
// `is_cancelled` returns true. A long wait is reported on standard error.
void wait_for_readers(Database& database, bool (*is_cancelled)() = nullptr);

// Removes the files that SQLite keeps beside a database. Call it before removing the database: afterwards they may
// belong to its successor.
void remove_journals(const std::filesystem::path& path);

}  // namespace orrery::run_file
