// Where the panels of a room stand, and how that is kept from one room to the next.
#include <algorithm>

#include <QAbstractScrollArea>
#include <QLabel>
#include <QScrollBar>
#include <QSettings>
#include <QSplitter>
#include <QTabWidget>
#include <QVBoxLayout>

#include "models/qt_text.h"
#include "models/room_plan.h"
#include "presenters/branches.h"
#include "presenters/shared_axis.h"
#include "scenario/picture_name.h"
#include "views/common/actions.h"
#include "views/common/look.h"
#include "views/common/verdict_button.h"
#include "views/panels/panel.h"
#include "views/panels/story_panel.h"
#include "views/stage/stage.h"
#include "views/window/run_room.h"

namespace orrery::gui {

namespace {

// In hundredths of the window's width, and in pixels at least and at most, which grow with the type: what is read needs
// no more than a line that the eye can follow, and the stage has the rest.
struct Share {
  int percent, leastPixels, mostPixels;
  int least() const { return qRound(leastPixels * Look::instance().scale()); }
  int of(int width) const {
    return std::clamp(width * percent / 100, least(), qRound(mostPixels * Look::instance().scale()));
  }
};
constexpr Share kStory{17, kStoryLeast, 400}, kRight{28, kRightLeast, 800};
constexpr const char* kIdProperty = "orreryPanel";

// A panel at the right with its name above it.
QWidget* titled(const QString& title, QWidget* panel, QWidget* parent) {
  auto* box = new QWidget(parent);
  auto* column = new QVBoxLayout(box);
  column->setContentsMargins(6, 6, 6, 0);
  column->setSpacing(3);
  auto* head = new QLabel(title, box);
  const auto restyle = [head] {
    QFont font = Look::instance().words(12);
    font.setWeight(QFont::DemiBold);
    head->setFont(font);
  };
  restyle();
  QObject::connect(&Look::instance(), &Look::changed, head, restyle);
  head->setForegroundRole(QPalette::PlaceholderText);
  column->addWidget(head);
  column->addWidget(panel, 1);
  return box;
}

// nullptr where the view does not scroll.
QScrollBar* scrollBarOf(QWidget* view) {
  auto* area = qobject_cast<QAbstractScrollArea*>(view);
  if (area == nullptr && view != nullptr) area = view->findChild<QAbstractScrollArea*>();
  return area == nullptr ? nullptr : area->verticalScrollBar();
}

// A new view learns its height step by step. It keeps to the place until somebody scrolls.
void keepScrolled(QWidget* view, int pixels) {
  QScrollBar* bar = scrollBarOf(view);
  if (bar == nullptr || pixels == 0) return;
  bar->setValue(pixels);
  const auto keeping = QObject::connect(bar, &QScrollBar::rangeChanged, bar, [bar, pixels] { bar->setValue(pixels); });
  QObject::connect(bar, &QScrollBar::actionTriggered, bar, [keeping] { QObject::disconnect(keeping); });
}

}  // namespace

void RunRoom::addPanels() {
  for (const Panel& panel : panels()) {
    if (!panel.isOffered(*session_)) continue;
    if (panel.place == Panel::Place::right) {
      QWidget* widget = panel.make(*session_, right_);
      QWidget* box = titled(panel.title, widget, right_);
      box->setProperty(kIdProperty, panel.id);
      right_->addWidget(box);
    } else {
      QWidget* widget = panel.make(*session_, below_);
      widget->setProperty(kIdProperty, panel.id);
      below_->addTab(widget, panel.title);
    }
  }
  right_->setVisible(right_->count() > 0);
  below_->setVisible(below_->count() > 0);
  for (int i = 0; i < std::min(below_->count(), 9); ++i) {
    const QString tip = tr("Show the %1 panel; in presentation mode, toggle it").arg(below_->tabText(i));
    panelKeys_ << makeAction(*this, below_->tabText(i), tip, {QKeySequence(Qt::Key_1 + i)},
                             [this, i] { showPanel(i); });
  }
}

// While one presents the stage has all the room, but for a panel that is asked for.
void RunRoom::showPanel(int panel) {
  const bool isOpen = below_->isVisible() && below_->currentIndex() == panel;
  below_->setCurrentIndex(panel);
  if (!isPresenting_) return;
  isDrawerOpen_ = !isOpen;
  showColumns();
  shareCentre();
}

void RunRoom::openChosenPanel() {
  const QString id = qt(panel_id(show_.picture));
  if (id.isEmpty() || id == QLatin1String(DiagramPane::kNone)) return;
  for (const auto& diagram : stage_->diagrams().offered())
    if (diagram.id.starts_with(show_.picture)) return;
  if (!bringToFront(id)) showFailure(tr("show.picture: %1").arg(missingViewText(id)));
}

void RunRoom::setNarrationHidden(bool hidden) {
  hideNarration_->setChecked(hidden);
  showColumns();
}

// A splitter takes sizes below a widget's minimum for that minimum: shares are given in large numbers.
void RunRoom::shareCentre() {
  constexpr int kStage = 6'000, kPanel = 4'000;
  for (const int row : {0, 1}) centre_->setStretchFactor(row, 1);
  centre_->setSizes({kStage, kPanel});
}

void RunRoom::setDefaultLayout() {
  columns_->setStretchFactor(0, 0);
  columns_->setStretchFactor(1, 1);
  columns_->setStretchFactor(2, 0);
  fitColumns();
  fitRight();
  shareCentre();
}

void RunRoom::fitColumns() {
  if (areColumnsTheirs_ || isPresenting_) return;
  const bool isEdited = editor_ != nullptr;  // then the columns leave what they can
  const int left = isEdited ? kStory.least() : kStory.of(width());
  const int right = isEdited ? kRight.least() : kRight.of(width());
  columns_->setSizes({left, std::max(1, width() - left - right), right});
}

void RunRoom::fitLeft() {
  // With and without branches: nothing above moves when the first one comes.
  constexpr int kStoryHeight = 800, kBranchesHeight = 140;
  left_->setSizes({kStoryHeight, qRound(kBranchesHeight * Look::instance().scale())});
}

void RunRoom::fitRight() {
  if (areRowsTheirs_ || isOneInFront_ || isPresenting_) return;
  // What there is most to read in has most room; of causes there is nothing to read before someone asks.
  constexpr int kInspector = 30, kWhy = 32, kLog = 38;
  QList<int> sizes;
  for (int i = 0; i < right_->count(); ++i) {
    const QString id = right_->widget(i)->property(kIdProperty).toString();
    const int share = id == QLatin1String("log") ? kLog : id == QLatin1String("why") ? kWhy : kInspector;
    const bool isIdle = id == QLatin1String("why") && session_->chain().causes.empty();
    sizes << (isIdle ? 0 : std::max(1, right_->height() * share / 100));
  }
  right_->setSizes(sizes);
}

void RunRoom::restoreLayout() {
  const QSettings settings;
  const QByteArray columns = settings.value(QStringLiteral("rooms/columns")).toByteArray();
  const QByteArray rows = settings.value(QStringLiteral("rooms/right")).toByteArray();
  areColumnsTheirs_ = !columns.isEmpty();
  areRowsTheirs_ = !rows.isEmpty();
  isCentreTheirs_ = settings.contains(QStringLiteral("rooms/centre"));
  setDefaultLayout();
  columns_->restoreState(columns);
  centre_->restoreState(settings.value(QStringLiteral("rooms/centre")).toByteArray());
  right_->restoreState(rows);
}

void RunRoom::saveLayout() const {
  if (isPresenting_) return;
  QSettings settings;
  // A column that gives way to the editor is as wide as it was when that is gone.
  const bool areAllShown = plan_.hasStory && plan_.hasRight && !hideNarration_->isChecked();
  if (areColumnsTheirs_ && areAllShown) settings.setValue(QStringLiteral("rooms/columns"), columns_->saveState());
  if (isCentreTheirs_ && !plan_.isUnder) settings.setValue(QStringLiteral("rooms/centre"), centre_->saveState());
  if (areRowsTheirs_) settings.setValue(QStringLiteral("rooms/right"), right_->saveState());
}

void RunRoom::placeEditor(QWidget* editor, int width) {
  story_->setKnobsShown(editor == nullptr);
  editor_ = editor;
  editorWidth_ = width;
  plan_ = {};
  fitColumns();
  if (editor == nullptr) {
    showColumns();
    return arrangeEditor();
  }
  middle_->addWidget(editor);
  editor->show();
  arrangeEditor();
}

void RunRoom::arrangeEditor() {
  const int width = isVisible() ? this->width() : window()->width();
  if (editor_ == nullptr) {
    // In a narrow window the stage needs the story's place.
    constexpr int kNarrowStage = 380;
    const bool hasStory = width >= (kStoryLeast + kRightLeast + kNarrowStage) * Look::instance().scale();
    if (hasStory == plan_.hasStory) return;
    plan_.hasStory = hasStory;
    return showColumns();
  }
  const int wished = editorWidth_ > 0 ? editorWidth_ : std::max(editor_->sizeHint().width(), width / 3);
  const RoomPlan plan = planRoom(width, wished, Look::instance().scale());
  if (plan == plan_) return;
  plan_ = plan;
  showColumns();
  middle_->setOrientation(plan.isUnder ? Qt::Vertical : Qt::Horizontal);
  middle_->insertWidget(plan.isUnder ? 1 : 0, editor_);
  middle_->setStretchFactor(middle_->indexOf(editor_), plan.isUnder ? 1 : 0);
  middle_->setStretchFactor(middle_->indexOf(centre_), 1);
  constexpr int kMost = 10'000;
  middle_->setSizes(plan.isUnder ? QList<int>{1, 1} : QList<int>{plan.editor, kMost - plan.editor});
}

void RunRoom::showColumns() {
  const bool isNarrated = !hideNarration_->isChecked();
  const bool hasStory = isNarrated && !isPresenting_ && plan_.hasStory;
  sentence_->setVisible(isNarrated);
  left_->setVisible(hasStory);
  verdict_->setColumnShown(hasStory);
  right_->setVisible(isNarrated && !isPresenting_ && plan_.hasRight && right_->count() > 0);
  title_->setVisible(isNarrated && isPresenting_ && !isDrawerOpen_);
  below_->setVisible(!plan_.isUnder && below_->count() > 0 && (!isPresenting_ || isDrawerOpen_));
}

QStringList RunRoom::views() const {
  QStringList all{QStringLiteral("stage")};
  for (int i = 0; i < right_->count(); ++i) all << right_->widget(i)->property(kIdProperty).toString();
  for (int i = 0; i < below_->count(); ++i) all << below_->widget(i)->property(kIdProperty).toString();
  return all;
}

RunRoom::Sight RunRoom::sight() const {
  Sight sight;
  if (below_->count() > 0) sight.panel = below_->currentWidget()->property(kIdProperty).toString();
  sight.scenario = session_->file().head().scenario;
  const SharedAxis& axis = SharedAxis::of(*session_);
  if (!axis.showsAll()) sight.zoomed = axis.span();
  sight.storyScrolled = scrollBarOf(story_)->value();
  if (const QScrollBar* bar = scrollBarOf(below_->currentWidget())) sight.panelScrolled = bar->value();
  sight.diagram = stage_->diagrams().chosen();
  sight.isNarrationHidden = hideNarration_->isChecked();
  sight.openGroups = stage_->openGroups();
  return sight;
}

void RunRoom::restore(const Sight& sight) {
  setNarrationHidden(sight.isNarrationHidden);
  // Another scenario opens with the panel of its own pattern.
  if (sight.scenario != session_->file().head().scenario) return;
  for (int i = 0; i < below_->count(); ++i)
    if (below_->widget(i)->property(kIdProperty).toString() == sight.panel) below_->setCurrentIndex(i);
  stage_->showDiagram(sight.diagram);
  stage_->setOpenGroups(sight.openGroups);
  keepScrolled(story_, sight.storyScrolled);
  keepScrolled(below_->currentWidget(), sight.panelScrolled);
  if (sight.zoomed) SharedAxis::of(*session_).show(*sight.zoomed);
}

QString RunRoom::missingViewText(const QString& view) const {
  QStringList names;
  for (const QString& id : views()) names << qt(panel_name(id.toStdString()));
  for (const auto& diagram : stage_->diagrams().offered()) names << qt(diagram_name(diagram.id));
  return tr("this run has no view '%1'; available views: %2")
      .arg(qt(panel_name(view.toStdString())), names.join(QStringLiteral(", ")));
}

bool RunRoom::bringToFront(const QString& view) {
  constexpr int kMost = 10'000, kLeast = 160;
  for (int i = 0; i < below_->count(); ++i)
    if (below_->widget(i)->property(kIdProperty).toString() == view) {
      below_->setCurrentIndex(i);
      isDrawerOpen_ = isPresenting_;
      showColumns();
      shareCentre();
      below_->widget(i)->setFocus();
      return true;
    }
  for (int i = 0; i < right_->count(); ++i) {
    if (right_->widget(i)->property(kIdProperty).toString() != view) continue;
    QList<int> sizes(right_->count(), kLeast);
    sizes[i] = kMost;
    isOneInFront_ = true;
    right_->setSizes(sizes);
    return true;
  }
  if (view != QLatin1String("stage")) return false;
  centre_->setSizes({kMost, kLeast});
  return true;
}

}  // namespace orrery::gui
