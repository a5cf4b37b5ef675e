#include "screens/task.h"

#include <algorithm>
#include <sstream>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "base/text/json.h"
#include "screens/words.h"
#include "teaching/challenge/screen.h"
#include "teaching/challenge/stage.h"

namespace orrery::screens {

namespace {

using Check = TaskWork::Check;

// An empty line separates paragraphs.
void add_paragraphs(Parts& parts, const std::string& words) {
  std::string paragraph;
  std::istringstream lines(words);
  for (std::string line; std::getline(lines, line);) {
    if (line.find_first_not_of(" \t\r") == std::string::npos)
      add_text(parts, std::exchange(paragraph, {}));
    else
      paragraph.append(paragraph.empty() ? "" : " ").append(line);
  }
  add_text(parts, paragraph);
}

// Stored grades are not trusted, so a member of another type counts as missing.
std::string text_member(const nlohmann::ordered_json& object, const char* key) {
  const auto found = object.find(key);
  return found != object.end() && found->is_string() ? found->get<std::string>() : "";
}

// The page stores seeds as text.
std::optional<std::uint64_t> seed_member(const nlohmann::ordered_json& stage) {
  const auto found = stage.find("seed");
  if (found == stage.end()) return std::nullopt;
  const auto seed = found->is_string() ? parse_json(found->get<std::string>()) : *found;
  return seed.is_number_unsigned() ? std::optional(seed.get<std::uint64_t>()) : std::nullopt;
}

std::string price_to_beat(std::int64_t price, std::int64_t lowest) {
  if (price == lowest) return fmt::format("Your design costs {}, which is the lowest known price.", price);
  if (price < lowest)
    return fmt::format("Your design costs {}, which beats the lowest known price of {}.", price, lowest);
  return fmt::format("Your design costs {}. The lowest known price is {}. Can you match it?", price, lowest);
}

std::string stage_frame_id(std::size_t stage) { return fmt::format("stage/{}", stage + 1); }

Part tinted_frame(Parts parts, std::string id, Shade shade) {
  std::string name = parts.front().text;
  Part frame = group(Part::Type::frame, std::move(parts), std::move(name), std::move(id));
  frame.shade = shade;
  return frame;
}

}  // namespace

Task::Task(const challenge::Challenge& task, const challenge::Design& design, TaskWork work)
    : task_(task), design_(design), work_(std::move(work)), results_(task.stages.size()) {
  work_.hints_shown = std::min(work_.hints_shown, task_.hints.size());
  const nlohmann::ordered_json grade = parse_json(work_.grade);
  if (work_.check == Check::none || !grade.contains("stages")) return;
  without_forbidden_ = text_member(grade, "withoutForbidden");
  for (const auto& one : grade["stages"]) {
    const auto stage = std::ranges::find(task_.stages, text_member(one, "id"), &challenge::Stage::id);
    if (stage == task_.stages.end()) continue;
    const std::string summary = text_member(one, "summary"), reason = text_member(one, "reason");
    results_[static_cast<std::size_t>(stage - task_.stages.begin())] =
        Result{text_member(one, "status"), summary.empty() ? reason.substr(0, reason.find('\n')) : summary,
               text_member(one, "why"), seed_member(one), !one.contains("watchable") || one["watchable"] != false};
  }
}

bool Task::is_outdated() const {
  return work_.check == Check::design_changed || work_.check == Check::challenge_changed;
}

bool Task::has_passed() const {
  return work_.check == Check::current &&
         std::ranges::all_of(results_, [](const auto& result) { return result && result->status == "passed"; });
}

std::uint64_t Task::seed_to_watch(std::size_t stage) const {
  const std::optional<Result>& result = results_.at(stage);
  return result && result->status != "passed" && result->seed ? *result->seed : task_.stages[stage].seeds[0];
}

std::string Task::result_id() const {
  if (has_passed()) return "passed";
  const auto failed = std::ranges::find_if(results_, [](const auto& one) { return !one || one->status != "passed"; });
  return stage_frame_id(failed == results_.end() ? 0 : static_cast<std::size_t>(failed - results_.begin()));
}

std::string Task::hint_id() const { return fmt::format("hint/{}", work_.hints_shown); }

Part Task::wish_button(std::string id, std::string label, std::string tip, Wish wish) {
  return button(std::move(id), std::move(label), std::move(tip), [this, wish] { wish_ = wish; });
}

Parts Task::budget() const {
  const std::int64_t excess = design_.price - task_.budget;
  const Shade shade = excess > 0 ? Shade::bad : Shade::plain;
  const std::string spent =
      fmt::format("{} of {}{}", design_.price, task_.budget, excess > 0 ? fmt::format(": {} too much", excess) : "");
  Parts parts{group(Part::Type::line, {heading("Budget"), with_id(strong(spent, shade), "budget")}),
              {.type = Part::Type::progress,
               .text = "Budget",
               .shade = shade,
               .share = excess > 0 ? 1
                                   : static_cast<double>(design_.price) /
                                         static_cast<double>(std::max<std::int64_t>(task_.budget, 1))}};
  // The text shows all of them.
  if (!design_.problems.empty() && design_.problems.front().line > 0)
    parts.push_back(
        with_id(text(fmt::format("YAML, line {}: {}", design_.problems.front().line, design_.problems.front().text),
                     Shade::bad),
                "problem"));
  return parts;
}

Part Task::stage_frame(std::size_t stage) {
  const challenge::Stage& rules = task_.stages[stage];
  const std::optional<Result>& result = results_[stage];
  const bool has_held = result && result->status == "passed";
  const Shade shade = !result || is_outdated() ? Shade::plain : has_held ? Shade::good : Shade::bad;
  const char* mark = !result ? "" : has_held ? "✓ " : result->status == "failed" ? "✗ " : "? ";
  Part watch =
      wish_button(fmt::format("watch/{}", stage + 1), "Watch ›", {}, {Wish::Type::watch, stage, seed_to_watch(stage)});
  watch.shade = Shade::quiet;
  watch.detail = "Watch " + rules.title;
  if (result && !result->is_watchable && !is_outdated() && design_.is_allowed())
    watch.disabled_reason = "Your design cannot run in this stage.";
  Parts parts{group(Part::Type::line, {strong(mark + rules.title, shade),
                                       text(fmt::format("{} points", rules.points), Shade::quiet), std::move(watch)})};
  if (result)
    add_text(parts, (is_outdated() ? "Outdated. " : "") + result->summary, shade == Shade::bad ? shade : Shade::quiet);
  if (result && !is_outdated()) add_text(parts, result->why);
  std::string goals;
  for (const std::string& goal : challenge::goals_of(rules, design_)) goals += (goals.empty() ? "• " : "\n• ") + goal;
  parts.push_back(stage == work_.watched ? text(goals, Shade::quiet)
                                         : group(Part::Type::fold, {text(goals, Shade::quiet)}, "Goals"));
  Part frame = group(Part::Type::frame, std::move(parts), rules.title, stage_frame_id(stage));
  frame.is_current = stage == work_.watched;
  return frame;
}

Part Task::ending() {
  Parts ways{wish_button("challenges", "All challenges", {}, {Wish::Type::list_challenges})};
  if (!work_.next.empty()) ways.insert(ways.begin(), wish_button("next", "Next ›", work_.next, {Wish::Type::go_on}));
  ways.front().is_strong = true;
  Parts parts{heading("✓ You passed every stage", Shade::good), strong(price_to_beat(design_.price, task_.best_price))};
  add_paragraphs(parts, task_.explanation);
  parts.push_back(
      text("Nothing is submitted from here. If this is homework, hand in the file from Save.", Shade::quiet));
  if (!work_.next.empty()) parts.push_back(strong(fmt::format("Next: the {} “{}”", work_.next_type, work_.next)));
  parts.push_back(group(Part::Type::buttons, std::move(ways)));
  return tinted_frame(std::move(parts), "passed", Shade::good);
}

// It offers a design that has passed, or that may pass the changed challenge.
std::optional<Part> Task::best_line() {
  const std::optional<TaskWork::Best>& best = work_.best;
  if (!best || best->text.empty() || best->text == design_.text || (has_passed() && design_.price <= best->price) ||
      (best->is_current && best->points < challenge::points_possible(task_)))
    return std::nullopt;
  Parts parts{
      text(best->is_current ? fmt::format("Your best design passed at price {}", best->price)
                            : "Your best design is from before the challenge changed"),
      wish_button("restore-best", "Restore", "Return to your best design; Undo brings this one back",
                  {Wish::Type::restore_best}),
      wish_button("save-best", "Save it", "Save your best design as a file to hand in", {Wish::Type::save_best})};
  parts[1].shade = parts[2].shade = Shade::quiet;
  return group(Part::Type::line, std::move(parts), {}, "best");
}

Part Task::check_line() {
  const bool is_running = work_.check == Check::running;
  Parts buttons{is_running
                    ? wish_button("check", "Stop", "Stop the check", {Wish::Type::stop_check})
                    : wish_button("check", "Check", "Run your design in all stages (Ctrl+Enter)", {Wish::Type::check})};
  buttons[0].is_strong = !has_passed();
  if (const std::size_t count = task_.hints.size(); count > 0)
    buttons.push_back(wish_button(
        "hint", work_.hints_shown < count ? fmt::format("Hint {} of {}", work_.hints_shown + 1, count) : "Last hint",
        {}, {Wish::Type::show_hint}));
  std::int64_t points = 0;
  bool is_decided = true;
  for (std::size_t stage = 0; stage < results_.size(); ++stage) {
    const std::string status = results_[stage].value_or(Result()).status;
    points += status == "passed" ? task_.stages[stage].points : 0;
    is_decided = is_decided && (status == "passed" || status == "failed");
  }
  const Part status = is_running                   ? heading("Checking…", Shade::quiet)
                      : is_outdated()              ? heading(std::string(word("notChecked")), Shade::quiet)
                      : work_.check == Check::none ? heading("")
                      : is_decided
                          ? heading(challenge::points_line(task_, points), has_passed() ? Shade::good : Shade::plain)
                          : heading("Undecided", Shade::warning);
  return group(Part::Type::line, {group(Part::Type::buttons, std::move(buttons)), with_id(status, "points")}, {},
               "check-line");
}

View Task::view(const std::optional<View>& form) {
  View shown = form.value_or(View());
  shown.head.insert(shown.head.begin(), group(Part::Type::column, budget(), {}, "budget-box"));
  if (!form) {
    Parts brief{heading("Your task")};
    add_paragraphs(brief, task_.brief);
    Parts parts{group(Part::Type::column, std::move(brief), {}, "brief")};
    for (std::size_t stage = 0; stage < results_.size(); ++stage) parts.push_back(stage_frame(stage));
    for (std::size_t number = 1; number <= work_.hints_shown; ++number) {
      Parts hint{strong(fmt::format("Hint {}", number))};
      add_paragraphs(hint, task_.hints[number - 1]);
      parts.push_back(tinted_frame(std::move(hint), fmt::format("hint/{}", number), Shade::quiet));
    }
    if (has_passed()) parts.push_back(ending());
    shown.body = {group(Part::Type::column, std::move(parts), {}, "task")};
  }
  Parts notes;
  if (!work_.is_stored)
    notes.push_back(text("Your work cannot be stored here. Use Save to keep it as a file.", Shade::bad));
  for (const std::string& note : design_.notes) add_text(notes, note, Shade::quiet);
  if (work_.check == Check::current) add_text(notes, without_forbidden_, Shade::warning);
  if (work_.check == Check::design_changed)
    add_text(notes, "You have changed the design. Check it again.", Shade::quiet);
  if (work_.check == Check::challenge_changed)
    add_text(notes, "The challenge has changed since this check.", Shade::warning);
  if (std::optional<Part> best = best_line()) notes.push_back(*std::move(best));
  // They stand first, so that they move no button.
  shown.foot.insert(shown.foot.begin(), group(Part::Type::column, std::move(notes), {}, "notes"));
  shown.foot.push_back(check_line());
  return shown;
}

std::optional<Task::Wish> Task::act(std::string_view id) {
  act_in(view(), id);
  return std::exchange(wish_, std::nullopt);
}

std::string stage_line(const challenge::Challenge& task, std::size_t stage, std::uint64_t seed) {
  return fmt::format("Stage {}: {} · seed {}", stage + 1, task.stages.at(stage).title, seed);
}

}  // namespace orrery::screens
