#include "screens/weak_points.h"

#include <fmt/format.h>

namespace orrery::screens {

namespace {

std::string weak_cell_id(std::size_t position) { return fmt::format("cell/{}", position); }
std::string limit_change_id(std::size_t position) { return fmt::format("limit/{}", position); }

// The colour follows the harm. A surprise has its mark and a bold font.
Shade shade_of_cell(const Json& cell) {
  const std::string light = text_in(cell, "light");
  return light == "red" ? Shade::bad : light == "amber" ? Shade::warning : Shade::plain;
}

}  // namespace

void WeakPoints::search() {
  report_ = {};
  start({StartJob::Command::weak_points});
}

void WeakPoints::read_progress(const Json& line) {
  if (line.contains("report")) read_report(line["report"]);
}

void WeakPoints::read_report(const Json& report) {
  report_ = report;
  set_share(count_in(report, "runs"), count_in(report, "planned"));
}

Parts WeakPoints::introduction() {
  return {
      text("Orrery tries crashes, hangs and overload on every group, one at a time. It shows which of them do more "
           "harm than the call graph implies.")};
}

std::string WeakPoints::status() const {
  if (is_running()) return fmt::format("Trying faults: run {}…", count_in(report_, "runs") + 1);
  return "Click a cell to open its run.";
}

Part WeakPoints::cell(const Json& json, const std::string& id, const std::string& title) {
  Part cell{.type = Part::Type::cell,
            .text = text_in(json, "label"),
            .shade = shade_of_cell(json),
            .is_strong = member(json, "surprise").is_string(),
            .id = id,
            .tip = text_in(json, "text")};
  if (!json.contains("overrides")) return cell;
  return cell_with(std::move(cell), overrides_in(json), title,
                   Instant::nanoseconds(static_cast<std::int64_t>(count_in(json, "from_ns"))));
}

Part WeakPoints::cell(std::size_t position) {
  const Json& json = item(member(report_, "cells"), position);
  return cell(json, weak_cell_id(position), text_in(json, "title"));
}

std::vector<Json> WeakPoints::limit_changes() const {
  std::vector<Json> all;
  for (const Json& limit : member(report_, "limits"))
    for (const Json& change : member(limit, "changes")) all.push_back(change);
  return all;
}

Part WeakPoints::matrix() {
  Part grid =
      group(Part::Type::matrix, {group(Part::Type::row, {})}, "The effect of each fault on each group", "matrix");
  for (const Json& title : member(report_, "columns")) add_text(grid.parts.back().parts, title, Shade::quiet);
  for (const Json& row : member(report_, "rows")) {
    grid.parts.push_back(group(Part::Type::row, {}, text_in(row, "title")));
    for (const Json& position : member(row, "cells")) grid.parts.back().parts.push_back(cell(position));
  }
  return grid;
}

Parts WeakPoints::surprises() {
  Parts parts{{.type = Part::Type::heading, .text = "Unexpected harm"}};
  for (const Json& one : member(report_, "weak_points")) {
    const std::size_t position = count_in(one, "cell");
    parts.push_back({.type = Part::Type::link,
                     .text = text_in(item(member(report_, "cells"), position), "title"),
                     .is_strong = true,
                     .id = fmt::format("surprise/{}", position),
                     .act = cell(position).act});
    parts.push_back(text(text_in(one, "text")));
  }
  add_text(parts, text_in(report_, "answer"));
  const std::vector<Json> changes = limit_changes();
  for (std::size_t position = 0; position < changes.size(); ++position) {
    const std::string title = text_in(changes[position], "title"), id = limit_change_id(position);
    parts.push_back({.type = Part::Type::link,
                     .text = title,
                     .is_strong = true,
                     .id = id,
                     .act = cell(member(changes[position], "result"), id, title).act});
    parts.push_back(text(text_in(changes[position], "text")));
  }
  return parts;
}

// The list of surprises is final only at the end. It comes first, so it must not move the cells before then.
Parts WeakPoints::body() {
  if (report_.is_null()) return {};
  const bool has_list = !is_running() && (state() == State::complete || !member(report_, "weak_points").empty());
  Parts parts{group(Part::Type::column, has_list ? surprises() : Parts(), "", "surprises"), matrix()};
  add_text(parts, text_in(report_, "legend") + " " + joined_in(report_, "notes", " "), Shade::quiet);
  if (state() == State::complete) add_text(parts, text_in(report_, "summary"), Shade::quiet);
  return parts;
}

Parts WeakPoints::copy_details() {
  Parts parts;
  const auto describe = [&](const Json& headline, const Json& result) {
    parts.push_back(strong(text_in(headline, "text")));
    add_text(parts, joined_in(result, "details", " "));
  };
  const Json& cells = member(report_, "cells");
  for (std::size_t position = 0; position < cells.size(); ++position)
    if (weak_cell_id(position) == shown_copy()) describe(cells[position], cells[position]);
  const std::vector<Json> changes = limit_changes();
  for (std::size_t position = 0; position < changes.size(); ++position)
    if (limit_change_id(position) == shown_copy()) describe(changes[position], member(changes[position], "result"));
  return parts;
}

}  // namespace orrery::screens
