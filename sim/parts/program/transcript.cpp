#include "parts/program/transcript.h"

#include <algorithm>
#include <functional>
#include <memory>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "base/text/json.h"

namespace orrery::program {

namespace {

constexpr std::size_t kMaxTranscriptBytes = std::size_t{128} << 20;

// In `mistake`, the summary is the answer that differs, unless the process failed.
using Difference = std::optional<Transcript::Finding>;

Difference first_difference(const BoundProgram& program, std::string_view hello, std::span<const Step* const> steps) {
  double cpu_spent = 0;
  std::unique_ptr<Process> process;
  std::size_t life = 0;
  for (const Step* step : steps) try {
      if (process == nullptr || (program.process_per_life && step->life != life)) {
        process = std::make_unique<Process>(program, cpu_spent);
        process->exchange(hello);
      }
      life = step->life;
      if (const std::string_view answer = process->exchange(step->line); answer != step->answer)
        return {{step, {{}, std::string(answer)}}};
    } catch (const Mistake& mistake) {
      return {{step, mistake}};
    }
  return std::nullopt;
}

// Both answers, from shortly before where they part.
std::string comparison(std::string_view first, std::string_view second) {
  constexpr std::size_t kBefore = 60, kShown = 160;
  const auto same = static_cast<std::size_t>(std::ranges::mismatch(first, second).in1 - first.begin());
  const std::size_t begin = same > kBefore ? same - kBefore : 0;
  const auto part = [&](std::string_view text) {
    return fmt::format("{}{}{}", begin > 0 ? "..." : "", text.substr(begin, kShown),
                       text.size() > begin + kShown ? "..." : "");
  };
  return fmt::format("  in the run:    {}\n  in the replay: {}\n", part(first), part(second));
}

}  // namespace

std::string handling_text(std::string_view line) {
  const auto step = parse_json(line);
  const auto text = [&](const char* key) { return step.value(key, ""); };
  const std::string on = text("on");
  if (on == "message") return fmt::format("message {} from {}", text("type"), text("from"));
  if (on == "request") return fmt::format("request from {}", text("from"));
  if (on == "timer" && text("name").starts_with("sleep#")) return "end of a sleep";
  if (on == "timer") return "timer " + text("name").substr(0, text("name").find('#'));
  if (on == "answer") return fmt::format("answer {} to a call", text("status"));
  if (on == "order") return "admin command " + text("name");
  if (on == "reset") return "reset of the connection to " + text("peer");
  if (on == "synced") return "end of a sync";
  return step.value("restarted", false) ? "restart" : "start";
}

void Transcript::add(const Step& step, std::string_view answer) {
  bytes_ += sizeof(Step) + step.line.size() + answer.size();
  if (bytes_ <= kMaxTranscriptBytes) steps_.emplace_back(step).answer = answer;
}

std::optional<Transcript::Finding> Transcript::replay(const BoundProgram& program, std::string_view hello) const {
  std::vector<const Step*> in_order(steps_.size());
  std::ranges::transform(steps_, in_order.begin(), [](const Step& step) { return &step; });
  // One life after the other, the latest first: each finds other traces of the others than it did in the run.
  std::vector<const Step*> by_life = in_order;
  std::ranges::stable_sort(by_life, std::greater(), &Step::life);
  Difference found = first_difference(program, hello, by_life);
  if (!found) return std::nullopt;

  // State is shared if the answers depend on the order of the nodes' steps, and on nothing else.
  bool is_shared = false;
  if (by_life != in_order && !program.process_per_life && found->mistake.kind != "blocked") {
    if (Difference unordered = first_difference(program, hello, in_order)) {
      found = std::move(unordered);
    } else {
      const Difference again = first_difference(program, hello, by_life);
      is_shared = again && again->step == found->step && again->mistake.summary == found->mistake.summary;
    }
  }
  if (found->mistake.kind == "blocked") return found;
  const std::string answers = comparison(found->step->answer, found->mistake.summary);
  if (is_shared)
    return {{found->step,
             {"shared-state", "nodes share state: this node acts differently when it is replayed apart from the others",
              answers + "Nodes may exchange data only by messages, and only the disk survives a crash. Look for static "
                        "variables,\nand for data kept in a library module."}}};
  return {{found->step,
           {"nondeterminism", "the program is not deterministic: it acts differently when the same input is replayed",
            answers + "Use only the node's own clock and random numbers. Look for UUIDs, the system's clock or "
                      "entropy, object\naddresses, threads, and files, which also let nodes share state."}}};
}

}  // namespace orrery::program
