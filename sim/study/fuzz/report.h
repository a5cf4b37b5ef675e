// The result of a search or of a shrinking, as text, JSON and JUnit XML.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>

#include <nlohmann/json.hpp>

#include "run/terminal.h"
#include "study/fuzz/search.h"

namespace orrery::fuzz {

struct ExampleFile {
  std::string path = {};     // empty: none was written
  std::string command = {};  // that reproduces the failure
};

struct ReportContext {
  std::string scenario = {};
  std::uint64_t first_seed = 1;
  bool is_search = true;  // false: one run was shrunk
  bool is_interrupted = false;
  std::function<ExampleFile(const VariantReport&, const FailureGroup&)> file_of = {};
  // Of shrinking: by variant, the verdict of the original run and objection_of() it.
  std::map<std::string, Finding> originals = {};
};

// The text, the JSON, the JUnit report and the exit code all follow this.
Verdict search_verdict(const Report& report, const ReportContext& context);

// `is_quiet`: only the failures and the verdict.
std::string report_text(const Report& report, const ReportContext& context, bool is_quiet, const Page& page,
                        const Paint& paint);
nlohmann::ordered_json report_json(const Report& report, const ReportContext& context);
// A suite for each variant, with a case for each invariant and harm, and one for recovery.
std::string report_junit(const Report& report, const ReportContext& context);

}  // namespace orrery::fuzz
