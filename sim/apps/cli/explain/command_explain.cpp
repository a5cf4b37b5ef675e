#include "apps/cli/explain/command_explain.h"

#include <cstdio>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include "apps/cli/common/loading.h"
#include "apps/cli/common/progress_line.h"
#include "apps/cli/dispatch/named_output.h"
#include "apps/cli/explain/explain_apply.h"
#include "apps/cli/explain/explain_text.h"
#include "apps/cli/explain/limits_view.h"
#include "apps/cli/explain/live_text.h"
#include "base/output/interrupt.h"
#include "base/output/output_file.h"
#include "base/text/json.h"
#include "base/text/shell_word.h"
#include "bridges/export/changed_policies.h"
#include "parts/kit/program_binding.h"
#include "run/programs.h"
#include "study/explain/explain.h"
#include "study/trials/answer_cache.h"

namespace orrery::cli {

namespace {

class ExplainCommand {
 public:
  ExplainCommand(const ExplainOptions& options, const ScenarioText& text, Overrides overrides)
      : options_(options), text_(text), overrides_(std::move(overrides)), progress_(options.progress) {
    if (const Page terminal = page(); terminal.breaks) layout_.width = terminal.width;
    layout_.shows_all = options.all;
    layout_.shows_findings = !options.quiet;
    layout_.offers_apply = !options.apply;
    layout_.paint = Paint(wants_color(options.color));
  }

  ExitCode run() {
    const auto report = explain::explain_scenario(text_, request());
    progress_.clear();
    live_.clear();
    if (!report) return output::is_interrupted() ? ExitCode::undecided : fail(report.error());
    ExitCode code = ExitCode::held;
    if (options_.apply && !output::is_interrupted()) {
      code = apply(*report, *options_.apply);
    } else {
      print(options_.json ? explain::report_json(*report) + "\n" : final_text(*report));
      if (options_.apply) complain(fmt::format("interrupted, so {} was not written", options_.output), "explain");
    }
    return options_.svg.empty() ? code : worse(code, write_map(*report));
  }

 private:
  explain::Request request() {
    explain::Request request{{options_.variant, overrides_}};
    request.seed = options_.seed;
    request.runner = {options_.jobs == 0 ? available_processors() : options_.jobs, output::is_interrupted,
                      cache_.get()};
    request.runs_max = options_.runs.value_or(request.runs_max);
    request.seeks_remedies = !options_.causes_only;
    request.maps_limits = options_.limits;
    request.on_result = [this](const explain::Report& so_far) { show_result(so_far); };
    request.on_progress = [this](std::size_t done, std::size_t planned) {
      done_ = done;
      planned_ = planned;
      progress_.tell([&](double) {
        return options_.progress ? fmt::format(R"({{"runs":{},"planned":{}}})", done, planned)
                                 : fmt::format("run {} of at least {}", done, planned);
      });
      return !output::is_interrupted();
    };
    return request;
  }

  void show_result(const explain::Report& so_far) {
    if (options_.progress) {
      complain_text(fmt::format("{{\"runs\":{},\"planned\":{},\"report\":{}}}\n", done_, planned_,
                                dump_json(parse_json(explain::report_json(so_far)))));
    } else if (const std::size_t lines = LiveText::lines_max(); lines > 0 && !options_.json && !options_.quiet) {
      progress_.clear();
      live_.show(
          explanation_text(so_far, "", {layout_.width, std::min(lines, layout_.rows_max), false, layout_.paint}));
    }
  }

  static ExitCode fail(const RunError& error) {
    error.kind == RunError::Kind::input ? complain_text(error.text) : complain(error.text, "explain");
    return error.kind == RunError::Kind::died ? ExitCode::bug : ExitCode::bad_input;
  }

  static std::string variant_option(const explain::Report& report) {
    return report.variant.empty() ? "" : " --variant " + shell_word(report.variant);
  }

  static std::string run_command_line(const std::string& file, const explain::Report& report) {
    return fmt::format("orrery run {} --seed {}{}{}", shell_word(file), report.seed, variant_option(report),
                       binding_options());
  }

  std::string explained_command(const explain::Report& report) const {
    std::string command = run_command_line(options_.scenario, report);
    if (!options_.as.empty()) command += " --as " + shell_word(options_.as);
    for (const std::string& change : options_.set) command += " --set " + shell_word(change);
    return command;
  }

