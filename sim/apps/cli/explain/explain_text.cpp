// The report is cut into passages. They are admitted in the order of their importance, as long as the text fits.
#include "apps/cli/explain/explain_text.h"

#include <algorithm>
#include <optional>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/text/words.h"

namespace orrery::cli {

namespace {

using ExplainedLine = explain::Line;

// The most important first.
enum class Importance : std::uint8_t { essential, leading, remedy, option, finding, detail, on_request };
enum class Counted : std::uint8_t { finding, remedy, rejected, detail };

struct ReportPassage {
  std::string text;
  Importance importance = Importance::essential;
  Counted counted = Counted::detail;
  std::optional<std::size_t> needs = {};  // an earlier passage, without which it is not shown
};

std::string labelled_line(std::string_view label, std::string_view text, const ExplainLayout& layout) {
  constexpr std::size_t kIndent = 11;
  return fmt::format("  {:9}{}\n", label, hanging(text, kIndent, {layout.width, true}));
}

Importance importance_of(const ExplainedLine& line, const explain::Explained& found, bool is_first_finding) {
  using enum ExplainedLine::Type;
  if (line.type == no_help) return Importance::on_request;
  if (line.type == note && &line != &found.lines.front()) return Importance::detail;
  if (&line == &*std::ranges::find(found.lines, line.type, &ExplainedLine::type))
    return is_first_finding ? Importance::leading : Importance::finding;
  return line.type == cause ? Importance::finding : Importance::detail;
}

class ReportText {
 public:
  ReportText(const explain::Report& report, const std::string& command, const ExplainLayout& layout)
      : report_(report), layout_(layout), is_final_(!command.empty()) {
    if (!report.variant.empty()) add({paragraph("Variant " + report.variant)});
    if (!layout.shows_findings) {
      add_remedies();
      add({"\n" + paragraph(report.summary)});
      return;
    }
    for (std::size_t i = 0; i < report.findings.size(); ++i)
      if (!report.findings[i].follows) add_finding(i);
    add_remedies();
    add_rejected();
    if (is_final_) add({"\n" + paragraph(report.summary)});
    omissions_at_ = passages_.size();
    if (is_final_ && layout.offers_apply && !report.remedies.empty())
      add({"To apply a remedy, add: --apply 1 -o repaired.yaml\n"});
    if (is_final_ && !report.findings.empty())
      add({fmt::format("To repeat a run, add its options to: {}\n", command), Importance::remedy});
  }

  std::vector<bool> fitting() const {
    std::vector<bool> shown(passages_.size(), layout_.shows_all);
    using enum Importance;
    for (const Importance importance : {essential, leading, remedy, option, finding, detail})
      for (std::size_t i = 0; i < passages_.size(); ++i) {
        const ReportPassage& passage = passages_[i];
        if (shown[i] || passage.importance != importance || (passage.needs && !shown[*passage.needs])) continue;
        shown[i] = true;
        shown[i] = rows_of(text(shown)) <= layout_.rows_max;
      }
    return shown;
  }

  std::string text(const std::vector<bool>& shown) const {
    std::string all;
    for (std::size_t i = 0; i < passages_.size(); ++i) {
      if (shown[i]) all += passages_[i].text;
      if (is_final_ && i + 1 == omissions_at_) all += omissions(shown);
    }
    return all.erase(0, all.find_first_not_of('\n'));
  }

 private:
  std::size_t add(ReportPassage passage) {
    passages_.push_back(std::move(passage));
    return passages_.size() - 1;
  }

  std::string lines_of(std::string_view text) const { return hanging(text, 0, {layout_.width, true}); }
  std::string paragraph(std::string_view text) const { return lines_of(text) + "\n"; }
  std::string option_line(const std::string& option) const {
    return fmt::format("{:11}{}\n", "", layout_.paint.faint(option));
  }

  // A preview is erased again, so it must fit the screen even where the terminal wraps a line of options.
  std::size_t rows_of(const std::string& text) const {
    const std::string visible = for_terminal(text);
    std::size_t rows = 0;
    for (const std::string_view line : parts_between(visible, "\n"))
      rows += is_final_ ? 1 : std::max<std::size_t>(1, (columns(line) + layout_.width - 1) / layout_.width);
    return rows - 1;
  }

