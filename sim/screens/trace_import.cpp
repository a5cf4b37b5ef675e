#include "screens/trace_import.h"

#include <utility>

namespace orrery::screens {

namespace {

Part fit_row(const Json& cells, Shade shade) {
  Part row = group(Part::Type::row, {});
  for (const Json& cell : cells) row.parts.push_back(text(cell, shade));
  return row;
}

Parts fit_rows(const Json& columns, const Json& fits) {
  Parts rows{fit_row(columns, Shade::quiet)};
  for (const Json& fit : fits)
    rows.push_back(fit_row(member(fit, "cells"), text_in(fit, "verdict") == "differs" ? Shade::bad : Shade::plain));
  return rows;
}

}  // namespace

void TraceImport::on_start() {
  is_running_ = true;
  progress_ = report_ = Json();
  error_.clear();
}

void TraceImport::on_progress(const Json& line) {
  if (is_running_) progress_ = line;
}

void TraceImport::on_report(const Json& report) {
  if (std::exchange(is_running_, false)) report_ = report;
}

void TraceImport::on_error(const std::string& why) {
  if (std::exchange(is_running_, false)) error_ = why;
}

std::optional<TraceImport::Wish> TraceImport::act(std::string_view id) {
  act_in(view(), id);
  return std::exchange(wish_, std::nullopt);
}

Parts TraceImport::introduction() const {
  return {
      error_.empty() ? strong("Draft a scenario from the traces of your own system.") : text("✗ " + error_, Shade::bad),
      text("Choose or drop OpenTelemetry (OTLP), Jaeger or Zipkin traces in JSON, also gzipped. A few hundred "
           "traces at normal load are enough. Traces of a load test or an incident add limits and timeouts."),
      text("Nothing leaves this computer.")};
}

Parts TraceImport::report_parts() const {
  Parts parts{{.type = Part::Type::heading, .text = text_in(report_, "fit")}};
  add_text(parts, text_in(report_, "run_error"), Shade::bad);
  const Json& structure = member(report_, "structure");
  // The heading has the verdict of a draft that differs.
  if (text_in(structure, "verdict") == "agrees") add_text(parts, text_in(structure, "text"));
  add_text(parts, text_in(report_, "summary"));
  for (const Json& note : member(report_, "notes")) {
    parts.push_back(strong(text_in(note, "heading")));
    for (const Json& one : member(note, "items")) add_text(parts, "• " + one.get<std::string>());
  }
  add_text(parts, text_in(report_, "legend"), Shade::quiet);
  parts.push_back(group(Part::Type::table, fit_rows(member(report_, "columns"), member(report_, "operations")),
                        "The draft beside the traces", "fit"));
  if (const Json& calls = member(structure, "calls"); !calls.empty())
    parts.push_back(group(Part::Type::table, fit_rows(member(structure, "columns"), calls),
                          "The draft's calls beside the spans", "calls"));
  return parts;
}

Part TraceImport::names_choice() {
  const Part change = button("names", keeps_names_ ? "Hide unknown words" : "Keep unknown words", "", [this] {
    keeps_names_ = !keeps_names_;
    if (!has_report()) return;
    // The draft of the other choice must not be opened meanwhile.
    report_ = Json();
    wish_ = Wish::import_again;
  });
  return group(Part::Type::line,
               {keeps_names_ ? text("Unknown words in names are kept. They can be private.", Shade::warning)
                             : text("Unknown words in names become {name1}, {name2} and so on.", Shade::quiet),
                disabled(change, is_running_ ? "An import is running." : "")});
}

Parts TraceImport::buttons() {
  const auto wishing = [this](const char* id, const char* label, Wish wish, bool is_next) {
    Part made = button(id, label, "", [this, wish] { wish_ = wish; });
    made.is_strong = is_next;
    return made;
  };
  const std::string busy = is_running_ ? "An import is running." : "";
  Parts parts;
  if (has_example_) parts.push_back(disabled(wishing("example", "Try an example", Wish::try_example, false), busy));
  parts.push_back(
      disabled(wishing("choose", "Choose files…", Wish::choose_files, !is_running_ && !has_report()), busy));
  parts.push_back(wishing("close", is_running_ ? "Cancel" : "Close", Wish::close, is_running_));
  parts.push_back(disabled(wishing("open", "Open the draft", Wish::open_draft, has_report()),
                           has_report() ? "" : "Import some traces first."));
  return parts;
}

View TraceImport::view() {
  const Json& share = member(progress_, "share");
  std::string status;
  if (has_report()) status = "Next, check the lines marked “assumed” under Edit, and try Weak points under Analyse.";
  if (is_running_) status = progress_.is_null() ? "Reading" : text_in(progress_, "text");
  Parts line = buttons();
  line.insert(line.begin(), text(status, Shade::quiet));
  return {.body = {group(Part::Type::column, has_report() ? report_parts() : introduction(), "",
                         has_report() ? "report" : "introduction")},
          .foot = {names_choice(),
                   {.type = Part::Type::progress,
                    .text = "Progress of the import",
                    .id = "progress",
                    .share = !is_running_        ? -1
                             : share.is_number() ? share.get<double>()
                                                 : 0},
                   group(Part::Type::line, std::move(line), "", "status")}};
}

}  // namespace orrery::screens
