#include "views/lesson/lesson_room.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include <QAccessible>
#include <QGuiApplication>
#include <QKeyEvent>
#include <QMenu>
#include <QScreen>

#include "models/qt_text.h"
#include "teaching/lesson/catalog.h"
#include "view/patterns/emblems.h"
#include "views/common/actions.h"
#include "views/common/look.h"
#include "views/common/shape_painter.h"
#include "views/lesson/fitted_box.h"
#include "views/lesson/lesson_footer.h"
#include "views/lesson/notes_window.h"
#include "views/lesson/scene_deck.h"
#include "views/lesson/step_forms.h"

namespace orrery::gui {

namespace {

bool isInteractive(const lesson::Step& step) {
  return step.type == lesson::StepType::ask || step.type == lesson::StepType::attempt;
}

// A table of three columns needs the whole width.
bool hasTitlePane(const lesson::Step& step) {
  return step.type == lesson::StepType::card && (step.table.empty() ? !step.points.empty() : step.table[0].size() < 3);
}

}  // namespace

LessonRoom::LessonRoom(std::unique_ptr<LessonExport> prepared, QWidget* parent)
    : QWidget(parent),
      prepared_(std::move(prepared)),
      script_(prepared_->lesson()),
      deck_(new SceneDeck(*prepared_, script_, this)),
      heading_(new FittedBox(30, tr("Heading"), this)),
      card_(new FittedBox(25, tr("Card"), this)),
      side_(new FittedBox(22, tr("Question or task"), this)),
      narration_(new FittedBox(24, tr("Narration"), this)),
      footer_(new LessonFooter(script_, this)),
      blank_(new QWidget(this)) {
  setAccessibleName(tr("Lesson"));
  setFocusPolicy(Qt::StrongFocus);
  setAutoFillBackground(true);
  blank_->setPalette(QPalette(Qt::black, Qt::black));
  blank_->setAutoFillBackground(true);
  blank_->hide();
  for (const auto& entry : lesson::find_lessons(script_.lesson().name))
    if (const picture::Emblem* emblem = picture::emblem_of(entry.pattern)) emblem_ = emblem->picture;
  makeActions();
  connect(&script_, &LessonScript::changed, this, [this] {
    blank_->hide();
    refresh();
    QAccessibleEvent alert(this, QAccessible::Alert);
    QAccessible::updateAccessibility(&alert);
  });
  connect(&Look::instance(), &Look::changed, this, &LessonRoom::refresh);
  connect(deck_, &SceneDeck::failed, this, &LessonRoom::failed);
  connect(deck_, &SceneDeck::pausedChanged, this, [this] { footer_->refresh(deck_->isPaused()); });
  connect(footer_, &LessonFooter::stepsWanted, this, &LessonRoom::offerSteps);
  connect(footer_, &LessonFooter::exploreWanted, this, &LessonRoom::exploreWanted);
  const std::string& name = script_.lesson().name;
  std::optional<teaching::ListedItem> onward = teaching::challenge_of_lesson(name);
  if (!onward) onward = teaching::next_in_course(teaching::ItemType::lesson, name);
  if (!onward) return;
  footer_->setOnward(tr("To the %1 ›").arg(qt(teaching::type_name(onward->type))), qt(onward->title));
  connect(footer_, &LessonFooter::onwardWanted, this, [this, item = *onward] { emit itemWanted(item); });
}

LessonRoom::~LessonRoom() {
  // These refer to the script and the run files.
  notes_.reset();
  qDeleteAll(findChildren<QWidget*>(QString(), Qt::FindDirectChildrenOnly));
}

void LessonRoom::makeActions() {
  const auto add = [this](const QString& text, const QString& tip, const QList<QKeySequence>& keys,
                          std::function<void()> act) {
    return makeAction(*this, text, tip, keys, [this, act = std::move(act)] {
      if (isHidden()) return emit returnWanted();
      act();
    });
  };
  playActions_ = {
      add(tr("Next"), tr("Skip to the stop, show the answer or a solution, or play the next step; also Space or Right"),
          {Qt::Key_PageDown}, [this] { script_.next(); }),
      add(tr("Previous"), tr("Hide the answer, or return to the previous step; also Left"), {Qt::Key_PageUp},
          [this] { script_.back(); }),
      add(tr("Pause"), tr("Pause or resume playback"), {Qt::Key_P}, [this] { deck_->setPaused(!deck_->isPaused()); }),
      add(tr("Replay"), tr("Play this step again"), {Qt::Key_R}, [this] { script_.replay(); }),
      add(tr("Hint"), tr("Show the hint of a task"), {Qt::Key_H}, [this] { script_.showHint(); }),
      add(tr("Go to a step…"), tr("Choose a step from a list"), {Qt::Key_G}, [this] { offerSteps(); }),
      add(tr("First step"), tr("Go to the first step"), {Qt::Key_Home}, [this] { script_.goTo(0); }),
      add(tr("Last step"), tr("Go to the last step"), {Qt::Key_End},
          [this] { script_.goTo(script_.lesson().steps.size() - 1); })};
  whatIfActions_ = {add(tr("Explore this run"), tr("Leave the script, to inspect this run or break something"),
                        {Qt::Key_X}, [this] { emit exploreWanted(); }),
                    add(tr("Another instance"), tr("Show this step with the next seed"), {Qt::Key_N},
                        [this] { emit nextSeedWanted(); }),
                    add(tr("Reload the lesson"), tr("Read the lesson file again and stay at this step"),
                        {Qt::SHIFT | Qt::Key_R}, [this] { emit reloadWanted(); })};
  viewActions_ = {
      add(tr("Speaker notes"), tr("Open or close the window with the notes, the answer and the next step"), {Qt::Key_S},
          [this] { setNotesShown(notes_ == nullptr); }),
      add(tr("Swap screens"), tr("Exchange the screens of the lesson and the notes"), {Qt::SHIFT | Qt::Key_S},
          [this] {
            if (notes_ != nullptr) placeNotes(screen(), notes_->screen());
          }),
      add(tr("Blank screen"), tr("Blank or restore the screen"), {Qt::Key_B, Qt::Key_Period},
          [this] { blank_->setVisible(blank_->isHidden()); })};
}

void LessonRoom::fillMenus(QMenu& play, QMenu& whatIf, QMenu& view) {
  play.addActions(playActions_);
  whatIf.addActions(whatIfActions_);
  view.addActions(viewActions_);
}

// These keys are not shortcuts, so that a button with the focus gets them first.
void LessonRoom::keyPressEvent(QKeyEvent* event) {
  const int key = event->key();
  if (isHidden() || event->modifiers().testAnyFlags(Qt::ControlModifier | Qt::AltModifier)) return event->ignore();
  if (key >= Qt::Key_1 && key <= Qt::Key_9) return pressNumber(static_cast<std::size_t>(key - Qt::Key_1));
  if (key == Qt::Key_Left || key == Qt::Key_Up || key == Qt::Key_Backspace) return script_.back();
  if (key == Qt::Key_Right || key == Qt::Key_Down || key == Qt::Key_Space || key == Qt::Key_Return ||
      key == Qt::Key_Enter)
    return script_.next();
  event->ignore();
}

void LessonRoom::pressNumber(std::size_t index) {
  const std::vector<lesson::Control>& controls = script_.step().task.controls;
  if (index >= controls.size()) return script_.choose(index);
  script_.setOption(index, (script_.attempt().options[index] + 1) % controls[index].options.size());
}

void LessonRoom::offerSteps() {
  auto* menu = new QMenu(this);
  menu->setAttribute(Qt::WA_DeleteOnClose);
  const std::vector<lesson::Step>& steps = script_.lesson().steps;
  for (std::size_t i = 0; i < steps.size(); ++i) {
    const QString text = QStringLiteral("%1. %2").arg(QString::number(i + 1), withoutMnemonic(stepName(steps[i])));
    QAction* action = menu->addAction(text, this, [this, i] { script_.goTo(i); });
    if (i == script_.index()) menu->setActiveAction(action);
  }
  const QWidget* owner = notes_ != nullptr && notes_->isActiveWindow() ? static_cast<QWidget*>(notes_.get()) : this;
  menu->popup(owner->mapToGlobal(QPoint(owner->width() / 3, 0)));
}

void LessonRoom::setNotesShown(bool shown) {
  if (!shown) {
    // Later: it may be handling the key.
    if (notes_ != nullptr) notes_->hide();
    if (notes_ != nullptr) notes_.release()->deleteLater();
    return;
  }
  if (notes_ == nullptr) {
    notes_ = std::make_unique<NotesWindow>();
    connectNotes();
  }
  const QList<QScreen*> screens = QGuiApplication::screens();  // the primary screen is the first
  if (screens.size() > 1) return placeNotes(screens.front(), screen() != screens.front() ? screen() : screens[1]);
  notes_->show();
}

void LessonRoom::takeNotesFrom(LessonRoom& other) {
  notes_ = std::move(other.notes_);
  if (notes_ != nullptr) connectNotes();
}

void LessonRoom::connectNotes() {
  notes_->follow(*this, script_);
  connect(notes_.get(), &NotesWindow::closed, this, [this] { setNotesShown(false); });
}

void LessonRoom::placeNotes(QScreen* notes, QScreen* slides) {
  if (notes == slides) return;
  notes_->hide();
  notes_->setWindowState(Qt::WindowNoState);
  notes_->setScreen(notes);
  notes_->setGeometry(notes->availableGeometry());
  notes_->showMaximized();
  emit fullScreenWanted(slides);
}

void LessonRoom::hideEvent(QHideEvent*) { deck_->setPaused(true); }

double LessonRoom::pictureScale() const {
  constexpr double kAtSmallProjector = 1.5, kSteps = 10;
  return std::max(1.0,
                  std::round(kAtSmallProjector * slideScale(*this) / Look::instance().textScale() * kSteps) / kSteps);
}

void LessonRoom::refresh() {
  const lesson::Step& step = script_.step();
  const bool isCard = step.type == lesson::StepType::card;
  const bool isExplained = isInteractive(step) && !script_.isOpen() && !script_.isPlaying();
  const QString said = qt(isExplained && !step.explanation.empty() ? step.explanation : step.say);
  card_->setVisible(isCard);
  narration_->setVisible(!isCard);
  side_->setVisible(isInteractive(step));
  deck_->setVisible(!script_.scenes().empty());
  arrange();
  hasTitlePane(step) ? showTitle(*heading_, script_) : heading_->setText(qt(step.title), {}, true);
  narration_->setText(said);
  if (isCard)
    showCard(*card_, step, hasTitlePane(step) ? QString() : said,
             script_.index() == 0 ? tr("Learning goals") : QString());
  if (step.type == lesson::StepType::ask) showQuestion(*side_, script_);
  if (step.type == lesson::StepType::attempt) showTask(*side_, script_);
  footer_->refresh(deck_->isPaused());
  setAccessibleDescription(QStringList{qt(step.title),
                                       hasTitlePane(step) ? said + u'\n' + card_->text()
                                       : isCard           ? card_->text()
                                                          : said,
                                       isInteractive(step) ? side_->text() : QString()}
                               .join(u'\n'));
}

void LessonRoom::resizeEvent(QResizeEvent*) {
  arrange();
  emit resized();
}

void LessonRoom::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  painter.setPen(Look::instance().hairline());
  painter.setBrush(Look::instance().panel());
  if (!pane_.isNull()) painter.drawRect(pane_.adjusted(-1, -1, 0, 0));
  if (!emblemArea_.isNull()) paintShapes(painter, emblem_.shapes, fittedMapping(emblem_, emblemArea_));
}

