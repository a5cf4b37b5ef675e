#include <algorithm>

#include <fmt/format.h>

#include "view/claim/figures.h"
#include "view/claim/framing.h"
#include "view/text_metrics.h"

namespace orrery::scene {

namespace {

constexpr double kHeaderLeading = 1.25, kLastLine = 65, kBoldAllowance = 0.98;

// Users choose names such as "page" or "worker", which would read as ordinary words. After an article they are.
std::vector<std::size_t> name_bounds(std::string_view text, const RunInfo& run) {
  static constexpr std::string_view kArticles[] = {"a",   "an",  "the", "The", "each",  "Each", "every", "its", "one",
                                                   "One", "old", "new", "no",  "wrong", "any",  "hot",   "last"};
  std::vector<std::size_t> bounds;
  std::string_view previous;
  for (std::size_t from = 0; from < text.size();) {
    const std::size_t to = std::min(text.find_first_of(" ,.:;'", from), text.size());
    const std::string_view word = text.substr(from, to - from);
    const auto is_named = [&](const RunInfo::NodeInfo& node) { return node.name == word || node.group == word; };
    if (std::ranges::count(kArticles, previous) == 0 && std::ranges::any_of(run.nodes, is_named))
      bounds.insert(bounds.end(), {from, to});
    previous = word;
    from = to + 1;
  }
  return bounds;
}

std::string first_sentence_of(const std::string& text) {
  return text.substr(0, std::min(text.find(". "), text.size()) + 1);
}

// At most three lines, of which the last may be cut short. `widths` are those of the first two and of the third.
std::vector<std::string> sentence_lines(const std::string& sentence, std::pair<double, double> widths, double size) {
  std::vector<std::string> lines = picture::wrapped_lines(sentence, widths.first * kBoldAllowance, {size});
  if (lines.size() <= 2) return lines;
  std::string last = fmt::format("{}", fmt::join(lines.begin() + 2, lines.end(), " "));
  if (const double width = widths.second * kBoldAllowance; picture::text_width(last, {size}) > width)
    last = picture::wrapped_lines(last, width - picture::text_width("…", {size}), {size}).front() + "…";
  return {lines[0], lines[1], last};
}

class HeaderDrawing {
 public:
  HeaderDrawing(double width, const std::string& headline, const RunInfo* run)
      : diagram{width, kHeaderHeight, {}, headline}, run_(run) {}

  picture::Shape& add_text(const std::string& text, picture::Point at, picture::Font font, Ink ink,
                           picture::Align align = picture::Align::left) {
    return diagram.shapes.emplace_back(picture::Shape{.form = picture::Form::label,
                                                      .points = {at},
                                                      .text = text,
                                                      .text_colour = {ink},
                                                      .text_size = font.size,
                                                      .is_bold = font.is_bold,
                                                      .align = align});
  }

  // In the largest font that fits the box. If none does, the last sentences are left to the tooltip.
  void add_wrapped(const std::string& text, picture::Point middle_left, double width, double height, double size,
                   Ink ink, double size_min = picture::kTextSizeMin) {
    if (run_ != nullptr) width *= kBoldAllowance;
    std::string shown = text;
    std::vector<std::string> lines = picture::wrapped_lines(shown, width, {size});
    while (static_cast<double>(lines.size()) * size * kHeaderLeading > height) {
      if (size > size_min)
        --size;
      else if (const std::size_t stop = shown.rfind(". "); stop != std::string::npos)
        shown.resize(stop + 1);
      else if (size > picture::kTextSizeMin)
        size_min = picture::kTextSizeMin;
      else
        shown = picture::elided(shown, picture::text_width(shown) * 0.9);
      lines = picture::wrapped_lines(shown, width, {size});
    }
    add_lines(lines, middle_left, size, ink, shown == text ? "" : text);
  }

  void add_lines(const std::vector<std::string>& lines, picture::Point middle_left, double size, Ink ink,
                 const std::string& tip) {
    middle_left.y -= (static_cast<double>(lines.size()) - 1) * size * kHeaderLeading / 2;
    for (const std::string& line : lines) {
      picture::Shape& label = add_text(line, middle_left, {size}, ink);
      label.tip = tip;
      if (run_ != nullptr && ink == Ink::text) label.weight_changes = name_bounds(line, *run_);
      middle_left.y += size * kHeaderLeading;
    }
  }

  // The first sentence keeps its size. The rest gets what remains of the height, or else only a tooltip.
  // `widths` are those above and beside the last line of the figures.
  void add_headline(const std::string& text, double left, std::pair<double, double> widths, double height,
                    double size) {
    constexpr double kTop = 4, kRestSize = 15;
    const std::string first = first_sentence_of(text), rest = text.substr(std::min(first.size() + 1, text.size()));
    const auto height_of = [](const std::string& part, double width, double font) {
      return static_cast<double>(picture::wrapped_lines(part, width * kBoldAllowance, {font}).size()) * font *
             kHeaderLeading;
    };
    const auto width_above = [&](double bottom) {
      return bottom <= kLastLine - kRestSize ? widths.first : widths.second;
    };
    const std::vector<std::string> lines = sentence_lines(first, widths, size);
    if (lines.empty()) return;
    const double used = static_cast<double>(lines.size()) * size * kHeaderLeading;
    const double rest_size = std::min(kRestSize, size - 2),
                 rest_width = width_above(used + height_of(rest, widths.first, rest_size));
    const bool has_room =
        height_of(rest.substr(0, rest.find(". ")) + ".", rest_width, picture::kTextSizeMin) <= height - used;
    const double below =
        rest.empty() || !has_room ? 0 : std::min(height - used, height_of(rest, rest_width, rest_size));
    const double top = kTop + std::max(0.0, std::min(height, kLastLine - kTop * 3) - used - below) * 0.75;
    const bool is_cut = lines.back().ends_with("…") || (below == 0 && !rest.empty());
    add_lines(lines, {left, top + used / 2}, size, Ink::text, is_cut ? text : "");
    if (below > 0) add_wrapped(rest, {left, top + used + below / 2}, rest_width, below + 0.01, rest_size, Ink::text);
  }

