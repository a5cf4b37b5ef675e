#include "screens/remedies.h"

#include <fmt/format.h>

#include "base/input/input_report.h"
#include "bridges/export/policy_names.h"
#include "screens/limit_cells.h"
#include "view/cards/phrases.h"

namespace orrery::screens {

namespace {

using Type = Part::Type;

bool is_about_cause(const Json& line) {
  const std::string type = text_in(line, "type");
  return type != "helps" && type != "no_help";
}

std::string cause_text(const Json& line) {
  return fmt::format("{}: {}", scene::phrase::capitalised(text_in(line, "label")), text_in(line, "text"));
}

}  // namespace

void Remedies::search() {
  report_ = {};
  repairs_.clear();
  runs_ = 0;
  start({StartJob::Command::remedies});
}

void Remedies::read_progress(const Json& line) {
  if (line.contains("runs")) runs_ = count_in(line, "runs");
  set_share(runs_, count_in(line, "planned"));
  if (line.contains("report")) read_report(line["report"]);
}

void Remedies::read_report(const Json& report) {
  report_ = report;
  const Source& run = searched().as_run;
  for (const Json& remedy : member(report_, "remedies")) {
    const std::string option = text_in(remedy, "option");
    if (repairs_.contains(option)) continue;
    const Overrides overrides = overrides_in(remedy);
    repairs_.emplace(option, Repair{changed_source(searched(), overrides),
                                    changed_policy_exports(run.scenario_text(), run.load_options(), overrides)});
  }
}

const Json* Remedies::applied_remedy() const {
  if (!is_in_searched_document()) return nullptr;
  for (const Json& remedy : member(report_, "remedies"))
    if (const auto& repaired = repairs_.at(text_in(remedy, "option")).source;
        repaired && repaired->gives_same_run(shown().written))
      return &remedy;
  return nullptr;
}

// The maps are made once the remedies are final.
bool Remedies::is_mapping() const { return !member(member(report_, "limits"), "maps").empty(); }

std::string Remedies::why_not_editable() const {
  if (shown().is_text_ahead) return kTextAhead;
  return shown_copy().empty() ? "" : "This run is a cell of a map. Back returns to your scenario.";
}

std::string Remedies::start_label() const { return shown().has_harm ? "Find remedies" : "Map the limits"; }

Parts Remedies::introduction() {
  if (shown().has_harm)
    return {
        text("Orrery repeats this run with one change at a time, to find what causes its harm and what would help.")};
  return {strong("Nothing went wrong in this run, so there is nothing to repair."),
          text("Add a fault, or map the limits to see whether more load or a longer fault would do harm.")};
}

std::string Remedies::status() const {
  if (is_running())
    return fmt::format("{}: run {}…", is_mapping() ? "Mapping the limits" : "Testing changes", runs_ + 1);
  if (applied_remedy() != nullptr) return "The run now includes the marked remedy.";
  if (!member(report_, "remedies").empty()) return "Each remedy was tested by rerunning.";
  return member(report_, "findings").empty() ? "There is nothing to repair." : "No remedy was found.";
}

// The map at this position of the report: 0 is that of the design, and each remedy has the next.
Part Remedies::map(std::size_t position, Type type) {
  const Json& limits = member(report_, "limits");
  const std::string title = position == 0 ? "" : text_in(item(member(report_, "remedies"), position - 1), "name");
  const Json &loads = member(limits, "loads"), &lengths = member(limits, "lengths");
  Part grid =
      group(type, {}, title.empty() ? "Map of limits" : "Map of limits with " + title, fmt::format("map/{}", position));
  const Json* applied = applied_remedy();
  const bool is_of_shown = shown_copy().empty() && title == (applied == nullptr ? "" : text_in(*applied, "name"));
  for (std::size_t load = 0; load < loads.size(); ++load) {
    Part row = group(Type::row, {}, text_in(loads[load], "label"));
    for (std::size_t length = 0; length < lengths.size(); ++length) {
      const LimitCell place{limits, position, load, length};
      Part cell = place.part(title, state() == State::complete);
      if (place.has_run()) cell = cell_with(std::move(cell), overrides_in(place.json()), place.name(title));
      cell.is_current = cell.is_current || (is_of_shown && place.is_scripted());
      row.parts.push_back(std::move(cell));
    }
    grid.parts.push_back(std::move(row));
  }
  if (type == Type::small_map) return grid;
  Part& labels = grid.parts.emplace_back(group(Type::row, {}));
  for (const Json& length : lengths) labels.parts.push_back(text(text_in(length, "label"), Shade::quiet));
  return grid;
}

Part Remedies::edit_button(const Json& remedy, bool is_best) {
  const std::string option = text_in(remedy, "option"), name = text_in(remedy, "name");
  const Json* applied = applied_remedy();
  if (applied == &remedy)
    return button("edit " + option, "Undo", "Take this remedy out of the scenario", [this, name] {
      requests().add(EditText{searched().written.text, name + " undone", EditText::Step::undo});
    });
  const auto& repaired = repairs_.at(option).source;
  const auto step = applied == nullptr ? EditText::Step::apply : EditText::Step::replace;
  Part apply = button("edit " + option, applied == nullptr ? "Apply" : "Apply instead",
                      "Write this remedy into the scenario, and run it", [this, repaired, name, step] {
                        // A later result must not displace the card of an applied remedy.
                        if (!is_mapping()) stop();
                        requests().add(EditText{repaired->text, name, step, searched().id});
                      });
  apply.is_strong = is_best && applied == nullptr;
  return disabled(std::move(apply), repaired ? "" : repaired.error());
}

Parts Remedies::card_buttons(const Json& remedy, bool is_best) {
  const std::string option = text_in(remedy, "option"), name = text_in(remedy, "name");
  const Repair& repair = repairs_.at(option);
  const bool is_applied = applied_remedy() == &remedy;
  const Part compare =
      button("compare " + option, "Compare", "Compare the runs without and with this remedy",
             [this, &repair, name, is_applied] {
               requests().add(CompareRuns{searched().id, searched().written, *repair.source, name, is_applied});
             });
  Parts buttons{disabled(edit_button(remedy, is_best), why_not_editable()),
                disabled(disabled(compare, repair.source ? "" : repair.source.error()), why_not_editable())};
  Part exports = group(Type::menu, {}, "Export", "export " + option);
  exports.tip = "Save the call's policy for a real proxy or library";
  for (const PolicyExport& policy : repair.exports)
    exports.parts.push_back(
        button(fmt::format("save {} {}", policy_file_name(policy), option), policy_export_label(policy), "",
               [this, &policy] { requests().add(SaveFile{policy_file_name(policy), policy.text}); }));
  if (!exports.parts.empty()) buttons.push_back(std::move(exports));
  if (const std::string lesson = text_in(remedy, "lesson"); !lesson.empty())
    buttons.push_back(button("lesson " + option, "Lesson", "Learn about this pattern. Your scenario stays open",
                             [this, lesson] { requests().add(OpenLesson{lesson}); }));
  return buttons;
}

Part Remedies::card(std::size_t position) {
  const Json& remedy = item(member(report_, "remedies"), position);
  const std::string name = text_in(remedy, "name");
  const bool is_fragile = flag_in(remedy, "fragile"), is_applied = applied_remedy() == &remedy;
  const Part title = group(Type::column, {{.type = Type::heading, .text = is_applied ? "✓ " + name : name},
                                          strong(text_in(remedy, "figures"), is_fragile ? Shade::plain : Shade::good)});
  Part card = group(Type::card,
                    {group(Type::line, {title, map(position + 1, Type::small_map)}), text(text_in(remedy, "detail")),
                     text(text_in(remedy, "holds"), is_fragile ? Shade::bad : Shade::plain),
                     text("Price: " + text_in(remedy, "price"), Shade::quiet),
                     group(Type::buttons, card_buttons(remedy, position == 0))},
                    name, "card " + text_in(remedy, "option"));
  card.shade = is_applied ? Shade::good : Shade::plain;
  return card;
}

Part Remedies::tested_causes() {
  Part fold = group(Type::fold, {}, "Tested causes", "causes");
  for (const Json& finding : member(report_, "findings")) {
    fold.parts.push_back(strong(text_in(finding, "text")));
    for (const Json& line : member(finding, "lines")) {
      if (!is_about_cause(line)) continue;
      fold.parts.push_back(text(cause_text(line)));
      const Overrides overrides = overrides_in(line);
      if (overrides.empty()) continue;
      Part link = button(fmt::format("cause/{} {}", fold.parts.size(), text_in(line, "option")),
                         "Compare with that run ›", "", [this, overrides] {
                           const auto after = changed_source(searched(), overrides);
                           if (!after) return requests().add(ShowError{after.error()});
                           requests().add(CompareRuns{searched().id, searched().written, *after, ""});
                         });
      link.type = Type::link;
      fold.parts.push_back(disabled(std::move(link), why_not_editable()));
    }
  }
  return fold;
}

Parts Remedies::body() {
  Parts parts;
  if (const Json& limits = member(report_, "limits"); !limits.is_null()) {
    const std::string headline = text_in(limits, "headline");
    parts.push_back(text("The limits of the system without a remedy", Shade::quiet));
    parts.push_back({.type = Type::lead,
                     .text = !headline.empty() ? headline
                             : is_running()    ? "This map is drawn after the remedies below."
                                               : "The map of limits is incomplete.",
                     .shade = headline.empty() ? Shade::quiet : Shade::plain});
    parts.push_back(map(0, Type::map));
    parts.push_back(text(limits_legend(limits), Shade::quiet));
  }
  for (std::size_t i = 0; i < member(report_, "remedies").size(); ++i) parts.push_back(card(i));
  for (const Json& sentence : member(report_, "runners_up")) add_text(parts, sentence, Shade::quiet);
  if (const Json& rejected = member(report_, "rejected"); !rejected.empty()) {
    parts.push_back(group(Type::fold, {}, counted_noun(rejected.size(), "change") + " did not help", "rejected"));
    for (const Json& change : rejected) add_text(parts.back().parts, change, Shade::quiet);
  }
  if (!member(report_, "findings").empty()) parts.push_back(tested_causes());
  if (state() == State::complete) add_text(parts, text_in(report_, "summary"), Shade::quiet);
  return parts;
}

Parts Remedies::copy_details() {
  const View all{.body = body()};
  const Part* cell = find_part(all, shown_copy());
  return cell == nullptr ? Parts() : Parts{strong(cell->tip)};
}

void Causes::search() {
  report_ = {};
  start({StartJob::Command::causes});
}

void Causes::read_progress(const Json& line) { set_share(count_in(line, "runs"), count_in(line, "planned")); }

Parts Causes::introduction() {
  return {text("Orrery repeats this run without each fault, to find what causes its harm.")};
}

std::string Causes::status() const {
  if (is_running()) return "Testing the causes by rerunning…";
  return member(report_, "findings").empty() ? "Nothing went wrong in this run." : "Finding the remedy is your task.";
}

// A student needs the mechanism of each harm. The findings that follow from another would bury it.
Parts Causes::body() {
  Parts parts;
  for (const Json& finding : member(report_, "findings")) {
    if (!member(finding, "follows").is_null()) continue;
    parts.push_back(strong(text_in(finding, "text")));
    bool has_mechanism = false;
    for (const Json& line : member(finding, "lines")) {
      if (is_about_cause(line)) parts.push_back(text(cause_text(line)));
      has_mechanism = has_mechanism || text_in(line, "type") == "how";
    }
    if (const std::string mechanism = text_in(finding, "mechanism"); !has_mechanism && !mechanism.empty())
      parts.push_back(text("How: " + mechanism));
  }
  return parts;
}

}  // namespace orrery::screens
