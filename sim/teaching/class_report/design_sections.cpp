// The parts and the prices of the designs.
#include <algorithm>
#include <map>

#include <fmt/ranges.h>

#include "base/input/input_report.h"
#include "teaching/class_report/html.h"
#include "teaching/class_report/sections.h"

namespace orrery::class_report {

namespace {

constexpr std::size_t kCombinationsMax = 25;

BarChart design_chart(const std::string& title) { return {title, result_series("pass all stages", "fail a stage")}; }

Bar bar_of_designs(std::string label, const std::vector<const Student*>& designs) {
  Bar bar{std::move(label), std::vector<std::size_t>(static_cast<std::size_t>(Result::ungraded) + 1)};
  for (const Student* design : designs) ++bar.counts[static_cast<std::size_t>(design->result)];
  return bar;
}

std::string combinations_table(const Report& report) {
  std::map<std::string, Members> by_parts;
  for (std::size_t i = 0; i < report.summary.students.size(); ++i)
    if (const Student& one = report.summary.students[i]; one.record.design && one.result <= Result::failed)
      by_parts[parts_text(one)].insert(i);
  if (by_parts.empty()) return {};
  std::vector<std::pair<std::string, Members>> combinations(by_parts.begin(), by_parts.end());
  std::ranges::stable_sort(combinations, std::greater(), [](const auto& one) { return one.second.size(); });
  combinations.resize(std::min(combinations.size(), kCombinationsMax));
  std::vector<std::string> headings{"Parts", "Designs"}, rows;
  for (const exercise::Stage& stage : report.exercise.stages) headings.push_back(stage.title);
  for (const auto& [parts, members] : combinations) {
    rows.push_back(text_element("td", parts) + text_element("td", std::to_string(members.size()), "number"));
    for (const Outcome& stage : report.summary.stages) {
      const std::size_t failing = in_both(members, stage.failing).size();
      rows.back() += failing == 0 ? text_element("td", "pass", "passed")
                                  : text_element("td", fmt::format("{} fail", failing), "failed");
    }
  }
  const std::string shown = fmt::format("The {} most common of {}.", rows.size(), by_parts.size());
  return text_element("h3", "Combinations in the allowed designs") +
         (rows.size() < by_parts.size() ? remark(shown) : "") + table(headings, rows);
}

}  // namespace

std::string parts_text(const Student& student) {
  if (!student.record.design) return {};
  std::map<std::string, int> uses;
  for (const std::string& part : student.record.design->parts) ++uses[part];
  std::vector<std::string> texts;
  texts.reserve(uses.size());
  for (const auto& [part, count] : uses) texts.push_back(count == 1 ? part : fmt::format("{} ({} uses)", part, count));
  return texts.empty() ? "none" : fmt::to_string(fmt::join(texts, ", "));
}

std::string settings_text(const Report& report, const Student& student) {
  if (!student.record.design || !report.exercise.challenge) return {};
  constexpr std::string_view kSystem = "system.";
  std::vector<std::string> texts;
  for (const challenge::OpenSetting& open : report.exercise.challenge->settings) {
    const auto& values = student.record.design->values;
    const auto value = open.path.starts_with(kSystem) ? values.find(open.path.substr(kSystem.size())) : values.end();
    if (value != values.end()) texts.push_back(fmt::format("{}: {}", value->first, value->second));
  }
  return fmt::to_string(fmt::join(texts, "; "));
}

std::string parts_section(const Report& report) {
  if (!report.exercise.challenge) return {};
  std::map<std::string, std::vector<const Student*>> users;
  for (const challenge::Part& part : report.exercise.challenge->parts) users[part.name];
  BarChart chart = design_chart("Parts");
  chart.count_max = report.summary.graded;
  std::size_t unrecorded = 0;
  for (const Student& student : report.summary.students) {
    if (!student.points) continue;
    if (!student.record.design) {
      ++unrecorded;
      continue;
    }
    for (const std::string& part : student.record.design->parts)
      if (std::ranges::count(users[part], &student) == 0) users[part].push_back(&student);
  }
  std::vector<std::pair<std::string, std::vector<const Student*>>> parts(users.begin(), users.end());
  std::ranges::stable_sort(parts, std::greater(), [](const auto& one) { return one.second.size(); });
  for (const auto& [part, designs] : parts) {
    chart.bars.push_back(bar_of_designs(part, designs));
    chart.bars.back().note = percent_text(designs.size(), chart.count_max);
  }
  std::string content = chart.count_max == unrecorded
                            ? ""
                            : remark("The designs that use each part.") + total_remark(chart.count_max) + svg_of(chart);
  if (unrecorded > 0)
    content +=
        remark(fmt::format("An earlier release graded {} without recording the parts. Repeat the command for "
                           "the whole class to add them.",
                           counted_noun(unrecorded, "design")));
  return section("parts", "Parts", content + combinations_table(report));
}

std::string prices_section(const Report& report) {
  std::map<std::int64_t, std::vector<const Student*>> by_price;
  for (const Student& student : report.summary.students)
    if (student.price && student.points) by_price[*student.price].push_back(&student);
  if (!report.exercise.challenge || by_price.empty()) return {};
  const challenge::Challenge& challenge = *report.exercise.challenge;
  by_price[challenge.budget];
  if (challenge.best_price > 0) by_price[challenge.best_price];
  BarChart chart = design_chart("Prices");
  for (const auto& [price, designs] : by_price) {
    chart.bars.push_back(bar_of_designs(fmt::format("Price {}", price), designs));
    if (price == challenge.best_price && price > 0) chart.bars.back().note = "lowest known";
    if (price == challenge.budget) chart.bars.back().note += chart.bars.back().note.empty() ? "budget" : ", budget";
  }
  return section("prices", "Prices", svg_of(chart));
}

}  // namespace orrery::class_report
