// Loads and records the runs of a lesson.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "run/run_file/run_file.h"
#include "scenario/loader.h"
#include "view/cards/content_reader.h"

namespace orrery::lesson {

struct RunPlan {
  std::string title, scenario;
  LoadOptions options;
  std::uint64_t seed = 1;
  Place place;
  std::map<std::string, Place> metrics = {};  // the gaps to measure, each with a place that uses it
};

// Its pictures refer to its file, so it stays where it is.
struct RecordedRun {
  explicit RecordedRun(run_file::RunFile opened);
  RecordedRun(const RecordedRun&) = delete;
  RecordedRun& operator=(const RecordedRun&) = delete;

  run_file::RunFile file;
  std::vector<run_file::Event> events;
  std::vector<run_file::Operation> operations;
  std::map<RecordId, std::size_t> operation_of;  // by the events that start and end it
  std::map<std::string, MetricFinding, std::less<>> metrics;
  std::vector<picture::Offered<picture::DiagramSource>> diagrams;
  std::vector<picture::Offered<picture::PanelSource>> panels;
  std::unique_ptr<scene::ContentReader> cards;  // made on first use
};

std::string run_file_name(std::size_t run);

// One for each plan, unless errors are reported. Relative scenario paths start at `directory`.
std::vector<std::unique_ptr<RecordedRun>> record_runs(const std::vector<RunPlan>& plans, const std::string& directory,
                                                      const std::string& folder, Reporter& reporter);

}  // namespace orrery::lesson
