#include "run/run_file/sqlite.h"

#include <cerrno>
#include <cstring>
#include <filesystem>
#include <utility>

#include <fmt/format.h>
#include <sqlite3.h>

namespace orrery {

namespace {

constexpr int kPrimaryCode = 0xff;

SqliteError error_of(sqlite3* handle, int code) {
  // What the system said to SQLite.
  const int cause = code == SQLITE_IOERR || code == SQLITE_CANTOPEN ? sqlite3_system_errno(handle) : 0;
  if (code == SQLITE_FULL || cause == ENOSPC || cause == EDQUOT) return {"the disk is full", SQLITE_FULL};
  std::string text = sqlite3_errmsg(handle);
  if (cause != 0) text += fmt::format(" ({})", std::strerror(cause));
  return {text, code};
}

void check(int result, sqlite3* handle) {
  if (result != SQLITE_OK) throw error_of(handle, sqlite3_errcode(handle) & kPrimaryCode);
}

// How long one waits for the other's lock: a reader while the writer makes its file one piece at the end of a run.
constexpr int kPatienceMs = 5000;

// A file in WAL mode needs an index in a shared file beside it. A read-only folder cannot have one, nor a file system
// without shared mappings.
bool lacks_log_index(sqlite3* handle, const std::string& file) {
  const int code = sqlite3_exec(handle, "PRAGMA schema_version", nullptr, nullptr, nullptr) & kPrimaryCode;
  std::error_code ignored;
  return (code == SQLITE_READONLY || code == SQLITE_CANTOPEN || code == SQLITE_IOERR || code == SQLITE_PROTOCOL) &&
         !std::filesystem::exists(file + "-journal", ignored);
}

// In exclusive locking mode the index is in private memory. A reader needs no locks, because nobody can write without
// the shared index; a writer leaves WAL mode.
int open_without_log_index(const std::string& file, Database::Mode mode, sqlite3** handle) {
  const bool is_reader = mode == Database::Mode::read;
  std::string uri = "file:";
  for (const unsigned char byte : file) uri += fmt::format("%{:02x}", byte);
  if (std::error_code ignored; is_reader)
    uri += std::filesystem::exists(file + "-wal", ignored) ? "?mode=ro&vfs=unix-none" : "?mode=ro&immutable=1";
  const int flags = SQLITE_OPEN_READWRITE | SQLITE_OPEN_URI | SQLITE_OPEN_NOMUTEX;
  if (const int result = sqlite3_open_v2(uri.c_str(), handle, flags, nullptr); result != SQLITE_OK) return result;
  sqlite3_db_config(*handle, SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, is_reader ? 1 : 0, nullptr);
  std::string sql = "PRAGMA locking_mode = EXCLUSIVE";
  if (!is_reader) sql += "; PRAGMA journal_mode = DELETE; PRAGMA locking_mode = NORMAL";
  return sqlite3_exec(*handle, sql.c_str(), nullptr, nullptr, nullptr);
}

}  // namespace

SqliteError SqliteError::damage(const std::string& text) { return {text, SQLITE_CORRUPT}; }
bool SqliteError::is_disk_full() const { return code_ == SQLITE_FULL; }
bool SqliteError::is_damage() const { return code_ == SQLITE_CORRUPT || code_ == SQLITE_NOTADB; }

// SQLite reads more into some names: `:memory:`, `file:other.db`. An absolute path is none of those.
Database::Database(const std::string& name, Mode mode) {
  const std::string file = std::filesystem::absolute(name).string();
  const int flags = mode == Mode::read ? SQLITE_OPEN_READWRITE : SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE;
  int result = sqlite3_open_v2(file.c_str(), &handle_, flags | SQLITE_OPEN_NOMUTEX, nullptr);
  if (result == SQLITE_OK && lacks_log_index(handle_, file)) {
    const std::string resolved = sqlite3_db_filename(handle_, "main");
    sqlite3_close(handle_);
    result = open_without_log_index(resolved, mode, &handle_);
  }
  if (result != SQLITE_OK) {
    const SqliteError error = error_of(handle_, result & kPrimaryCode);
    sqlite3_close(handle_);
    throw error;
  }
  sqlite3_busy_timeout(handle_, kPatienceMs);
  if (mode == Mode::read) execute("PRAGMA query_only = ON");
}

Database::~Database() { sqlite3_close_v2(handle_); }
Database::Database(Database&& other) noexcept : handle_(std::exchange(other.handle_, nullptr)) {}
Database& Database::operator=(Database&& other) noexcept {
  std::swap(handle_, other.handle_);
  return *this;
}

void Database::execute(const std::string& sql) {
  check(sqlite3_exec(handle_, sql.c_str(), nullptr, nullptr, nullptr), handle_);
}

std::int64_t Database::number(const std::string& sql) {
  Statement statement(*this, sql);
  return statement.step() ? statement.number(0) : 0;
}

std::string Database::text(const std::string& sql) {
  Statement statement(*this, sql);
  return statement.step() ? std::string(statement.text(0)) : std::string();
}

bool Database::is_in_transaction() const { return sqlite3_get_autocommit(handle_) == 0; }

Statement::Statement(const Database& database, std::string_view sql) {
  check(sqlite3_prepare_v3(database.handle(), sql.data(), static_cast<int>(sql.size()), SQLITE_PREPARE_PERSISTENT,
                           &handle_, nullptr),
        database.handle());
}

Statement::~Statement() { sqlite3_finalize(handle_); }
Statement::Statement(Statement&& other) noexcept : handle_(std::exchange(other.handle_, nullptr)) {}

Statement& Statement::bind(int parameter, std::int64_t value) {
  check(sqlite3_bind_int64(handle_, parameter, value), sqlite3_db_handle(handle_));
  return *this;
}

Statement& Statement::bind(int parameter, double value) {
  check(sqlite3_bind_double(handle_, parameter, value), sqlite3_db_handle(handle_));
  return *this;
}

Statement& Statement::bind(int parameter, std::string_view value) {
  check(sqlite3_bind_text64(handle_, parameter, value.data(), value.size(), SQLITE_STATIC, SQLITE_UTF8),
        sqlite3_db_handle(handle_));
  return *this;
}

Statement& Statement::bind_null(int parameter) {
  check(sqlite3_bind_null(handle_, parameter), sqlite3_db_handle(handle_));
  return *this;
}

void Statement::run() {
  while (step()) {
  }
}

bool Statement::step() {
  const int result = sqlite3_step(handle_);
  if (result == SQLITE_ROW) return true;
  // The error is the connection's until the next call to it.
  if (result != SQLITE_DONE) {
    const SqliteError error = error_of(sqlite3_db_handle(handle_), result & kPrimaryCode);
    sqlite3_reset(handle_);
    throw error;
  }
  sqlite3_reset(handle_);
  return false;
}

void Statement::reset() { sqlite3_reset(handle_); }

void Statement::clear() {
  sqlite3_reset(handle_);
  sqlite3_clear_bindings(handle_);
}

bool Statement::is_null(int column) const { return sqlite3_column_type(handle_, column) == SQLITE_NULL; }
bool Statement::is_text(int column) const { return sqlite3_column_type(handle_, column) == SQLITE_TEXT; }
bool Statement::is_integer(int column) const { return sqlite3_column_type(handle_, column) == SQLITE_INTEGER; }
std::int64_t Statement::number(int column) const { return sqlite3_column_int64(handle_, column); }
double Statement::real(int column) const { return sqlite3_column_double(handle_, column); }
std::string_view Statement::text(int column) const {
  const auto* text = reinterpret_cast<const char*>(sqlite3_column_text(handle_, column));
  return text == nullptr ? std::string_view()
                         : std::string_view(text, static_cast<std::size_t>(sqlite3_column_bytes(handle_, column)));
}

}  // namespace orrery