  void add_finding(std::size_t position) {
    const explain::Explained& found = report_.findings[position];
    const bool is_first = !last_finding_;
    const std::size_t head =
        add({fmt::format("{}{}\n", is_first ? "" : "\n", layout_.paint.bold(lines_of(found.text))),
             is_first ? Importance::essential : Importance::finding, Counted::finding, last_finding_});
    last_finding_ = head;
    for (const ExplainedLine& line : found.lines) {
      if (line.type == ExplainedLine::Type::helps) continue;
      const Importance importance = importance_of(line, found, is_first);
      const std::string_view label = explain::kLineLabels[static_cast<std::size_t>(line.type)];
      const std::size_t said = add({labelled_line(label, line.text, layout_), importance, Counted::detail, head});
      if (!line.option.empty()) add({option_line(line.option), Importance::detail, Counted::detail, said});
    }
    for (const explain::Explained& other : report_.findings)
      if (other.follows == position)
        add({labelled_line("also", other.text, layout_), Importance::detail, Counted::finding, head});
  }

  void add_remedies() {
    std::optional<std::size_t> head;
    for (std::size_t i = 0; i < report_.remedies.size(); ++i) {
      const explain::Remedy& remedy = report_.remedies[i];
      head = add({fmt::format("{}{}", i == 0 ? "\n" : "", remedy_text(remedy, i + 1, layout_)),
                  i == 0 ? Importance::essential : Importance::remedy, Counted::remedy, head});
      if (layout_.shows_all && !remedy.lesson.empty())
        add({fmt::format("  {:9}orrery gui {}\n", "lesson", remedy.lesson)});
      add({option_line(remedy.option), Importance::option, Counted::detail, head});
    }
    for (const std::string& other : report_.runners_up)
      add({fmt::format("+  {}\n", hanging(other, 3, {layout_.width, true})), Importance::finding, Counted::detail,
           head});
  }

  void add_rejected() {
    if (layout_.shows_all && !report_.rejected.empty())
      add({fmt::format("\n{}\n", layout_.paint.bold("Rejected changes"))});
    for (const std::string& change : report_.rejected)
      add({fmt::format("  - {}\n", hanging(change, 4, {layout_.width, true})), Importance::on_request,
           Counted::rejected});
  }

  std::string omissions(const std::vector<bool>& shown) const {
    std::vector<std::string> counts;
    const auto count = [&](Counted counted, std::string_view one, std::string_view several) {
      std::size_t number = 0;
      for (std::size_t i = 0; i < passages_.size(); ++i) {
        const ReportPassage& passage = passages_[i];
        const bool is_in_omitted = counted == Counted::detail && passage.needs && !shown[*passage.needs];
        if (!shown[i] && passage.counted == counted && !is_in_omitted) ++number;
      }
      if (number > 0) counts.push_back(fmt::format("{} {}", number, number == 1 ? one : several));
    };
    count(Counted::finding, "finding", "findings");
    count(Counted::remedy, "remedy", "remedies");
    count(Counted::rejected, "rejected change", "rejected changes");
    count(Counted::detail, "detail", "details");
    return counts.empty() ? "" : paragraph(fmt::format("--all also shows {}.", fmt::join(counts, ", ")));
  }

  const explain::Report& report_;
  const ExplainLayout& layout_;
  const bool is_final_;
  std::vector<ReportPassage> passages_;
  std::size_t omissions_at_ = 0;
  std::optional<std::size_t> last_finding_;
};

}  // namespace

std::string remedy_text(const explain::Remedy& remedy, std::size_t number, const ExplainLayout& layout) {
  const std::string head = hanging(fmt::format("{}: {}", remedy.name, remedy.figures), 3, {layout.width, true});
  return fmt::format("{}\n{}{}{}", layout.paint.bold(fmt::format("{}. {}", number, head)),
                     remedy.holds.empty() ? "" : fmt::format("   {}\n", hanging(remedy.holds, 3, {layout.width, true})),
                     labelled_line("change", remedy.detail, layout), labelled_line("price", remedy.price, layout));
}

std::string explanation_text(const explain::Report& report, const std::string& command, const ExplainLayout& layout) {
  ExplainLayout colourless = layout;
  colourless.paint = Paint();
  return ReportText(report, command, layout).text(ReportText(report, command, colourless).fitting());
}

}  // namespace orrery::cli
