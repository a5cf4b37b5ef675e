#include "views/panels/states_panel.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <numeric>

#include <QPainter>

#include "models/qt_text.h"
#include "run_file/looks.h"
#include "run_file/sqlite.h"
#include "views/common/glyphs.h"

namespace orrery::gui {

namespace {

// A row from its top down, in pixels at scale 1: the ribbon, the bars.
constexpr double kRibbonTop = 3, kRibbonHeight = 18;
constexpr double kBarsTop = 23, kBarsHeight = 14;
constexpr double kRowHeight = 40;
constexpr double kBarWidth = 6;

// Events have the colours and shapes of the states that they lead to.
Standing standingOf(Tone tone) {
  switch (tone) {
    case Tone::in_charge: return Standing::in_charge;
    case Tone::undecided: return Standing::undecided;
    case Tone::failing:
    case Tone::fault: return Standing::refusing;
    case Tone::down:
    case Tone::paused: return Standing::down;
    default: return Standing::serving;
  }
}

}  // namespace

bool StatesPanel::isOffered(const RunSession& session) {
  const run_file::RunFile& file = session.file();
  const std::vector<Field> fields = run_file::fields_with_words(file.info());
  try {
    return std::any_of(fields.begin(), fields.end(), [&](const Field& field) {
      return !file.events_of(RecordKind::state, field.id(), RecordId{1}, 1).empty();
    });
  } catch (const SqliteError&) {
    return false;
  }
}

StatesPanel::StatesPanel(RunSession& session, QWidget* parent)
    : TimeView(session, tr("States"), parent),
      fields_(run_file::fields_with_words(session.file().info())),
      outages_(session.file()),
      events_(session.file()) {
  for (const Field& field : fields_) ribbons_.emplace_back(session.file(), field.id());
  findRows();
  readOnGrowth([this] {
    for (Ribbons& ribbons : ribbons_) ribbons.update();
    outages_.update();
    events_.update();
    findRows();
  });
}

void StatesPanel::findRows() {
  rows_.clear();
  for (std::uint32_t node = 0; node < session().file().info().nodes.size(); ++node)
    for (std::size_t field = 0; field < fields_.size(); ++field)
      if (!ribbons_[field].of(NodeId{node}).empty())
        rows_.push_back({NodeId{node}, field, rows_.empty() || rows_.back().node != NodeId{node}});
  updateScrollRange();
}

double StatesPanel::rowHeight() const { return kRowHeight * scale(); }

int StatesPanel::contentHeight() const { return static_cast<int>(rowHeight() * static_cast<double>(rows_.size())); }

QString StatesPanel::describe(const Row& row, const RibbonPiece& piece) const {
  const std::string caption = run_file::caption_of(session().file().info(), fields_[row.field], piece.value);
  return tr("%1 since %2").arg(QString::fromStdString(caption), timeText(piece.from));
}

void StatesPanel::paintRibbon(QPainter& painter, const TimelineAxis& axis, const Row& row, double top) const {
  const double s = scale();
  for (const RibbonPiece& piece : piecesBetween(piecesOf(row), axis.span().from, axis.span().to()))
    drawState(painter, stretchOf(piece.from, piece.to, axis, 1.5, top + kRibbonTop * s, kRibbonHeight * s),
              piece.standing, qt(session().file().name(NameId{static_cast<std::uint32_t>(piece.value)})));
  for (const Outage& outage : outages_.of(row.node))
    if (!(outage.to < axis.span().from || axis.span().to() < outage.from))
      drawOutage(painter, stretchOf(outage.from, outage.to, axis, 1, top + kRibbonTop * s, kRibbonHeight * s),
                 outage.kind);
}

void StatesPanel::paintCounts(QPainter& painter, const TimelineAxis& axis) const {
  const Look& look = Look::instance();
  const double s = scale();
  // Parts of the run as wide as a bar, counted from its start, so that panning changes no bar.
  const Duration part = axis.perPixel() * std::max<std::int64_t>(1, std::llround(kBarWidth * s));
  const double wide = axis.xOf(Instant::start() + part) - axis.xOf(Instant::start());
  using Counts = std::array<int, 5>;  // by standing
  std::vector<std::map<std::int64_t, Counts>> counts(rows_.size());
  int most = 1;
  for (std::size_t i = 0; i < rows_.size(); ++i) {
    if (!rows_[i].hasEvents) continue;
    for (const StoryEvent& event : events_.of(rows_[i].node)) {
      if (!axis.span().contains(event.time)) continue;
      Counts& here = counts[i][event.time.since_start() / part];
      ++here[static_cast<std::size_t>(standingOf(event.declared->tone))];
      most = std::max(most, std::accumulate(here.begin(), here.end(), 0));
    }
  }
  for (std::size_t i = 0; i < rows_.size(); ++i)
    for (const auto& [number, here] : counts[i]) {
      double bottom = static_cast<double>(i) * rowHeight() + (kBarsTop + kBarsHeight) * s;
      const double x = axis.xOf(Instant::start() + part * number);
      for (std::size_t standing = 0; standing < here.size(); ++standing) {
        const double high = kBarsHeight * s * here[standing] / most;
        if (here[standing] == 0) continue;
        const auto is = static_cast<Standing>(standing);
        drawPiece(painter, QRectF(x, bottom - high, wide, high), is, look.of(is));
        bottom -= high;
      }
    }
}

void StatesPanel::paintContent(QPainter& painter, const TimelineAxis& axis, const QRect& visible) {
  for (std::size_t i = 0; i < rows_.size(); ++i)
    if (const double top = static_cast<double>(i) * rowHeight();
        top + rowHeight() >= visible.top() && top <= visible.bottom())
      paintRibbon(painter, axis, rows_[i], top);
  paintCounts(painter, axis);
}

void StatesPanel::paintGutter(QPainter& painter, const QRect& visible) {
  const Look& look = Look::instance();
  const double s = scale();
  painter.fillRect(visible, look.panel());
  for (std::size_t i = 0; i < rows_.size(); ++i) {
    const QRectF where(0, static_cast<double>(i) * rowHeight(), visible.width(), rowHeight());
    if (session().selectedNode() == rows_[i].node)
      painter.fillRect(where.adjusted(0, 1, 0, -1), palette().color(QPalette::Highlight));
    painter.setPen(look.ink());
    painter.setFont(look.figures(12));
    painter.drawText(where.adjusted(10 * s, 4 * s, 0, 0), Qt::AlignTop | Qt::AlignLeft,
                     qt(session().file().node_name(rows_[i].node)));
    painter.setPen(look.quietInk());
    painter.setFont(look.words(11));
    painter.drawText(where.adjusted(10 * s, 20 * s, 0, 0), Qt::AlignTop | Qt::AlignLeft,
                     qt(fields_[rows_[i].field].text()).replace('_', ' '));
  }
}

TimeView::Hit StatesPanel::hitAt(const QPointF& at) {
  const auto place = static_cast<std::size_t>(std::max(0.0, at.y()) / rowHeight());
  if (at.y() < 0 || place >= rows_.size()) return {};
  const Row& row = rows_[place];
  if (at.x() < 0) return {{}, row.node, qt(session().file().node_name(row.node))};
  const TimelineAxis shown = axis();
  if (row.hasEvents && at.y() - static_cast<double>(place) * rowHeight() > kBarsTop * scale()) {
    const auto isNear = [&](const StoryEvent& event) {
      return std::abs(shown.xOf(event.time) - at.x()) <= kBarWidth * scale();
    };
    const std::vector<StoryEvent>& events = events_.of(row.node);
    const auto near = std::find_if(events.begin(), events.end(), isNear);
    if (near == events.end()) return {{}, row.node, {}};
    const auto event = session().file().event(near->event);
    const run_file::EventText told = session().teller().tell(*event);
    return {near->event, row.node,
            timeText(near->time, shown.perPixel()) + "  " + QString::fromStdString(told.who + " " + told.text)};
  }
  const RibbonPiece* piece = pieceAt(piecesOf(row), shown.timeAt(at.x()));
  if (piece == nullptr) return {{}, row.node, tr("down")};
  return {piece->event, row.node, describe(row, *piece)};
}

QString StatesPanel::textEquivalent() const {
  QString said;
  for (const Row& row : rows_) {
    const RibbonPiece* piece = pieceAt(piecesOf(row), session().time());
    said += qt(session().file().node_name(row.node)) + ": " + (piece == nullptr ? tr("down") : describe(row, *piece)) +
            "\n";
  }
  return said;
}

}  // namespace orrery::gui
