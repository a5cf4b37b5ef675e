// The panel "Charts": the metrics of a run over time, with the scenario's expectations drawn in.
#pragma once

#include <string>
#include <vector>

#include "view/picture.h"
#include "view/series.h"

namespace orrery::charts {

class MetricCharts final : public picture::PanelSource {
 public:
  // `other` is empty, or the path of a finished run. That run is added as dashed lines, and each chart then takes the
  // whole height.
  MetricCharts(const run_file::RunFile& file, std::string other, view::SeriesProgress progress);

  // The first call measures the whole run through connections of its own, so any thread may make it.
  bool read(std::size_t events) override;
  // One line if `read` failed. It is empty if `progress` stopped it.
  const std::optional<std::string>& error() const { return error_; }

  std::vector<picture::Lane> lanes(const picture::Viewport& viewport) override;
  std::vector<std::string> captions(Instant time) override;
  std::string summary(const run_file::Frame& frame) override;
  picture::Probe probe(std::size_t lane, Instant time) override;

  // The name of a lane's metric, and what it measures.
  std::string help(std::size_t lane) const;
  // The lane of the first of these expectations or metrics that has one. They are named as in RunsCompared.
  std::optional<std::size_t> lane_of(const std::vector<std::string>& names) const;

 private:
  picture::Lane lane(std::size_t row, const picture::Viewport& viewport) const;

  std::string path_, other_path_;
  std::size_t buckets_;
  view::SeriesProgress progress_;  // null once `read` has been called
  std::optional<std::string> error_;
  view::SeriesTable own_;    // without series until `read` has succeeded
  view::SeriesTable other_;  // without series, or with the same rows as own_
};

// The panel as a page offers it.
picture::Offered<picture::PanelSource> charts_panel(const run_file::RunFile& file, view::SeriesProgress progress);

}  // namespace orrery::charts
