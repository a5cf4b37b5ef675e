#include "models/file_kind.h"

#include <filesystem>

#include "apps/cli/gui/command_gui.h"
#include "bridges/trace_import/catalog.h"
#include "study/experiment/catalog.h"

namespace orrery::gui {

FileKind kindOf(const std::string& name) {
  const FileKind kind = cli::kind_of(name);
  if (kind == FileKind::course) return FileKind::lesson;
  if (kind != FileKind::unknown) return kind;
  if (name.ends_with(".orrery")) return FileKind::run_file;
  std::error_code ignored;
  for (std::filesystem::directory_iterator at(name, ignored), end; at != end; at.increment(ignored))
    if (trace_import::is_trace_file(at->path().string())) return FileKind::traces;
  const bool isResults = std::filesystem::path(name).filename() == experiment::kResultsFile ||
                         std::filesystem::is_directory(name, ignored);
  return isResults ? FileKind::results : FileKind::scenario;
}

std::string wrongKindError(const std::string& name) { return cli::wrong_kind_error(name, cli::kinds_opened()); }

}  // namespace orrery::gui