  std::string final_text(explain::Report report) const {
    if (report.is_cut_short && !output::is_interrupted()) report.summary += " Raise the limit with --runs.";
    return (report.limits ? limits_text : explanation_text)(report, explained_command(report), layout_);
  }

  ExitCode write_map(const explain::Report& report) const {
    if (output::is_interrupted() || !report.limits) {
      complain(fmt::format("the map is incomplete, so {} was not written", options_.svg), "explain");
      return ExitCode::held;
    }
    const auto written = write_output("--svg", options_.svg, limits_svg(report, explained_command(report)));
    return written ? ExitCode::held : refuse("explain", written.error());
  }

  static std::string missing_remedy(const explain::Report& report, std::uint64_t number) {
    const std::string reason = !report.remedies.empty()
                                   ? fmt::format("the search found only {}", report.remedies.size())
                               : report.findings.empty() ? "the search found nothing to repair"
                                                         : "the search found none";
    return fmt::format("there is no remedy {}: {}{}", number, reason,
                       report.is_cut_short ? " before it reached the limit of --runs" : "");
  }

  ExitCode apply(const explain::Report& report, std::uint64_t number) const {
    if (number > report.remedies.size()) return refuse("explain", missing_remedy(report, number));
    const explain::Remedy& remedy = report.remedies[number - 1];
    LoadOptions load{report.variant, overrides_};
    const std::vector<PolicyExport> exports = changed_policy_exports(text_, load, remedy.overrides);
    load.overrides.insert(load.overrides.end(), remedy.overrides.begin(), remedy.overrides.end());
    const EditedText repaired = write_repaired(options_.output, text_, load);
    if (!repaired) return refuse("explain", repaired.error());
    const auto diff = unified_diff(text_, *repaired, options_.output);
    if (!diff) complain("cannot show the difference: " + diff.error(), "explain");
    print(options_.json ? applied_json(report, number, diff.value_or(""), exports)
                        : applied_text(report, number, diff.value_or(""), exports));
    return ExitCode::held;
  }

  std::string applied_text(const explain::Report& report, std::uint64_t number, std::string diff,
                           const std::vector<PolicyExport>& exports) const {
    std::erase(diff, '\r');
    std::string text = options_.all || options_.limits ? final_text(report) + "\n" : "";
    text += fmt::format("{}\n{}\nWrote {}. To run it: {}\n", remedy_text(report.remedies[number - 1], number, layout_),
                        diff, options_.output, run_command_line(options_.output, report));
    if (!exports.empty()) text += "To export the changed policies:\n";
    for (const PolicyExport& file : exports)
      text += fmt::format("  orrery export {}{} --call {} --to {}{}{}\n", shell_word(options_.output),
                          variant_option(report), shell_word(file.call), file.format,
                          file.omitted.empty() ? "" : "  # without ", fmt::join(file.omitted, ", "));
    return text;
  }

  std::string applied_json(const explain::Report& report, std::uint64_t number, const std::string& diff,
                           const std::vector<PolicyExport>& exports) const {
    nlohmann::ordered_json json = parse_json(explain::report_json(report)), files = nlohmann::ordered_json::array();
    for (const PolicyExport& file : exports)
      files.push_back({{"call", file.call}, {"format", file.format}, {"omitted", file.omitted}});
    json["applied"] = {{"remedy", number}, {"file", options_.output}, {"diff", diff}, {"exports", std::move(files)}};
    return dump_json(json, 2) + "\n";
  }

  const ExplainOptions& options_;
  const ScenarioText& text_;
  const Overrides overrides_;
  const std::unique_ptr<trials::AnswerStore> cache_ = trials::open_answer_cache();
  ExplainLayout layout_;
  ProgressLine progress_;
  LiveText live_;
  std::size_t done_ = 0, planned_ = 0;
};

}  // namespace

ExitCode explain_command(const ExplainOptions& options) {
  const auto text = read_text(options.scenario, options.as);
  if (!text) return refuse_text(text.error());
  const auto variants = load_each(*text, options.variant, options.set);
  if (!variants) return refuse_text(variants.error());
  if (const std::string error = binding_error(*variants); !error.empty()) return refuse_text(error);
  if (!options.progress) complain_text(variants->front().warnings.str());

  const output::DeferredSignals signals;
  const ExitCode code = ExplainCommand(options, *text, variants->front().overrides).run();
  std::fflush(stdout);
  output::raise_deferred_signal();
  return code;
}

}  // namespace orrery::cli
