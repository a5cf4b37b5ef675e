// The likely misconceptions, and the groups of submissions that fail in the same way.
#include <algorithm>
#include <set>

#include <fmt/ranges.h>

#include "base/text/ascii.h"
#include "base/text/words.h"
#include "teaching/class_report/html.h"
#include "teaching/class_report/sections.h"

namespace orrery::class_report {

namespace {

constexpr std::size_t kCauseBarsMax = 10;

std::string card(const Report& report, std::size_t count, const std::string& content) {
  const std::string noun = fmt::format("{}{}", report.noun(), count == 1 ? "" : "s");
  return element("article",
                 element("div", text_element("b", std::to_string(count)) + noun, "count") + element("div", content));
}

std::string names_line(const Report& report, const Members& members) {
  if (report.form == Form::anonymous) return {};
  std::vector<std::string> names;
  for (const std::size_t one : members) names.push_back(name_of(report.summary.students[one]));
  return text_element("p", fmt::to_string(fmt::join(names, ", ")), "names");
}

std::string run_link(const Report& report, const ExampleRun& run) {
  const std::string text = report.form == Form::anonymous
                               ? "Watch one of these runs"
                               : "Watch the run of " + name_of(report.summary.students[run.student]);
  return element("p", fmt::format(R"(<a href="{}" target="_blank">{}</a>{})",
                                  xml_text(run_page_name(report.exercise, run.id, report.form)), xml_text(text),
                                  run.is_private ? " (its page shows a private seed)" : ""));
}

bool has_different_files(const Report& report, const Group& group) {
  std::set<std::string> digests;
  for (const std::size_t one : group.members)
    digests.insert(exercise::cell_in(report.summary.students[one].row, "submission_digest"));
  return digests.size() > 1;
}

std::string cause_text(const Cause& cause) {
  std::string text = cause.text;
  // A quotation may begin with a path or a name, whose case matters.
  if (cause.general_text.empty() && !text.empty() && ascii::is_lower(text.front())) text.front() += 'A' - 'a';
  return text;
}

std::string place_text(const Report& report, const Failure& failure) {
  return failure.stage ? report.exercise.stages[*failure.stage].title : "Not allowed";
}

// The author's hint says what the failure usually means. The rest of the text may quote the student's files.
std::string sample_markup(const Report& report, const Group& group, const Failure& failure) {
  const auto has_sample = [&](std::size_t one) {
    return std::ranges::count(report.summary.students[one].record.problems, failure.sample, &challenge::Problem::text) >
           0;
  };
  if (report.form == Form::named && has_different_files(report, group) &&
      std::ranges::all_of(group.members, has_sample))
    return text_element("p", failure.sample);
  std::vector<std::string> goals;
  goals.reserve(failure.goals.size());
  for (const auto& [goal, count] : failure.goals) goals.push_back(fmt::format("{} ({})", goal, count));
  std::string markup =
      goals.empty() ? "" : text_element("p", fmt::format("The first goal missed: {}", fmt::join(goals, ", ")));
  if (failure.cause.general_text.empty() && !report.exercise.challenge)
    for (const std::string_view line : parts_between(failure.sample, "\n"))
      if (line.starts_with("Hint: ") && markup.empty()) markup = text_element("p", line);
  if (report.form == Form::anonymous || failure.sample.empty()) return markup;
  return markup +
         element("details", text_element("summary", "One submission's message") + text_element("pre", failure.sample));
}

std::string missing_run_remark(const Report& report, const Group& group, const Failure& failure) {
  if (!failure.stage) return {};
  const std::string& id = report.exercise.stages[*failure.stage].id;
  const bool has_run = std::ranges::any_of(
      group.members, [&](std::size_t one) { return !report.summary.students[one].record.stages.at(id).run.empty(); });
  return remark(has_run ? "No run was saved. Repeat the command for the whole class to add one."
                        : "No run of this failure is recorded.");
}

std::string traits_table(const Report& report, const Group& group) {
  if (group.traits.empty()) return {};
  const auto share = [](const Trait& trait, const Members& designs) {
    return text_element("td", fmt::format("{} of {}", in_both(trait.holders, designs).size(), designs.size()),
                        "number");
  };
  std::vector<std::string> rows;
  rows.reserve(group.traits.size());
  for (const Trait& trait : group.traits)
    rows.push_back(text_element("td", trait.text) + share(trait, group.members) + share(trait, group.compared));
  const auto& stage = group.failures.front().stage;
  const bool have_passed = stage && !report.summary.stages[*stage].passing.empty();
  return table({"What they have in common", "This group", have_passed ? "Those that pass" : "The others"}, rows);
}

std::string group_card(const Report& report, const Group& group) {
  std::string content;
  for (const Failure& failure : group.failures)
    content += element("h3", text_element("small", place_text(report, failure)) + xml_text(cause_text(failure.cause))) +
               sample_markup(report, group, failure) +
               (failure.run ? run_link(report, *failure.run) : missing_run_remark(report, group, failure));
  if (const std::string parts = parts_text(report.summary.students[*group.members.begin()]);
      group.members.size() == 1 && !parts.empty())
    content += remark("Parts: " + parts);
  if (const std::string settings = settings_text(report, report.summary.students[*group.members.begin()]);
      group.members.size() == 1 && !settings.empty())
    content += remark("Settings: " + settings);
  return card(report, group.members.size(), content + traits_table(report, group) + names_line(report, group.members));
}

std::string misconception_card(const Report& report, const Misconception& found) {
  const Trait& trait = found.suspect.trait;
  Members judged;
  std::string lines;
  for (const std::size_t stage : found.suspect.outcomes) {
    const auto& [failing, passing] = report.summary.stages[stage];
    Members failed = in_both(trait.holders, failing), passed = in_both(trait.holders, passing);
    const std::size_t others_failed = failing.size() - failed.size(), others_passed = passing.size() - passed.size();
    lines += element(
        "li", fmt::format("{} of {} fail <b>{}</b>. Of the other {}, {}.", failed.size(), failed.size() + passed.size(),
                          xml_text(report.exercise.stages[stage].title), others_failed + others_passed,
                          others_failed == 0   ? "none fails"
                          : others_failed == 1 ? "1 fails"
                                               : fmt::format("{} fail", others_failed)));
    judged.merge(failed);
    judged.merge(passed);
  }
  for (const Trait& companion : found.suspect.companions)
    lines += element("li", fmt::format("Also in {} of them: <b>{}</b>.", in_both(companion.holders, judged).size(),
                                       xml_text(companion.text)));
  return card(report, judged.size(),
              text_element("h3", trait.text) + element("ul", lines) + (found.run ? run_link(report, *found.run) : "") +
                  names_line(report, judged));
}

}  // namespace

std::string misconceptions_section(const Report& report) {
  std::string cards;
  for (const Misconception& found : report.summary.misconceptions) cards += misconception_card(report, found);
  for (const Group& group : report.summary.groups)
    if (!group.failures.front().stage && group.members.size() > 1) cards += group_card(report, group);
  if (cards.empty()) return {};
  return section(
      "misconceptions", "Likely misconceptions",
      remark("Several designs made each of these choices, and nearly all of them fail. That is a correlation, "
             "so watch a run before you teach it.") +
          cards);
}

std::string failures_section(const Report& report) {
  const std::string title = report.exercise.challenge ? "Causes of failure" : "First failures";
  BarChart chart{title, {{"", kBadColor}}, report.summary.graded};
  std::string cards;
  for (const Group& group : report.summary.groups) {
    for (const Failure& failure : group.failures)
      if (chart.bars.size() < kCauseBarsMax)
        chart.bars.push_back({fmt::format("{} · {}", place_text(report, failure), cause_text(failure.cause)),
                              {group.members.size()},
                              percent_text(group.members.size(), chart.count_max)});
    cards += group_card(report, group);
  }
  if (cards.empty()) return {};
  return section(
      "failures", title,
      remark(report.exercise.challenge ? "The most common first. A design counts in each stage that it fails."
                                       : "The most common first. A program counts in the first stage that it fails.") +
          total_remark(chart.count_max) + svg_of(chart) + cards);
}

}  // namespace orrery::class_report
