#include <fmt/format.h>

#include "explain/explain.h"
#include "frontend/loading.h"
#include "kit/program_binding.h"
#include "run/programs.h"
#include "text/shell_word.h"
#include "tools/commands.h"
#include "tools/progress_line.h"

namespace orrery::cli {

namespace {

// Options are never broken across lines, so that they can be copied.
std::string explanation_text(const explain::Report& report, const RunOptions& run) {
  constexpr std::size_t kIndent = 11;
  const Page wrapping{page().width, true};
  const Paint paint(wants_color(run.color));
  std::string text = report.variant.empty() ? "" : fmt::format("Variant {}\n\n", report.variant);
  for (const explain::Explained& found : report.findings) {
    if (found.follows) continue;
    text += paint.bold(hanging(found.text, 0, wrapping)) + "\n";
    for (const explain::Line& line : found.lines) {
      text += fmt::format("  {:9}{}\n", explain::kLineLabels[static_cast<std::size_t>(line.type)],
                          hanging(line.text, kIndent, wrapping));
      for (const std::string& harm : line.adds)
        text += fmt::format("    {:7}{}\n", "but", hanging(harm, kIndent, wrapping));
      if (!line.option.empty()) text += fmt::format("{:{}}{}\n", "", kIndent, paint.faint(line.option));
    }
    for (const explain::Explained& other : report.findings)
      if (other.follows && &report.findings[*other.follows] == &found)
        text += fmt::format("  {:9}{}\n", "also", hanging(other.text, kIndent, wrapping));
    text += "\n";
  }
  text += hanging(report.summary + (report.is_cut_short ? " Raise the limit with --runs." : ""), 0, wrapping) + "\n";
  if (report.findings.empty()) return text;
  text += fmt::format("To repeat a run, add its options to: orrery run {} --seed {}", shell_word(run.scenario),
                      report.seed);
  if (!run.as.empty()) text += " --as " + shell_word(run.as);
  if (!report.variant.empty()) text += " --variant " + shell_word(report.variant);
  for (const std::string& change : run.set) text += " --set " + shell_word(change);
  return text + binding_options() + "\n";
}

}  // namespace

ExitCode explain_command(const RunOptions& run, const ExplainOptions& options) {
  const auto text = read_text(run.scenario, run.as);
  if (!text) return refuse_text(text.error());
  const auto variants = load_each(*text, run.variant, run.set);
  if (!variants) return refuse_text(variants.error());
  if (const std::string error = binding_error(*variants); !error.empty()) return refuse_text(error);
  if (!options.progress) complain_text(variants->front().warnings.str());

  ProgressLine progress(options.progress);
  explain::Request request{{run.variant, variants->front().overrides}};
  if (!run.uses_scenario_seed) request.seed = run.seed;
  request.jobs = run.jobs == 0 ? available_processors() : run.jobs;
  request.runs_max = options.runs.value_or(request.runs_max);
  request.seeks_remedies = !options.causes_only;
  request.on_progress = [&](std::size_t done, std::size_t planned) {
    progress.tell([&](double) {
      return options.progress ? fmt::format(R"({{"runs":{},"planned":{}}})", done, planned)
                              : fmt::format("run {} of at least {}", done, planned);
    });
    return true;
  };
  const auto report = explain::explain_scenario(*text, request);
  progress.clear();
  if (!report) {
    const RunError& error = report.error();
    error.kind == RunError::Kind::input ? complain_text(error.text) : complain(error.text, "explain");
    return error.kind == RunError::Kind::died ? ExitCode::bug : ExitCode::bad_input;
  }
  print(run.json ? explain::report_json(*report) + "\n" : explanation_text(*report, run));
  return ExitCode::held;
}

}  // namespace orrery::cli
