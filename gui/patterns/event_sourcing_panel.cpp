#include "patterns/event_sourcing_panel.h"

#include <algorithm>

#include <QHelpEvent>
#include <QInputDialog>
#include <QMenu>
#include <QMouseEvent>
#include <QPainter>
#include <QPainterPath>
#include <QToolTip>
#include <QWheelEvent>

#include "models/qt_text.h"
#include "patterns/event_sourcing/event_domain.h"
#include "export/stored_events.h"
#include "views/common/look.h"

namespace orrery::gui {

namespace {

// In pixels at scale 1, from the top down.
constexpr double kMargin = 12, kWritersTop = 6, kStripTop = 42, kStripHeight = 22, kReadersTop = 72, kReaderHeight = 18;
constexpr double kLineHeight = 18, kWidestCell = 18;
constexpr std::int64_t kLeastShown = 40;

double scaled(double pixels) { return pixels * Look::instance().scale(); }

}  // namespace

bool EventSourcingPanel::isOffered(const RunSession& session) {
  return !run_file::event_stores(session.file()).empty();
}

EventSourcingPanel::EventSourcingPanel(RunSession& session, QWidget* parent)
    : QWidget(parent),
      session_(session),
      history_(session.file(), run_file::event_stores(session.file()).front()),
      whatIf_(new QToolButton(this)),
      wrongSince_(new QToolButton(this)) {
  setAccessibleName(tr("Event store"));
  whatIf_->setText(tr("What if"));
  whatIf_->setToolTip(tr("Replay the aggregate with one event removed or changed"));
  whatIf_->setPopupMode(QToolButton::InstantPopup);
  whatIf_->setMenu(new QMenu(whatIf_));
  connect(whatIf_->menu(), &QMenu::aboutToShow, this, &EventSourcingPanel::offerAlterations);
  wrongSince_->setToolTip(tr("Go to the first event that left the aggregate in an invalid state"));
  connect(wrongSince_, &QToolButton::clicked, this, [this] {
    if (const auto wrong = firstWrong()) session_.selectEvent(wrong->event.record);
  });
  const auto look_again = [this] { refresh(); };
  connect(&session, &RunSession::moved, this, look_again);
  connect(&session, &RunSession::grew, this, look_again);
  connect(&session, &RunSession::selectionChanged, this, [this] {
    refresh();
    showSelected();
  });
  connect(&Look::instance(), &Look::changed, this, qOverload<>(&QWidget::update));
  refresh();
}

QSize EventSourcingPanel::sizeHint() const { return QSize(600, static_cast<int>(scaled(260))); }

void EventSourcingPanel::refresh() {
  try {
    history_.readOn();
    log_ = history_.log(session_.event());
    readers_ = history_.readers(session_.frame());
    const std::optional<std::int64_t> entity = shownEntity();
    if (entity != entity_) {
      alteration_.reset();
      middle_.reset();
    }
    entity_ = entity;
    steps_ = entity_ ? travel(log_, *entity_, alteration_) : std::vector<TravelStep>();
  } catch (const SqliteError& error) {
    session_.fail(error);
  }
  placeButtons();
  update();
}

void EventSourcingPanel::alter(const std::optional<Alteration>& alteration) {
  alteration_ = alteration;
  refresh();
}

std::optional<TravelStep> EventSourcingPanel::firstWrong() const {
  const auto wrong =
      std::find_if(steps_.begin(), steps_.end(), [](const TravelStep& step) { return !step.fault.empty(); });
  return wrong == steps_.end() ? std::nullopt : std::optional(*wrong);
}

std::optional<std::size_t> EventSourcingPanel::selectedStep() const {
  const auto selected = std::find_if(steps_.begin(), steps_.end(), [&](const TravelStep& step) {
    return session_.selectedEvent() == step.event.record;
  });
  return selected == steps_.end() ? std::nullopt : std::optional<std::size_t>(selected - steps_.begin());
}

// About the event that is selected, otherwise about the latest.
void EventSourcingPanel::offerAlterations() {
  QMenu& menu = *whatIf_->menu();
  menu.clear();
  const StoredEvent& event = steps_[selectedStep().value_or(steps_.size() - 1)].event.event;
  const QString what = qt(event.what.text()) + " " + QString::number(event.value);
  menu.addAction(tr("Remove event %1 (%2)").arg(event.version).arg(what), this,
                 [this, version = event.version] { alter(Alteration{version}); });
  menu.addAction(tr("Change the value of event %1 (%2)…").arg(event.version).arg(what), this,
                 [this, version = event.version, value = event.value] {
                   bool isGiven = false;
                   const int other = QInputDialog::getInt(
                       this, tr("What if"), tr("New value for event %1 (was %2):").arg(version).arg(value),
                       static_cast<int>(value), 0, 1'000'000'000, 1, &isGiven);
                   if (isGiven) alter(Alteration{version, other});
                 });
  menu.addSeparator();
  menu.addAction(tr("Restore the original events"), this, [this] { alter({}); })->setEnabled(alteration_.has_value());
}

double EventSourcingPanel::entityTop() const {
  return scaled(kReadersTop + kReaderHeight * static_cast<double>(readers_.size()) + 10);
}

// From right to left. The arrow of a menu is no part of the size that the style asks for.
void EventSourcingPanel::placeButtons() {
  const auto wrong = firstWrong();
  if (wrong) wrongSince_->setText(tr("First invalid at event %1").arg(wrong->event.event.version));
  whatIf_->setVisible(!steps_.empty());
  wrongSince_->setVisible(wrong.has_value());
  double right = width() - scaled(kMargin);
  for (QToolButton* button : {whatIf_, wrongSince_}) {
    button->setFont(Look::instance().words(11));
    const double wide = button->sizeHint().width() + (button == whatIf_ ? scaled(16) : 0);
    button->resize(static_cast<int>(wide), static_cast<int>(scaled(kLineHeight)));
    right -= wide;
    button->move(static_cast<int>(right), static_cast<int>(entityTop()));
    right -= scaled(6);
  }
}

void EventSourcingPanel::resizeEvent(QResizeEvent*) { placeButtons(); }

// As many steps as there is room for: the latest, or those around the one looked at.
EventSourcingPanel::Rows EventSourcingPanel::rows() const {
  const double line = scaled(kLineHeight);
  Rows rows{entityTop() + line + scaled(2), 0, 0};
  const auto room = static_cast<std::size_t>(std::max(0.0, (height() - rows.top) / line));
  rows.count = std::min(room, steps_.size());
  const std::size_t latest = steps_.size() - rows.count;
  rows.first = middle_ ? std::min(latest, *middle_ - std::min(*middle_, rows.count / 2)) : latest;
  return rows;
}

void EventSourcingPanel::showSelected() {
  const auto selected = selectedStep();
  const Rows shown = rows();
  if (!selected || (*selected >= shown.first && *selected < shown.first + shown.count)) return;
  middle_ = selected;
  update();
}

void EventSourcingPanel::wheelEvent(QWheelEvent* event) {
  constexpr int kStepsATurn = 3;
  if (event->angleDelta().y() == 0 || steps_.empty()) return;
  const Rows shown = rows();
  const std::size_t middle = shown.first + shown.count / 2;
  const bool isBack = event->angleDelta().y() > 0;
  middle_ = isBack ? std::max(middle, shown.count / 2 + kStepsATurn) - kStepsATurn : middle + kStepsATurn;
  if (!isBack && rows().first + shown.count == steps_.size()) middle_.reset();
  update();
}

std::optional<std::int64_t> EventSourcingPanel::shownEntity() {
  if (const auto selected = session_.selectedEvent())
    for (const RecordedEvent& event : log_)
      if (event.record == *selected) chosen_ = event.event.key;
  if (chosen_) return chosen_;
  const std::vector<std::int64_t> wrong = history_.wrong(session_.event());
  if (!wrong.empty() && wrong.front() < static_cast<std::int64_t>(log_.size()))
    return log_[static_cast<std::size_t>(wrong.front())].event.key;
  if (entity_) return entity_;
  return log_.empty() ? std::nullopt : std::optional(log_.back().event.key);
}

EventSourcingPanel::Strip EventSourcingPanel::strip() const {
  Strip strip;
  strip.to = std::max(static_cast<std::int64_t>(log_.size()), kLeastShown);
  strip.from = strip.to - kLeastShown;
  for (const LogPin& reader : readers_) strip.from = std::min(strip.from, reader.position);
  strip.from = std::max<std::int64_t>(0, strip.from);
  if (const auto selected = selectedStep(); selected && steps_[*selected].position < strip.from) {
    strip.from = std::max<std::int64_t>(0, steps_[*selected].position - kLeastShown / 2);
    strip.to = strip.from + kLeastShown;
  }
  const double room = width() - 2 * scaled(kMargin);
  strip.cell = std::min(scaled(kWidestCell), room / static_cast<double>(strip.to - strip.from));
  strip.left = scaled(kMargin);
  return strip;
}

void EventSourcingPanel::paintEvent(QPaintEvent*) {
  const Look& look = Look::instance();
  QPainter painter(this);
  painter.setRenderHint(QPainter::Antialiasing);
  painter.fillRect(rect(), look.panel());
  if (log_.empty()) {
    painter.setPen(look.quietInk());
    painter.setFont(look.words(13));
    painter.drawText(rect(), Qt::AlignCenter, tr("No events stored yet"));
    return;
  }
  const Strip shown = strip();
  paintStrip(painter, shown);
  paintWriters(painter, shown);
  paintReaders(painter, shown);
  paintEntity(painter);
}

void EventSourcingPanel::paintStrip(QPainter& painter, const Strip& strip) {
  const Look& look = Look::instance();
  const double top = scaled(kStripTop), height = scaled(kStripHeight);
  const std::int64_t end = std::min(strip.to, static_cast<std::int64_t>(log_.size()));
  painter.fillRect(QRectF(strip.xOf(strip.from), top, strip.xOf(end) - strip.xOf(strip.from), height), look.hairline());
  const double gap = strip.cell > 4 ? 1 : 0;
  for (std::int64_t position = strip.from; position < end; ++position) {
    if (log_[static_cast<std::size_t>(position)].event.key != entity_) continue;
    painter.fillRect(QRectF(strip.xOf(position) + gap, top, std::max(1.0, strip.cell - 2 * gap), height),
                     look.of(Standing::in_charge));
  }
  if (gap > 0) {
    painter.setPen(look.panel());
    for (std::int64_t position = strip.from; position <= end; ++position)
      painter.drawLine(QPointF(strip.xOf(position), top), QPointF(strip.xOf(position), top + height));
  }
  for (const std::int64_t position : history_.wrong(session_.event()))
    if (position >= strip.from && position < end)
      painter.fillRect(
          QRectF(strip.xOf(position) + gap, top + height - scaled(5), std::max(2.0, strip.cell - 2 * gap), scaled(5)),
          look.of(Standing::refusing));
  const double middle = top + height / 2, size = scaled(5);
  painter.setPen(QPen(look.ink(), 1));
  for (const std::int64_t position : history_.snapshots(session_.event())) {
    if (position < strip.from || position >= end) continue;
    const double x = strip.xOf(position) + strip.cell / 2;
    painter.setBrush(look.of(Standing::serving));
    painter.drawPolygon(QPolygonF{{x, middle - size}, {x + size, middle}, {x, middle + size}, {x - size, middle}});
  }
  painter.setPen(QPen(look.of(Standing::refusing), scaled(2)));
  for (const std::int64_t position : history_.parked(session_.event())) {
    if (position < strip.from || position >= end) continue;
    const double x = strip.xOf(position) + strip.cell / 2;
    painter.drawLine(QPointF(x - size, middle - size), QPointF(x + size, middle + size));
    painter.drawLine(QPointF(x - size, middle + size), QPointF(x + size, middle - size));
  }
  if (const auto selected = selectedStep()) {
    painter.setPen(QPen(look.ink(), scaled(2)));
    painter.setBrush(Qt::NoBrush);
    painter.drawRect(QRectF(strip.xOf(steps_[*selected].position), top, strip.cell, height));
  }
  painter.setPen(look.quietInk());
  painter.setFont(look.figures(10));
  const QString count = tr("%1 events").arg(log_.size());
  const double at = strip.xOf(end) + scaled(6);
  const double wide = painter.fontMetrics().horizontalAdvance(count);
  if (at + wide < width()) painter.drawText(QRectF(at, top, wide + 2, height), Qt::AlignVCenter, count);
}

// From right to left, in two rows: a name that would lie over its neighbour's is left out, its mark stays.
void EventSourcingPanel::paintWriters(QPainter& painter, const Strip& strip) {
  const Look& look = Look::instance();
  painter.setFont(look.words(10.5));
  double free[2] = {static_cast<double>(width()), static_cast<double>(width())};
  std::vector<LogPin> writers = history_.writers(session_.event());
  std::reverse(writers.begin(), writers.end());
  for (const LogPin& writer : writers) {
    if (writer.position < strip.from || writer.position >= strip.to) continue;
    const double x = strip.xOf(writer.position) + strip.cell / 2, tip = scaled(kStripTop) - 2, size = scaled(4);
    painter.setPen(Qt::NoPen);
    painter.setBrush(look.ink());
    painter.drawPolygon(QPolygonF{{x, tip}, {x - size, tip - size}, {x + size, tip - size}});
    const QString name = nodeText(writer.node);
    const double wide = painter.fontMetrics().horizontalAdvance(name) + scaled(8);
    for (int row = 1; row >= 0; --row) {
      const double left = std::min(x - wide / 2, width() - wide);
      if (left + wide > free[row] || left < 0) continue;
      free[row] = left;
      painter.setPen(look.ink());
      painter.drawText(QRectF(left, scaled(kWritersTop + 15 * row), wide, scaled(15)), Qt::AlignCenter, name);
      break;
    }
  }
}

QString EventSourcingPanel::nodeText(NodeId node) const { return qt(session_.file().node_name(node)); }

QString EventSourcingPanel::readerText(const LogPin& reader) const {
  const std::int64_t behind = static_cast<std::int64_t>(log_.size()) - reader.position;
  return behind <= 0 ? tr("%1 is up to date").arg(nodeText(reader.node))
                     : tr("%1 lags by %2").arg(nodeText(reader.node)).arg(behind);
}

void EventSourcingPanel::paintReaders(QPainter& painter, const Strip& strip) {
  const Look& look = Look::instance();
  painter.setFont(look.words(10.5));
  double top = scaled(kReadersTop);
  for (const LogPin& reader : readers_) {
    const double x = strip.xOf(std::min(strip.to, reader.position));
    const double end = strip.xOf(std::min(strip.to, static_cast<std::int64_t>(log_.size())));
    const double middle = top + scaled(kReaderHeight) / 2, size = scaled(4);
    const QColor color = look.of(reader.isLive ? Standing::serving : Standing::undecided);
    painter.setPen(QPen(look.hairline(), 1));
    painter.drawLine(QPointF(x, scaled(kStripTop + kStripHeight)), QPointF(x, middle));
    if (end > x) painter.fillRect(QRectF(x, middle - scaled(3), end - x, scaled(6)), color);
    painter.setPen(QPen(look.ink(), 1));
    painter.setBrush(color);
    painter.drawPolygon(QPolygonF{{x, middle - size}, {x + size, middle + size}, {x - size, middle + size}});
    const QString text = readerText(reader);
    const double wide = painter.fontMetrics().horizontalAdvance(text) + scaled(8);
    // Behind the end of the log, before the reader's place, or over the distance, whichever has room first.
    const double gap = scaled(8);
    const double left = end + gap + wide < width() ? end + gap : x - wide - gap >= 0 ? x - wide - gap : x + 2 * gap;
    const QRectF where(left, top, wide, scaled(kReaderHeight));
    painter.fillRect(where, look.panel());
    painter.drawText(where, Qt::AlignCenter, text);
    top += scaled(kReaderHeight);
  }
}

void EventSourcingPanel::paintEntity(QPainter& painter) {
  if (steps_.empty()) return;
  const Look& look = Look::instance();
  const double line = scaled(kLineHeight), left = scaled(kMargin);
  double top = entityTop();
  painter.setPen(look.hairline());
  painter.drawLine(QPointF(0, top - scaled(4)), QPointF(width(), top - scaled(4)));
  painter.setFont(look.words(12));
  painter.setPen(look.ink());
  painter.drawText(QRectF(left, top, width() - 2 * left, line), Qt::AlignVCenter, entityText());
  painter.setPen(look.of(Tone::undecided));
  painter.drawText(QRectF(left + painter.fontMetrics().horizontalAdvance(entityText()), top, width(), line),
                   Qt::AlignVCenter, alteredText());
  const Rows shown = rows();
  top = shown.top;
  const double columns[] = {0, 46, 130, 250, 360, 520};
  painter.setFont(look.figures(11));
  for (std::size_t n = shown.first; n < shown.first + shown.count; ++n, top += line) {
    const TravelStep& step = steps_[n];
    const StoredEvent& event = step.event.event;
    if (session_.selectedEvent() == step.event.record)
      painter.fillRect(QRectF(0, top, width(), line), palette().color(QPalette::Highlight));
    const bool isWrong = !step.fault.empty();
    painter.setPen(isWrong ? look.of(Tone::failing) : look.ink());
    const QString cells[] = {
        QString::number(event.version),
        qt(to_text(step.event.time)),
        qt(event.what.text()) + " " + QString::number(event.value),
        nodeText(step.event.writer),
        qt(step.state) + (isWrong && !alteration_ ? tr("  (invalid: %1)").arg(qt(step.fault)) : QString()),
        step.altered_state == step.state ? QString() : qt(step.altered_state)};
    for (std::size_t i = 0; i < std::size(cells); ++i) {
      const bool isOtherwise = i + 1 == std::size(cells);
      if (isOtherwise) painter.setPen(look.of(Tone::undecided));
      painter.drawText(QRectF(left + scaled(columns[i]), top, width(), line), Qt::AlignVCenter, cells[i]);
    }
  }
}

std::optional<std::int64_t> EventSourcingPanel::positionAt(const QPointF& at) const {
  if (log_.empty()) return std::nullopt;
  if (at.y() >= scaled(kStripTop) && at.y() <= scaled(kStripTop + kStripHeight)) {
    const Strip shown = strip();
    const auto position = shown.from + static_cast<std::int64_t>((at.x() - shown.left) / shown.cell);
    const bool isThere = at.x() >= shown.left && position < static_cast<std::int64_t>(log_.size());
    return isThere ? std::optional(position) : std::nullopt;
  }
  const Rows shown = rows();
  if (at.y() < shown.top) return std::nullopt;
  const auto row = static_cast<std::size_t>((at.y() - shown.top) / scaled(kLineHeight));
  return row < shown.count ? std::optional(steps_[shown.first + row].position) : std::nullopt;
}

void EventSourcingPanel::mousePressEvent(QMouseEvent* event) {
  if (const auto position = positionAt(event->position()))
    session_.selectEvent(log_[static_cast<std::size_t>(*position)].record);
}

void EventSourcingPanel::mouseDoubleClickEvent(QMouseEvent* event) {
  if (const auto position = positionAt(event->position()))
    session_.seekEvent(log_[static_cast<std::size_t>(*position)].record);
}

bool EventSourcingPanel::event(QEvent* event) {
  if (event->type() != QEvent::ToolTip) return QWidget::event(event);
  auto* help = static_cast<QHelpEvent*>(event);
  const auto position = positionAt(help->pos());
  if (!position) {
    QToolTip::hideText();
    return true;
  }
  const RecordedEvent& stored = log_[static_cast<std::size_t>(*position)];
  const QString text =
      tr("Event %1: %2 %3 of %4, version %5\nClick to show its aggregate. Double-click to go to the event.")
          .arg(*position)
          .arg(qt(stored.event.what.text()))
          .arg(stored.event.value)
          .arg(stored.event.key)
          .arg(stored.event.version);
  QToolTip::showText(help->globalPos(), text, this);
  return true;
}

// "account 7: balance 40"
QString EventSourcingPanel::entityText() const {
  const EventDomain& domain = *find_event_domain(steps_.front().event.event.what.id());
  return tr("%1 %2: %3").arg(qt(domain.entity)).arg(*entity_).arg(qt(steps_.back().state));
}

// "; without event 12: balance 90"
QString EventSourcingPanel::alteredText() const {
  if (!alteration_) return {};
  const QString otherwise = alteration_->value
                                ? tr("; with event %1 set to %2: %3").arg(alteration_->version).arg(*alteration_->value)
                                : tr("; without event %1: %2").arg(alteration_->version);
  return otherwise.arg(qt(steps_.back().altered_state));
}

QString EventSourcingPanel::textEquivalent() const {
  QString said = tr("%1 events").arg(log_.size()) + "\n";
  for (const LogPin& reader : readers_) said += readerText(reader) + "\n";
  if (!steps_.empty()) said += entityText() + alteredText() + "\n";
  for (const TravelStep& step : steps_) said += qt(step.event.event.what.text()) + ": " + qt(step.state) + "\n";
  return said;
}

}  // namespace orrery::gui
