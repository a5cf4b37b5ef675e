// The operations of clients, each a row once it has ended.
#pragma once

#include <cstdint>
#include <map>
#include <string_view>
#include <utility>

#include "base/core/record.h"
#include "run/run_file/bulk_insert.h"

namespace orrery::run_file {

class OperationRows {
 public:
  explicit OperationRows(Database& database);

  void follow(const Record& record);
  // The run is over: those that have not ended stay open.
  void finish();
  // Carries out what is not yet in the table.
  void flush() { rows_.flush(); }

 private:
  void end(const Record& record, std::string_view outcome);
  void write(const Record& begun, const Record* ended, std::string_view outcome);

  BulkInsert rows_;
  std::map<std::pair<NodeId, std::int64_t>, Record> open_;
};

}  // namespace orrery::run_file
