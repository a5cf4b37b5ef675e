// The layout and the scripts follow "Autograder Specifications" and "Best Practices" in gradescope/autograder_samples.
#include "teaching/exercise/gradescope.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/input/installation.h"
#include "base/output/digest.h"
#include "teaching/exercise/command_output.h"
#include "teaching/exercise/hand_out.h"
#include "teaching/exercise/package.h"
#include "teaching/exercise/revision.h"

namespace orrery::exercise {

namespace fs = std::filesystem;

namespace {

constexpr const char* kSetupScript = R"(#!/bin/bash
set -eu
cd /autograder/source
if ! command -v python3 >/dev/null || { [[ ! -e orrery.tar ]] && ! command -v xz >/dev/null; }; then
  apt-get update
  DEBIAN_FRONTEND=noninteractive apt-get install -y python3 xz-utils
fi
mkdir -p /opt/orrery
tar -xf orrery.tar* -C /opt/orrery --strip-components=1 --no-same-owner
/opt/orrery/bin/orrery validate ./exercise
)";

constexpr const char* kRunScript = R"(#!/bin/bash
set -eu
cd /autograder
mkdir -p results
# Gradescope needs a result even if grading ends early.
echo '{{"score": 0, "output": "The autograder did not finish, so this is no grade. Please tell your lecturer."}}' >results/results.json
out=$(mktemp -d)
trap 'rm -rf "$out"' EXIT
# Exit codes 1 and 4 come with results. Shrinking could exceed the autograder's time limit.
/opt/orrery/bin/orrery grade source/exercise submission --out "$out" --jobs 2 --no-shrink{} || true
cp "$out/results.json" results/results.json
)";

tl::expected<fs::path, std::string> own_portable_archive(output::ScratchFolder& scratch) {
  const fs::path prefix = tools_program().parent_path().parent_path();
  std::error_code error;
  if (fs::exists(prefix / "lib/ld.so", error))
    return scratch.file("orrery.tar").and_then([&](const fs::path& file) -> tl::expected<fs::path, std::string> {
      const CommandOutput packed =
          command_output({"tar", "-cf", file, "-C", prefix, "./bin", "./lib", "./libexec", "./share"});
      if (!packed.has_succeeded) return tl::unexpected("tar: " + packed.first_line());
      return file;
    });
  const std::string start = fmt::format("orrery-{}-linux-", program_version().substr(0, program_version().find(' ')));
  if (!is_installed())
    for (fs::directory_iterator at(build_directory().parent_path() / "packages", error), end; at != end;
         at.increment(error))
      if (at->path().filename().native().starts_with(start) && is_archive(at->path())) return at->path();
  return tl::unexpected(
      fmt::format("an autograder needs the portable archive {}ARCH.tar.xz: build it with `./orrery package`, or name "
                  "it with --archive",
                  start));
}

}  // namespace

tl::expected<void, std::string> write_autograder(const Exercise& exercise, const fs::path& portable_archive,
                                                 const std::string& private_seeds, output::OutputFile& out) try {
  output::ScratchFolder scratch;
  const auto portable = portable_archive.empty() ? own_portable_archive(scratch) : portable_archive;
  if (!portable) return tl::unexpected(portable.error());
  if (portable->extension() == ".zip" || !is_archive(*portable) ||
      std::ranges::none_of(list_files(*portable), [](const std::string& name) { return name.ends_with("lib/ld.so"); }))
    return tl::unexpected(fmt::format("{} is not Orrery's portable archive", portable->string()));
  const auto stages =
      stage_sources(exercise).and_then([&](const Sources& sources) { return student_files(exercise, sources); });
  if (!stages) return tl::unexpected(stages.error());
  auto archive = output::file_content(*portable);
  if (!archive) return tl::unexpected(fmt::format("cannot read {}", portable->string()));
  Files files{{"setup.sh", kSetupScript},
              {"run_autograder",
               fmt::format(kRunScript, private_seeds.empty() ? "" : " --private-seeds " + shell_word(private_seeds))}};
  // `orrery validate` accepts a challenge without its solutions only if it is frozen.
  if (exercise.challenge) files[fs::path("exercise") / kFrozenFile] = frozen_file_text(revision_of(exercise).value());
  files[portable->extension() == ".tar" ? "orrery.tar" : "orrery.tar" + portable->extension().string()] =
      *std::move(archive);
  for (const auto& [name, content] : *stages) files["exercise/" + name] = content;
  return zip_of(files).and_then([&](const std::string& zip) {
    out.write(zip);
    return out.finish();
  });
} catch (const PackagingProblem& problem) {
  return tl::unexpected(problem.text);
}

}  // namespace orrery::exercise