void LessonRoom::arrange() {
  const auto scaled = [scale = slideScale(*this)](int pixels) { return qRound(pixels * scale); };
  const int bottom = height() - std::max(38, scaled(52));
  blank_->setGeometry(rect());
  footer_->setGeometry(0, bottom, width(), height() - bottom);
  pane_ = emblemArea_ = {};
  update();
  if (hasTitlePane(script_.step())) {
    const QMargins margins = QMargins(2, 1, 2, 1) * scaled(24);
    pane_ = QRect(0, 0, width() * 37 / 100, bottom);
    QRect title = pane_ - margins;
    if (!emblem_.shapes.empty()) {
      emblemArea_ = QRect(title.left(), bottom * 58 / 100, title.width(), bottom * 30 / 100);
      title.setCoords(title.left(), bottom / 10, title.right(), emblemArea_.top());
    }
    heading_->setGeometry(title);
    return card_->setGeometry(QRect(pane_.width(), 0, width() - pane_.width(), bottom) - margins);
  }
  QRect area = QRect(0, 0, width(), bottom).adjusted(scaled(28), scaled(14), -scaled(28), -scaled(4));
  if (isInteractive(script_.step())) {
    const int wide = script_.scenes().empty() ? width() * 3 / 5 : std::min(scaled(410), width() * 2 / 5);
    pane_ = QRect(width() - wide, 0, wide, bottom);
    side_->setGeometry(pane_ - QMargins(7, 6, 7, 4) * scaled(4));
    area.setWidth(area.width() - wide);
  }
  heading_->setGeometry(area.left(), area.top(), area.width(), scaled(42));
  area.setTop(area.top() + scaled(42));
  card_->setGeometry(area.adjusted(0, 0, 0, -scaled(16)));
  const int pictures = script_.scenes().empty() ? 0 : area.height() - std::min(scaled(88), area.height() / 3);
  narration_->setGeometry(area.adjusted(0, pictures, 0, 0));
  if (pictures > 0) area.setHeight(pictures);
  deck_->setGeometry(area);
}

}  // namespace orrery::gui
