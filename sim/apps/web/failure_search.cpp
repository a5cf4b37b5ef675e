// `orrery fuzz --first`, divided among Workers: each run is a part of the search, and one Worker merges and shrinks.
#include "apps/web/handlers.h"
#include "study/fuzz/parts.h"
#include "study/fuzz/report.h"

namespace orrery::web {
namespace {

// Opening a search runs the scenario, so the latest one is kept.
const fuzz::Search& search_of(const Json& request) {
  static Json subject;
  static fuzz::Search search;
  const Json& wanted = request.at("search");
  if (subject == wanted) return search;
  fuzz::SearchOptions options{.runs = wanted.at("runs"),
                              .first_seed = wanted.at("firstSeed"),
                              .checks_expectations = wanted.at("expectations")};
  options.shrinks_on = [](const fuzz::Failure&, std::size_t runs) {
    report_progress({{"phase", "shrink"}, {"runs", runs}});
    return true;
  };
  search = required(fuzz::Search::open(text_of(wanted), {scenario_of(wanted).variant, {}}, options));
  subject = wanted;
  return search;
}

}  // namespace

Json on_fuzz(const Json& request) {
  const fuzz::Search& search = search_of(request);
  fuzz::Report report = search.empty_report();
  search.run(report, request.at("number"), static_cast<std::size_t>(search.options().runs));
  return {{"report", Json(fuzz::stored_variant(report.variants.front()))}, {"hasFailed", report.failures() > 0}};
}

Json on_shrink(const Json& request) {
  const fuzz::Search& search = search_of(request);
  fuzz::Report report = search.empty_report();
  fuzz::VariantReport& total = report.variants.front();
  for (const Json& stored : request.at("reports")) {
    fuzz::VariantReport part;
    fuzz::restore_variant(stored, part);
    if (total.failures.empty()) total.add(part);
  }
  for (fuzz::FailureGroup& group : total.failures) {
    search.find_example(0, group);
    if (group.example) break;
  }
  return fuzz::report_json(report, {.first_seed = search.options().first_seed,
                                    .file_of = [](const auto&, const auto&) { return fuzz::ExampleFile(); }});
}

}  // namespace orrery::web