  // From the right edge to the left. Returns where they end.
  double add_figures(const std::vector<Figure>& figures, double right, picture::Font small, const std::string& help,
                     bool shows_periods) {
    constexpr double kGap = 28, kValueRoom = 110;
    for (auto figure = figures.rbegin(); figure != figures.rend(); ++figure) {
      const bool is_own = figure + 1 == figures.rend();
      const picture::Font value{figures.size() == 1 ? 28.0 : 23.0, true}, name{small.size, is_own};
      add_text(figure->reading.value, {right, figures.size() == 1 ? 39.0 : 24.0}, value, figure->reading.ink,
               picture::Align::right)
          .tip = help;
      if (figures.size() > 1)
        add_text(figure->name, {right, 47}, name, is_own ? Ink::text : Ink::quiet, picture::Align::right);
      if (shows_periods && !figure->reading.period.empty() && !figure->name.ends_with(figure->reading.period))
        add_text(figure->reading.period, {right, kLastLine}, small, Ink::quiet, picture::Align::right);
      // A least width keeps the headline from being wrapped again whenever the value changes.
      right -= kGap + std::max({is_own ? kValueRoom : 0, figures.size() > 1 ? text_width(figure->name, name) : 0,
                                shows_periods ? text_width(figure->reading.period, small) : 0,
                                text_width(figure->reading.value, value)});
      if (!is_own)
        diagram.shapes.push_back({.form = picture::Form::series,
                                  .points = {{right + kGap / 2, 13}, {right + kGap / 2, 52}},
                                  .stroke = {Ink::hairline}});
    }
    return right;
  }

  picture::Diagram diagram;

 private:
  const RunInfo* run_;
};

}  // namespace

picture::Diagram draw_header(const std::string& headline, std::span<const Claim> claims, Instant time, double width,
                             const HeaderExtras& extras) {
  using picture::text_width;
  const picture::Font small{width < 900 ? 12.0 : 13.0};
  std::vector<Figure> figures;
  if (!claims.empty() && !claims.front().values.empty())
    figures = figures_of(claims, time, width < 600 ? 0 : width * 0.36, small);
  const Reading reading = figures.empty() ? Reading() : figures.front().reading;
  const std::string help(reading.help);
  HeaderDrawing header(width, headline, extras.run);
  if (!figures.empty()) header.diagram.summary += fmt::format(" {} {}.", reading.value, reading.caption);
  for (std::size_t i = 1; i < figures.size(); ++i)
    header.diagram.summary += fmt::format(" {}: {}.", figures[i].name, figures[i].reading.value);

  if (width < 600) {
    constexpr double kInset = 12;
    constexpr picture::Font kValue{24, true};
    header.diagram.height = 108;
    header.add_headline(headline, kInset, {width - 2 * kInset, width - 2 * kInset}, 68, 15);
    if (figures.empty()) return header.diagram;
    header.add_text(reading.value, {kInset, 88}, kValue, reading.ink).tip = help;
    const double left = kInset + text_width(reading.value, kValue) + 8;
    header.add_wrapped(reading.caption, {left, 89}, width - kInset - left, 34, 13, Ink::quiet);
    return header.diagram;
  }

  constexpr double kInset = 24, kRivalSize = 14, kKeyWidth = 32;
  std::string caption = picture::clauses_within(reading.caption, width * 0.55, small);
  if (caption.empty()) caption = picture::elided(reading.caption, width * 0.55, small);
  // Figures that measure different things have their captions as their names.
  if (figures.size() > 1 && figures.front().name == reading.caption) caption.clear();
  const double beside_figures = header.add_figures(figures, width - kInset, small, help, caption.empty()) - kInset;
  const double beside_caption = width - 3 * kInset - text_width(caption, small);
  const double beside_both = std::min(beside_figures, beside_caption);
  if (!figures.empty())
    header.add_text(caption, {width - kInset, kLastLine}, small, Ink::quiet, picture::Align::right).tip = help;
  const std::string rival = fmt::format("{}: {}", extras.rival, extras.rival_text);
  const double size = width < 1200 ? 16 : 19;
  const bool has_rival =
      !extras.rival_text.empty() && !headline.empty() &&
      sentence_lines(first_sentence_of(headline), {beside_figures, beside_both}, size).size() <= 2 &&
      text_width(rival.substr(0, rival.find(". ")), {kRivalSize}) < 0.97 * (beside_caption - kKeyWidth);
  if (has_rival) {
    header.add_wrapped(rival, {kInset + kKeyWidth, kLastLine}, beside_caption - kKeyWidth, 20, kRivalSize + 1,
                       Ink::text, kRivalSize);
    header.diagram.shapes.back().weight_changes = {0, extras.rival.size() + 1};
    // Like its line on the timeline.
    header.diagram.shapes.push_back({.form = picture::Form::series,
                                     .points = {{kInset, kLastLine}, {kInset + kKeyWidth - 8, kLastLine}},
                                     .stroke = {Ink::quiet},
                                     .stroke_width = 1.5,
                                     .is_dashed = true});
    header.diagram.summary += " " + rival;
  }
  header.add_headline(headline, kInset, {beside_figures, beside_both}, has_rival ? 50 : 70, size);
  return header.diagram;
}

}  // namespace orrery::scene
