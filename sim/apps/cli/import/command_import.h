// The declaration of `orrery import`.
#pragma once

#include "apps/cli/dispatch/named_output.h"
#include "apps/cli/dispatch/shared_options.h"

namespace orrery::cli {

struct ImportOptions {
  std::vector<std::string> traces;  // files and folders
  std::string output;               // empty: only the report is printed
  bool json = false, progress = false, keeps_names = false;
  ColorChoice color = ColorChoice::automatic;
};

// Exits with 0 however well the draft fits.
[[gnu::weak]] ExitCode import_command(const ImportOptions& options);

inline constexpr const char* kImportExamples = R"(Examples:
  orrery import traces/hotrod -o hotrod.yaml
  orrery import my-traces.json my-load-test.json.gz -o my-system.yaml

traces/hotrod is a shipped recording. The first file gives the draft its load. Traces of a load
test or an incident add limits and timeouts. Nothing leaves this machine. Unknown words
in names become {name1}, {name2} and so on, unless you give --keep-names.)";

inline Command declare_import(ImportOptions& options) {
  Command command{.name = "import",
                  .group = kWriting,
                  .about = "Draft a scenario from OpenTelemetry, Jaeger or Zipkin traces",
                  .footer = kImportExamples,
                  .progress = {.is_shown = true, .writes_own_lines = &options.progress}};
  command.argument("traces", options.traces, "Trace files in JSON, also gzipped, or folders; - is standard input")
      .required()
      .reads_kinds_of(
          [](const std::string& name) { return is_folder(name) ? FileKinds() : FileKinds{FileKind::traces}; });
  command.option("-o,--output,--out", "FILE", options.output, "New file for the draft (default: print only the report)")
      .writes(Writes::new_file);
  command.flag("--keep-names", options.keeps_names, "Keep the unknown words in names, which can be private");
  command.flag("--json", options.json, "Print the report and the draft as JSON");
  add_color(command, options.color);
  return command;
}

}  // namespace orrery::cli
