#include "apps/cli/inspect/command_why.h"

#include <nlohmann/json.hpp>

#include "apps/cli/inspect/run_queries.h"
#include "run/run_file/causes.h"

namespace orrery::cli {

namespace {

ExitCode print_chain_json(const run_file::RunFile& run, const run_file::Chain& chain) {
  nlohmann::ordered_json causes = nlohmann::ordered_json::array();
  for (const run_file::Cause& cause : chain.causes) {
    causes.push_back(event_object(run, cause.event));
    nlohmann::ordered_json& others = causes.back()["meanwhile"] = nlohmann::ordered_json::array();
    for (const run_file::Event& other : cause.meanwhile) others.push_back(event_object(run, other));
  }
  print_json({{"complete", !chain.goes_further_back}, {"causes", causes}});
  return ExitCode::held;
}

}  // namespace

ExitCode why(const WhyOptions& options) {
  const auto run = open_run(options.run, "why");
  if (!run) return ExitCode::bad_input;
  return reading("why", options.run, [&] {
    const auto until = read_time("--at", options.at);
    const auto event = until ? read_event(*run, options.event, *until) : tl::unexpected(until.error());
    if (!event) {
      complain(event.error(), "why");
      return ExitCode::bad_input;
    }
    const Paint paint(wants_color(options.color));
    const Columns columns = columns_for(*run);
    run_file::EventTeller teller(*run);
    const run_file::Chain chain = run_file::chain_of(*run, *event);
    if (options.json) return print_chain_json(*run, chain);
    if (chain.goes_further_back)
      print(paint.faint("                earlier causes are omitted; only the latest round is shown\n"));
    for (const run_file::Cause& cause : chain.causes) {
      for (const run_file::Event& meanwhile : cause.meanwhile)
        print(paint.faint(event_line(columns, meanwhile, teller.tell(meanwhile), Paint(false)) + "  (meanwhile)") +
              "\n");
      print(event_line(columns, cause.event, teller.tell(cause.event), paint) + "\n");
    }
    return ExitCode::held;
  });
}

}  // namespace orrery::cli
