#include "views/panels/panel_view.h"

#include <algorithm>
#include <set>

#include <QContextMenuEvent>
#include <QHBoxLayout>
#include <QInputDialog>
#include <QMenu>
#include <QScopedValueRollback>
#include <QScrollBar>

#include "models/qt_text.h"
#include "views/common/command_menu.h"
#include "views/common/elided_label.h"
#include "views/common/local_commands.h"
#include "views/common/look.h"
#include "views/common/pill.h"

namespace orrery::gui {

namespace {

QKeySequence keyOfAction(const picture::PanelAction& action) { return {Qt::Key_A + (action.key - 'A')}; }

}  // namespace

PanelView::PanelView(RunSession& session, const picture::PanelKind& kind, QWidget* parent)
    : TimeView(session, qt(kind.title), parent),
      source_(kind.make(session.file())),
      header_(new QWidget(this)),
      headlines_{new ElidedLabel(header_), new ElidedLabel(header_)} {
  setContextMenuPolicy(Qt::DefaultContextMenu);
  header_->setAutoFillBackground(true);
  header_->hide();
  auto* row = new QHBoxLayout(header_);
  auto* lines = new QVBoxLayout;
  row->setContentsMargins(12, 1, 2, 1);
  row->addLayout(lines, 1);
  lines->setSpacing(0);
  for (ElidedLabel* line : headlines_) lines->addWidget(line);

  readInPieces([this](std::size_t events) {
    const bool hasMore = source_->read(events);
    source_->select(this->session().selectedEvent(), this->session().selectedNode());
    lanesChanged();
    return hasMore;
  });
  for (const picture::PanelAction& action : currentActions())
    if (action.key != 0) addCommand(qt(action.label), keyOfAction(action), [this, key = action.key] { pressKey(key); });

  constexpr int kUncoverMs = 200;
  uncovering_.setSingleShot(true);
  connect(&uncovering_, &QTimer::timeout, this, &PanelView::lanesChanged);
  connect(&session, &RunSession::moved, this, [this] {
    if (lanesSeen_ != this->session().seenUntil() && !uncovering_.isActive()) uncovering_.start(kUncoverMs);
    momentChanged();
  });
  connect(&session, &RunSession::selectionChanged, this, &PanelView::followSelection);
  connect(&session, &RunSession::coverChanged, this, &PanelView::lanesChanged);
  connect(&sharedAxis(), &SharedAxis::changed, this, &PanelView::lanesChanged);
  connect(&Look::instance(), &Look::changed, this, &PanelView::lanesChanged);
}

void PanelView::lanesChanged() {
  areLanesStale_ = true;
  momentChanged();
}

void PanelView::momentChanged() {
  isMomentStale_ = true;
  if (isVisible()) refresh();
}

void PanelView::refresh() {
  if (isRefreshing_) return;
  const QScopedValueRollback refreshing(isRefreshing_, true);
  // A header that appears resizes the viewport, which takes a second pass.
  for (int pass = 0; pass < 2 && std::exchange(isMomentStale_, false); ++pass)
    guarded([this] {
      const picture::Viewport room = sourceViewport();
      const double width = axis().width();
      if (std::exchange(areLanesStale_, false)) {
        lanes_.setLanes(source_->lanes(room), axis());
        lanesSeen_ = room.seen;
        invalidate();
      }
      picture::PanelMoment moment = source_->at(session().frame(), room);
      if (details_.lanes().empty() != moment.details.empty()) invalidate();
      details_.setLanes(std::move(moment.details), lanes_.bottom(), [s = scale()](double x) { return x * s; }, width);
      marked_ = std::move(moment.marked);
      captions_ = source_->captions(session().time());
      showButtons();
      showHeader(moment.headlines);
      updateScrollRange();
      viewport()->update();
    });
}

void PanelView::followSelection() {
  guarded([this] { source_->select(session().selectedEvent(), session().selectedNode()); });
  lanesChanged();
  if (!session().selectedEvent())
    if (const auto span = std::exchange(spanBefore_, {})) sharedAxis().show(*span);
}

void PanelView::clicked(const Hit& hit) {
  const auto before = source_->focus();
  TimeView::clicked(hit);
  refresh();
  const auto focus = source_->focus();
  if (!focus || focus == before) return;
  if (!spanBefore_) spanBefore_ = sharedAxis().span();
  sharedAxis().show(view::around(focus->first, focus->second, session().file().info().end));
  verticalScrollBar()->setValue(0);
}

std::vector<picture::PanelAction> PanelView::currentActions() {
  std::vector<picture::PanelAction> all;
  guarded([&] { all = source_->actions(session().frame()); });
  return all;
}

void PanelView::pressKey(char key) {
  for (const picture::PanelAction& action : currentActions())
    if (action.key == key) perform(action);
}

void PanelView::perform(const picture::PanelAction& action) {
  areLanesStale_ = isMomentStale_ = true;
  refresh();
  constexpr int kMostNumber = 1'000'000'000;
  bool isGiven = true;
  int number = static_cast<int>(std::clamp<std::int64_t>(action.number, 0, kMostNumber));
  if (!action.prompt.empty())
    number = QInputDialog::getInt(this, accessibleName(), qt(action.prompt), number, 0, kMostNumber, 1, &isGiven);
  if (!isGiven) return;
  picture::PanelAction::Effect effect;
  guarded([&] { effect = action.run(number); });
  if (effect.select) clicked({effect.select, {}, {}});
  if (effect.seek) {
    session().selectEvent(std::nullopt);
    session().seekEvent(*effect.seek);
  }
  lanesChanged();
}

void PanelView::addToMenu(QMenu& menu, const picture::PanelAction& action) {
  menu.addAction(withoutMnemonic(qt(action.label)), this, [this, action] { perform(action); });
}

void PanelView::pressButton(QToolButton& button) {
  std::vector<picture::PanelAction> own = currentActions();
  std::erase_if(own, [&](const picture::PanelAction& one) { return withoutMnemonic(qt(one.button)) != button.text(); });
  if (own.size() == 1) return perform(own.front());
  auto* menu = new QMenu(this);
  menu->setAttribute(Qt::WA_DeleteOnClose);
  for (const picture::PanelAction& action : own) addToMenu(*menu, action);
  menu->popup(button.mapToGlobal(button.rect().bottomLeft()));
}

void PanelView::showButtons() {
  if (isPassive()) return;
  const std::vector<picture::PanelAction> all = currentActions();
  std::set<std::string> shown;
  for (const picture::PanelAction& action : all) {
    if (action.button.empty() || !shown.insert(action.button).second) continue;
    if (buttons_.size() < shown.size()) {
      auto* added = new Pill(QString(), Pill::Style::small, buttons_.empty() ? static_cast<QWidget*>(this) : header_);
      added->setInk(picture::Ink::serving);
      added->setFocusPolicy(Qt::NoFocus);
      if (!buttons_.empty()) header_->layout()->addWidget(added);
      connect(added, &QToolButton::clicked, this, [this, added] { pressButton(*added); });
      buttons_.push_back(added);
    }
    QToolButton& button = *buttons_[shown.size() - 1];
    button.setText(withoutMnemonic(qt(action.button)));
    const bool hasMenu = std::ranges::count(all, action.button, &picture::PanelAction::button) > 1;
    button.setToolTip(hasMenu           ? QString()
                      : action.key == 0 ? qt(action.label)
                                        : hintOf(qt(action.label), keyOfAction(action)));
    button.setCheckable(action.is_checked.has_value());
    button.setChecked(action.is_checked.value_or(false));
  }
  for (std::size_t i = 0; i < buttons_.size(); ++i) buttons_[i]->setVisible(i < shown.size());
}

void PanelView::showHeader(const std::vector<picture::Headline>& headlines) {
  const Look& look = Look::instance();
  for (std::size_t i = 0; i < std::size(headlines_); ++i) {
    QFont font = look.words(12);
    if (i == 0) font.setWeight(QFont::DemiBold);
    headlines_[i]->setFont(font);
    headlines_[i]->setText(i < headlines.size() ? qt(headlines[i].text) : QString());
    headlines_[i]->setVisible(i < headlines.size());
  }
  const bool isAlert = std::ranges::any_of(headlines, &picture::Headline::is_alert);
  QPalette colours = palette();
  colours.setColor(QPalette::Window, isAlert ? look.tint(Tone::failing) : look.panel());
  colours.setColor(QPalette::WindowText, isAlert ? look.of(Tone::failing) : look.ink());
  if (header_->palette() != colours) header_->setPalette(colours);
  header_->setVisible(!headlines.empty());
  const int height = headlines.empty() ? 0 : qRound((headlines.size() == 1 ? 23 : 35) * scale());
  if (viewportMargins().top() != height) setViewportMargins(0, height, 0, 0);
  placeHeader();
}

void PanelView::placeHeader() {
  const int top = viewportMargins().top();
  header_->setGeometry(0, 0, viewport()->width(), top);
  if (!buttons_.empty())
    buttons_.front()->setGeometry(7, top + 1, std::min(gutterWidth() - 9, buttons_.front()->sizeHint().width()),
                                  rulerHeight() - 3);
}

void PanelView::paintEvent(QPaintEvent* event) {
  refresh();
  TimeView::paintEvent(event);
}

void PanelView::showEvent(QShowEvent* event) {
  TimeView::showEvent(event);
  lanesChanged();
}

void PanelView::resizeEvent(QResizeEvent* event) {
  TimeView::resizeEvent(event);
  lanesChanged();
}

// Over the details, the wheel scrolls their list and then the panel.
void PanelView::wheelEvent(QWheelEvent* event) {
  constexpr int kRowsPerTurn = 3;
  const int turned = event->angleDelta().y();
  if (turned == 0 || !details_.laneAt(toContent(event->position()).y())) return TimeView::wheelEvent(event);
  if (source_->scroll(turned > 0 ? -kRowsPerTurn : kRowsPerTurn))
    momentChanged();
  else                                       // TimeView would zoom
    QAbstractScrollArea::wheelEvent(event);  // NOLINT(bugprone-parent-virtual-call)
}

void PanelView::paintContent(QPainter& painter, const view::TimelineAxis& /*axis*/, const QRect& visible) {
  lanes_.paintShapes(painter, visible);
}

void PanelView::paintDetailsGround(QPainter& painter, const QRect& visible) const {
  if (details_.lanes().empty()) return;
  const double top = std::round(lanes_.bottom());
  painter.fillRect(QRectF(0, top, visible.width(), std::max(0.0, visible.bottom() + 1 - top)),
                   Look::instance().ground());
  painter.fillRect(QRectF(0, top, visible.width(), 1), Look::instance().hairline());
}

void PanelView::paintMoment(QPainter& painter, const view::TimelineAxis& /*axis*/, const QRect& visible) {
  const auto isSelected = [this](RecordId event) {
    return session().selectedEvent() == event || session().isInChain(event);
  };
  lanes_.paintOutlines(painter, visible,
                       [&](RecordId event) { return isSelected(event) || std::ranges::count(marked_, event) > 0; });
  paintDetailsGround(painter, visible);
  details_.paintShapes(painter, visible);
  details_.paintOutlines(painter, visible, isSelected);
  details_.paintTexts(painter, visible, visible.width(), std::nullopt);
}

void PanelView::paintOnTop(QPainter& painter, const view::TimelineAxis& axis, const QRect& visible) {
  const double seen = session().isCovered() ? std::max(0.0, axis.xOf(session().seenUntil())) : axis.width();
  lanes_.paintTexts(painter, visible, seen, axis.xOf(session().time()));
  lanes_.paintCaptions(painter, visible, captions_, [&](double width) { return besidePlayhead(axis, width); });
}

void PanelView::paintGutter(QPainter& painter, const QRect& visible) {
  lanes_.paintGutter(painter, visible, session().selectedNode());
}

void PanelView::paintGutterMoment(QPainter& painter, const QRect& visible) {
  paintDetailsGround(painter, visible);
  details_.paintGutter(painter, visible, session().selectedNode());
}

picture::Subject PanelView::subjectAt(QPointF at) const {
  const LanePainter& part = at.y() < lanes_.bottom() ? lanes_ : details_;
  const picture::Shape* shape = part.shapeAt(at);
  if (shape != nullptr && shape->subject != picture::Subject{}) return shape->subject;
  const auto lane = part.laneAt(at.y());
  return lane ? part.lanes()[*lane].subject : picture::Subject{};
}

TimeView::Hit PanelView::hitAt(const QPointF& at) {
  refresh();
  const bool isOnAxis = at.y() < lanes_.bottom();
  const LanePainter& part = isOnAxis ? lanes_ : details_;
  const auto lane = part.laneAt(at.y());
  if (!lane) return {};
  Hit hit;
  if (const NodeId node = subjectAt(at).node; node != kNoNode) hit.node = node;
  if (at.x() < 0) {
    QStringList lines{qt(part.lanes()[*lane].label)};
    for (const picture::LegendEntry& entry : part.lanes()[*lane].legend) lines << qt(entry.text);
    hit.text = lines.join(u'\n').trimmed();
  } else if (const picture::Shape* shape = part.shapeAt(at);
             shape != nullptr && (shape->event || !shape->tip.empty())) {
    hit.event = shape->event;
    hit.text = qt(shape->tip);
  } else if (isOnAxis) {
    const picture::Probe probe = source_->probe(*lane, axis().timeAt(at.x()));
    hit.event = probe.event;
    hit.text = qt(probe.tip);
  }
  return hit;
}

void PanelView::fillMenu(QMenu& menu, std::optional<QPoint> at) {
  constexpr std::size_t kMostSubmenus = 24;
  refresh();
  if (at) {
    gui::addCommands(menu, session(), subjectAt(toContent(*at)));
  } else {
    std::vector<picture::Subject> offered;
    const auto offer = [&](const picture::Subject& subject, const std::string& label) {
      if (subject == picture::Subject{} || offered.size() == kMostSubmenus || std::ranges::count(offered, subject) > 0)
        return;
      offered.push_back(subject);
      auto* submenu = new QMenu(withoutMnemonic(qt(label)), &menu);
      if (gui::addCommands(*submenu, session(), subject)) menu.addMenu(submenu);
    };
    for (const LanePainter* part : {&lanes_, &details_})
      for (const picture::Lane& lane : part->lanes()) {
        const picture::Subject& subject = lane.subject;
        offer(subject, subject.type == "stream" ? "stream " + subject.name
                       : subject.name.empty()   ? lane.label
                                                : subject.name);
        if (part == &details_)
          for (const picture::Shape& shape : lane.shapes)
            if (shape.subject.node != kNoNode)
              offer(shape.subject, std::string(session().file().node_name(shape.subject.node)));
      }
  }
  menu.addSeparator();
  for (const picture::PanelAction& action : currentActions())
    if (action.key == 0) addToMenu(menu, action);
  menu.addActions(actions());
}

void PanelView::contextMenuEvent(QContextMenuEvent* event) {
  auto* menu = new QMenu(this);
  menu->setAttribute(Qt::WA_DeleteOnClose);
  const bool isByMouse = event->reason() == QContextMenuEvent::Mouse;
  fillMenu(*menu, isByMouse ? std::optional(viewport()->mapFromGlobal(event->globalPos())) : std::nullopt);
  menu->popup(event->globalPos());
}

QString PanelView::textEquivalent() const {
  auto& self = const_cast<PanelView&>(*this);  // the lanes are a cache
  if (lanesSeen_ != session().seenUntil()) self.areLanesStale_ = self.isMomentStale_ = true;
  self.refresh();
  std::string text;
  self.guarded([&] { text = source_->summary(session().frame()); });
  return qt(text);
}

}  // namespace orrery::gui
