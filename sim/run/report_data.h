// The ledger's report in words.
#pragma once

#include <span>
#include <string>

#include "run/result.h"
#include "run/terminal.h"
#include "run/text_table.h"

namespace orrery {

enum class DataDetail : std::uint8_t {
  incidents,  // nothing unless data is lost, missing or wrong
  brief,      // the counts of a few accounts; findings give the incidents
  full,
};

// The block that begins with "Data"; empty if no write was acknowledged.
std::string data_text(std::span<const RunResult> results, DataDetail detail, const Page& page);

// The counts of a few accounts, for variants_text().
TableRows data_rows(std::span<const RunResult> results);

}  // namespace orrery
