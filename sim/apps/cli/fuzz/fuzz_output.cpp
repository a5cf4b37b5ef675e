#include "apps/cli/fuzz/fuzz_output.h"

#include <algorithm>
#include <filesystem>
#include <utility>

#include <fmt/format.h>

#include "base/output/interrupt.h"
#include "base/text/json.h"
#include "parts/kit/program_binding.h"
#include "study/experiment/report/report.h"
#include "study/fuzz/example_file.h"

namespace orrery::cli {

FuzzOutput::FuzzOutput(std::string_view command, const FailureOptions& options, const ScenarioText& text)
    : command_(command), options_(options), text_(text), line_(options.progress) {}

tl::expected<void, std::string> FuzzOutput::check_destinations() {
  namespace fs = std::filesystem;
  if (const auto checked = output::OutputFolder(options_.out).check(); !checked)
    return tl::unexpected("--out: " + checked.error());
  if (options_.junit.empty()) return {};
  std::error_code ignored;
  if (fs::absolute(options_.junit, ignored).parent_path() / "" == fs::absolute(options_.out, ignored) / "")
    fs::create_directories(options_.out, ignored);
  auto file = open_output("--junit", options_.junit);
  if (!file) return tl::unexpected(file.error());
  junit_.emplace(*std::move(file));
  return {};
}

void FuzzOutput::show_search(const fuzz::Report& report, std::uint64_t total) {
  if (options_.quiet && !options_.progress) return;
  const std::uint64_t runs = report.runs();
  const std::size_t failures = report.failures();
  line_.tell([&](double seconds) {
    if (options_.progress)
      return dump_json({{"phase", "search"}, {"runs", runs}, {"total", total}, {"failures", failures}});
    std::string text =
        total == 0 ? fmt::format("{} runs in {:.0f} s", runs, seconds) : fmt::format("{} of {} runs", runs, total);
    text += fmt::format(", {:.1f} per second, {} failed", static_cast<double>(runs) / seconds, report.failed_runs());
    if (runs > 0 && total > runs) text += ", " + time_left_text(total - runs, static_cast<double>(runs) / seconds);
    for (const fuzz::VariantReport& variant : report.variants)
      if (!variant.failures.empty())
        return fmt::format("{} ({}{})", text, variant.failures.front().failure.name, failures > 1 ? " ..." : "");
    return text;
  });
}

void FuzzOutput::show_shrinking(const fuzz::Failure& failure, std::size_t runs) {
  if (options_.quiet && !options_.progress) return;
  line_.tell([&](double) {
    if (options_.progress) return dump_json({{"phase", "shrink"}, {"name", failure.name}, {"runs", runs}});
    return fmt::format("shrinking {:.50}: {} runs", failure.name, runs);
  });
}

std::string FuzzOutput::name_of(const fuzz::VariantReport& variant, const fuzz::FailureGroup& group) const {
  return fuzz::example_name(text_, variant.variant, group.failure);
}

void FuzzOutput::save(const fuzz::VariantReport& variant, const fuzz::FailureGroup& group) {
  if (!group.example) return;
  output::OutputFolder folder(options_.out);
  const std::string name = name_of(variant, group);
  saved_[name] = fuzz::add_example(folder, name, *group.example, binding_options()).and_then([&](const auto& path) {
    return folder.commit().map([&] { return path; });
  });
}

ExitCode FuzzOutput::conclude(const fuzz::Report& report, std::map<std::string, Finding> originals) {
  line_.clear();
  fuzz::ReportContext context{text_.name, options_.seed, command_ == "fuzz", output::is_interrupted()};
  context.originals = std::move(originals);
  context.file_of = [&](const fuzz::VariantReport& variant, const fuzz::FailureGroup& group) -> fuzz::ExampleFile {
    const auto saved = saved_.find(name_of(variant, group));
    if (!group.example || saved == saved_.end() || !saved->second) return {};
    const std::string path = saved->second->string();
    return {path, fmt::format("orrery run {}{} --seed {}", experiment::shell_word(path), binding_options(),
                              group.example->seed)};
  };
  if (options_.json)
    print_line(fuzz::report_json(report, context));
  else
    print(fuzz::report_text(report, context, options_.quiet, page(), Paint(wants_color(options_.color))));

  ExitCode code = exit_code(fuzz::search_verdict(report, context));
  for (const fuzz::VariantReport& variant : report.variants)
    for (const fuzz::FailureGroup& group : variant.failures)
      if (group.failure.kind == fuzz::Failure::Kind::crash) code = ExitCode::bug;
  for (const auto& [name, saved] : saved_)
    if (!saved) code = worse(code, refuse(command_, saved.error()));
  if (junit_) {
    junit_->write(fuzz::report_junit(report, context));
    if (const auto written = junit_->finish(); !written) code = worse(code, refuse(command_, written.error()));
  }
  return code;
}

}  // namespace orrery::cli
