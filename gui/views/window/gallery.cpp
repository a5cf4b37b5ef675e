#include "views/window/gallery.h"

#include <span>

#include <QApplication>
#include <QDateTime>
#include <QKeyEvent>
#include <QLineEdit>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QThread>

#include "models/challenge_work.h"
#include "models/file_kind.h"
#include "models/qt_text.h"
#include "scenario/reference/catalog.h"
#include "scenario/reference/search.h"
#include "screens/words.h"
#include "study/experiment/catalog.h"
#include "teaching/challenge/challenge.h"
#include "teaching/course/catalog.h"
#include "teaching/exercise/catalog.h"
#include "view/patterns/emblems.h"
#include "view/recorded_batches.h"
#include "views/common/shape_painter.h"
#include "views/common/top_bar.h"
#include "views/window/gallery_card.h"
#include "views/window/task_text.h"

namespace orrery::gui {
namespace {

using screens::kChallengeShelf, screens::kCourseShelf;

constexpr QLatin1String kExerciseShelves("exercises/");

// Without the files that are gone, and without those of the library.
std::vector<reference::Entry> recentEntries(const QStringList& paths) {
  const QString library = QFileInfo(qt(library_directory())).canonicalFilePath() + u'/';
  std::vector<reference::Entry> entries;
  for (const QString& path : paths) {
    const QFileInfo file(path);
    if (!file.exists() || file.canonicalFilePath().startsWith(library)) continue;
    reference::Entry& entry = entries.emplace_back(reference::scenario_entry(read_library_entry(path.toStdString())));
    if (const auto run = run_file::RunFile::open(entry.name)) entry.summary = run->head().title;
    entry.question = entry.summary;
    entry.summary =
        Gallery::tr("%1, saved %2").arg(file.fileName(), file.lastModified().toString(u"d MMM")).toStdString();
  }
  return entries;
}

QString headingOf(const Version& version) { return version.name.isEmpty() ? version.reason : version.name; }

}  // namespace

Gallery::Gallery(QString program, const QStringList& recent, const QString& course, QWidget* parent)
    : QWidget(parent),
      program_(std::move(program)),
      hasOwnCourse_(QFileInfo(course).isDir()),
      lessons_(hasOwnCourse_ ? lesson::find_lessons(course.toStdString()) : lesson::shipped_lessons()),
      recent_(recentEntries(recent)),
      bar_(new TopBar({}, this)),
      head_(new QWidget(this)),
      words_(new QLineEdit(head_)),
      scroll_(new QScrollArea(this)) {
  for (const lesson::Entry& one : lessons_)
    lessonEntries_.push_back(
        {.category = reference::Category::scenario,
         .name = one.name,
         .summary = (one.minutes > 0 ? std::to_string(one.minutes) + " minutes. " : "") + one.summary,
         .question = one.title});
  bar_->setTitle(tr("Orrery"));
  auto* motto = new QLabel(qt(screens::word("motto")), head_);
  motto->setWordWrap(true);
  words_->setPlaceholderText(qt(screens::word("searchExample")));
  words_->setTextMargins(6, 0, 6, 0);
  words_->setAccessibleName(qt(screens::word("searchName")));
  auto* build = new QPushButton(tr("New system"), head_);
  build->setDefault(true);
  build->setToolTip(qt(screens::word("newTip")));
  auto* challenges = new QPushButton(tr("Challenges"), head_);
  challenges->setToolTip(qt(screens::word("challengesTip")));
  connect(challenges, &QPushButton::clicked, this, goingTo(qt(kChallengeShelf)));
  auto* row = new QHBoxLayout(head_);
  row->setSpacing(12);
  row->addWidget(motto, 5);
  row->addWidget(words_, 2);
  row->addWidget(challenges);
  row->addWidget(build);
  setTabOrder(words_, challenges);
  auto* column = new QVBoxLayout(this);
  column->setContentsMargins(0, 0, 0, 0);
  column->setSpacing(0);
  column->addWidget(bar_);
  column->addWidget(head_);
  auto* rule = new QFrame(this);  // where scrolled cards pass under the head
  rule->setFixedHeight(1);
  rule->setBackgroundRole(QPalette::Mid);
  column->addWidget(rule);
  column->addWidget(scroll_, 1);
  head_->setMinimumWidth(1);  // its margins follow the width, so they must not limit it
  scroll_->setFrameShape(QFrame::NoFrame);
  scroll_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
  scroll_->setAccessibleName(tr("Scenarios"));
  setFocusProxy(scroll_);
  // No run starts for the results of a half-typed query.
  thumbnailDelay_.setInterval(200);
  thumbnailDelay_.setSingleShot(true);
  connect(&thumbnailDelay_, &QTimer::timeout, this, &Gallery::makeThumbnails);
  connect(scroll_->verticalScrollBar(), &QScrollBar::valueChanged, this, [this, rule](int scrolled) {
    rule->setAutoFillBackground(scrolled > 0);
    rule->update();
    thumbnailDelay_.start();
  });
  connect(build, &QPushButton::clicked, this, &Gallery::newWanted);
  connect(words_, &QLineEdit::textChanged, this, &Gallery::fill);
  if (!course.isEmpty()) shelf_ = qt(kCourseShelf);
  followLook(*this, [=, this] {
    motto->setFont(shapeFont(scaledPixels(28), true));
    for (QWidget* control : std::initializer_list<QWidget*>{words_, challenges, build}) {
      control->setFont(shapeFont(scaledPixels(15), false));
      control->setFixedHeight(scaledPixels(36));
    }
    fill();
  });
  scroll_->installEventFilter(this);
  words_->installEventFilter(this);
}

QString Gallery::query() const { return words_->text(); }

void Gallery::showShelf(const QString& name, const QString& query) {
  shelf_ = name;
  scroll_->setFocus();
  words_->text() == query ? fill() : words_->setText(query);
}

std::function<void()> Gallery::goingTo(const QString& name) {
  return [this, name] { showShelf(name); };
}

void Gallery::fill() {
  if (QWidget* old = scroll_->widget()) {
    if (old->isAncestorOf(window()->focusWidget())) scroll_->setFocus();
    // One of its cards may be handling the click that led here.
    scroll_->takeWidget()->setParent(this);
    old->deleteLater();
  }
  scroll_->setWidget(new QWidget);
  const QString query = words_->text().trimmed();
  if (!query.isEmpty() || !shelf_.isEmpty())
    connect(new Pill(tr("‹ Back"), Pill::Style::outlined, scroll_->widget()), &Pill::clicked, this,
            goingTo(shelfAbove()));
  if (!query.isEmpty()) {
    addShelf(screens::search_shelf(query.toStdString()));
    addOwnResults(query);
  } else if (shelf_ == qt(screens::kWorkShelf)) {
    addRecent();
  } else if (shelf_.startsWith(kExerciseShelves)) {
    makeTaskCard(shelf_.mid(kExerciseShelves.size()), scroll_->widget());
    addNextAfter(shelf_);
  } else {
    addShelf(findShelf(shelf_) != nullptr ? *findShelf(shelf_) : shelves_.front());
  }
  for (QWidget* item : scroll_->widget()->findChildren<QWidget*>()) {
    item->installEventFilter(this);
    item->show();
  }
  arrange();
}

const screens::StartShelf* Gallery::findShelf(const QString& name) const {
  const auto found = std::ranges::find(shelves_, name.toStdString(), &screens::StartShelf::name);
  return found == shelves_.end() ? nullptr : &*found;
}

// The results of a search cover their shelf. Any other shelf lies below the one that has its card.
QString Gallery::shelfAbove() const {
  if (!words_->text().isEmpty()) return shelf_;
  if (shelf_.startsWith(kExerciseShelves)) return qt(kCourseShelf);
  const std::vector<screens::StartCard>& folders = findShelf(qt(screens::kLibraryShelf))->sections.front().cards;
  const bool isFolder = std::ranges::count(folders, shelf_.toStdString(), &screens::StartCard::name) > 0;
  return isFolder ? qt(screens::kLibraryShelf) : QString();
}

void Gallery::addShelf(const screens::StartShelf& shown) {
  using Own = screens::StartSection::Own;
  const auto isOfPattern = [&](const lesson::Entry& one) { return one.pattern == shown.name; };
  for (const screens::StartSection& section : shown.sections) {
    if (section.own == Own::items_of_pattern && std::ranges::none_of(lessons_, isOfPattern)) continue;
    if (!section.heading.empty()) addText(qt(section.heading), qt(section.text));
    for (const screens::StartCard& card : section.cards) addStartCard(card);
    if (section.own == Own::course) addCourse();
    if (section.own == Own::challenges) addChallenges();
    for (const lesson::Entry& one : lessons_)
      if (section.own == Own::items_of_pattern && isOfPattern(one)) addLesson(one);
  }
}

void Gallery::addStartCard(const screens::StartCard& card) {
  using Type = screens::StartCard::Type;
  const QString name = qt(card.name), title = qt(card.title);
  QString about = qt(card.about);
  GalleryCard* made = nullptr;
  const picture::Emblem* emblem = picture::emblem_of(name.section(u'/', 0, 0).toStdString());
  if (card.type == Type::pattern) {
    made = &addSubject(name, title, about, &emblem->picture);
    made->setPattern();
  } else if (card.type == Type::scenario) {
    made = &addSubject(name, title, about, &thumbnails_.try_emplace(name, name).first->second.diagram());
    made->setToolTip(name);
    made->setPlaceholder((emblem != nullptr ? *emblem : picture::emblems().front()).picture);
  } else if (card.type == Type::batch) {
    const auto result = std::ranges::find(scene::recorded_batches(), card.name, &scene::RecordedBatch::name);
    const bool hasResult = result != scene::recorded_batches().end();
    if (hasResult) batchPictures_[card.name] = scene::batch_picture(*result);
    made = &addSubject(qt(experiment::find_experiment(card.name)), title, about,
                       hasResult ? &batchPictures_[card.name] : nullptr);
  } else if (card.type == Type::term) {
    made = &addCard(title, about, [this, name] { words_->setText(name); });
  } else {
    if (card.name == screens::kWorkShelf && !recent_.empty()) about = qt(recent_.front().summary);
    if (card.name == screens::kWorkShelf && !versions_.empty())
      about = tr("%1 (%2)").arg(headingOf(versions_.front()), versions_.front().title.section(u':', 0, 0));
    made = &addCard(title, about, goingTo(name));
  }
  if (!card.action.empty()) made->addLink(qt(card.action).remove(QChar(0xFE0E)));
}

void Gallery::addNextAfter(const QString& exercise) {
  const auto next = teaching::next_in_course(teaching::ItemType::exercise, exercise.toStdString());
  if (!next) return;
  addText(tr("Next in the course"));
  const QString name = qt(next->name), type = capitalised(qt(teaching::type_name(next->type)));
  next->type == teaching::ItemType::exercise ? addCard(qt(next->title), type, goingTo(name))
                                             : addSubject(name, qt(next->title), type);
}

void Gallery::addRecent() {
  constexpr std::size_t kVersionCardsMax = 11;
  addText(tr("Continue"), tr("Your own files appear here, and the earlier versions of your scenarios and designs."));
  addEntries(reference::pointers_to(recent_));
  if (recent_.empty() && versions_.empty()) addShelf(*findShelf(qt(screens::kStarterShelf)));
  if (versions_.empty()) return;
  addText(tr("Earlier versions"));
  for (const Version& version : std::span(versions_).first(std::min(kVersionCardsMax, versions_.size()))) {
    QStringList about{version.title, version.name.isEmpty() ? QString() : version.reason, version.timeText()};
    about.removeAll(QString());
    addCard(headingOf(version), about.join(QStringLiteral(" · ")), [this, version] { emit versionWanted(version); });
  }
  addCard(tr("All versions (%1)").arg(versions_.size()), tr("Search them, and read their texts"),
          [this] { emit allVersionsWanted(); });
}

void Gallery::addLesson(const lesson::Entry& one) {
  GalleryCard& card = addSubject(qt(one.name), qt(one.title.empty() ? one.name : one.title), qt(one.summary));
  card.addLink(one.minutes > 0 ? tr("▶ Lesson, %1 min").arg(one.minutes) : tr("▶ Lesson"));
  if (std::ranges::count(exercise::shipped_exercises(), one.exercise) > 0)
    card.addLink(tr("Exercise ›"), goingTo(kExerciseShelves + qt(one.exercise)));
}

void Gallery::addCourse() {
  for (const lesson::Entry& one : lessons_) addLesson(one);
  if (hasOwnCourse_) return;
  addText(tr("Exercises"), tr("Write a node in Python, and see whether it survives the faults."));
  for (const std::string& name : exercise::shipped_exercises())
    addCard(qt(read_library_entry(exercise::exercise_file(name).string()).title), taskSummary(qt(name)),
            goingTo(kExerciseShelves + qt(name)));
  addShelf(*findShelf(qt(kChallengeShelf)));
}

void Gallery::addChallenges() {
  for (const challenge::Challenge& task : challenge::shipped_challenges()) {
    GalleryCard& card = addSubject(qt("challenges/" + task.name), qt(task.title), firstSentence(qt(task.brief).simplified()));
    card.addLink(tr("▶ %1").arg(progressText(task, storedWork(task))));
  }
}

void Gallery::addOwnResults(const QString& query) {
  for (const auto& [heading, entries] : {std::pair(tr("Your files"), &recent_), {tr("Lessons"), &lessonEntries_}}) {
    const reference::Entries hits =
        reference::search(query.toStdString(), reference::pointers_to(*entries), false).hits;
    if (!hits.empty()) addText(heading);
    addEntries(hits);
  }
}

void Gallery::addText(const QString& heading, const QString& text) {
  QString html = QStringLiteral("<div style='font-size:%1px; font-weight:600'>%2</div>")
                     .arg(scaledPixels(19))
                     .arg(heading.toHtmlEscaped());
  for (const QString& paragraph : text.split(u'\n', Qt::SkipEmptyParts))
    html += QStringLiteral("<div style='margin-top:5px; color:%1'>%2</div>")
                .arg(colourOf({picture::Ink::quiet}).name(), paragraph.toHtmlEscaped());
  auto* label = new QLabel(html, scroll_->widget());
  label->setFont(shapeFont(scaledPixels(15), false));
  label->setTextFormat(Qt::RichText);
  label->setWordWrap(true);
  label->setTextInteractionFlags(Qt::TextSelectableByMouse);
}

GalleryCard& Gallery::addCard(const QString& title, const QString& about, const std::function<void()>& act,
                              const picture::Diagram* diagram) {
  auto* card = new GalleryCard(title, about, diagram, scroll_->widget());
  connect(card, &GalleryCard::clicked, this, act);
  return *card;
}

GalleryCard& Gallery::addSubject(const QString& subject, const QString& title, const QString& about,
                                 const picture::Diagram* diagram) {
  GalleryCard& card = addCard(title, about, [this, subject] { emit opened(subject); }, diagram);
  card.setObjectName(subject);
  card.setContextMenuPolicy(Qt::ActionsContextMenu);
  connect(card.addAction(tr("Edit (Ctrl+E)")), &QAction::triggered, this, [this, subject] {
    kindOf(subject.toStdString()) == FileKind::scenario ? emit editWanted(subject) : emit opened(subject);
  });
  return card;
}

// These have no picture: a user's file is never run unasked.
void Gallery::addEntries(const reference::Entries& entries) {
  for (const reference::Entry* entry : entries) {
    const QString name = qt(entry->name);
    addSubject(name, entry->question.empty() ? QFileInfo(name).fileName() : qt(entry->question), qt(entry->summary))
        .setToolTip(name);
  }
}

// Cards stand in rows of equal height. Anything else has a row of its own.
void Gallery::arrange() {
  const int gap = scaledPixels(16), room = std::min(width() * 93 / 100, scaledPixels(1680)),
            left = (width() - room) / 2;
  int columns = std::clamp((room + gap) / scaledPixels(276), 1, 4);
  head_->layout()->setContentsMargins(left, scaledPixels(26), left, scaledPixels(21));
  QList<QWidget*> row;
  int top = 0, bottom = -gap;
  for (QWidget* item : scroll_->widget()->findChildren<QWidget*>(Qt::FindDirectChildrenOnly)) {
    const bool isCard = qobject_cast<GalleryCard*>(item) != nullptr, isLink = qobject_cast<Pill*>(item) != nullptr;
    // The three cards after the patterns share one row.
    const bool followsPatterns = !row.isEmpty() && row.last()->layout() != nullptr && item->layout() == nullptr;
    if (followsPatterns && isCard && shelf_.isEmpty()) columns = std::clamp((room + gap) / scaledPixels(220), 1, 3);
    if (!isCard || row.size() == columns || followsPatterns) row.clear();
    const int cardWidth = (room + gap) / columns - gap;
    if (row.isEmpty()) top = bottom + gap;
    const int wide = isCard ? cardWidth : isLink ? item->sizeHint().width() : std::min(room, scaledPixels(900));
    // An exercise stands in the middle, beside the way back if there is room.
    const int indent = item->objectName() == QLatin1String("card") ? (room - wide) / 2 : 0;
    if (indent > scaledPixels(140)) top = 0;
    bottom = std::max(bottom, top + (isLink ? item->sizeHint().height() : item->heightForWidth(wide)));
    item->move(left + indent + static_cast<int>(row.size()) * (cardWidth + gap), top);
    for (QWidget* member : row << item) member->resize(wide, bottom - top);
    if (!isCard) row.clear();
  }
  scroll_->widget()->resize(left + room, bottom + gap);
  for (const GalleryCard* card : cards())
    if (!card->visibleRegion().isEmpty() && thumbnails_.contains(card->objectName()))
      thumbnails_.at(card->objectName()).load();
  thumbnailDelay_.start();
}

// For the cards in view and in the next row, on half of the processors.
void Gallery::makeThumbnails() {
  scroll_->widget()->update();
  for (const GalleryCard* card : cards()) {
    const auto found = thumbnails_.find(card->objectName());
    const int top = card->y() - scroll_->verticalScrollBar()->value();
    if (!isVisible() || found == thumbnails_.end() || card->layout() != nullptr) continue;
    found->second.load();
    const auto running = std::ranges::count_if(thumbnails_, [](const auto& one) { return one.second.isRunning(); });
    if (top > -card->height() && top < scroll_->height() + card->height() &&
        running < std::max(2, QThread::idealThreadCount() / 2))
      found->second.make(program_, [this] { makeThumbnails(); });
  }
}

QList<GalleryCard*> Gallery::cards() const { return scroll_->widget()->findChildren<GalleryCard*>(); }

GalleryCard* Gallery::currentCard() const {
  for (GalleryCard* card : cards())
    if (card->isAncestorOf(focusWidget())) return card;
  return cards().value(0);
}

void Gallery::moveFocus(int key) {
  const QList<GalleryCard*> all = cards();
  GalleryCard* from = currentCard();
  if (!from->isAncestorOf(focusWidget())) return from->setFocus(Qt::TabFocusReason);
  const int step = key == Qt::Key_Left || key == Qt::Key_Up ? -1 : 1;
  const auto isInColumn = [&](const GalleryCard& card) {
    return 2 * std::abs(card.geometry().center().x() - from->geometry().center().x()) <= card.width() + scaledPixels(24);
  };
  for (qsizetype i = all.indexOf(from) + step; i >= 0 && i < all.size(); i += step)
    if (key == Qt::Key_Left || key == Qt::Key_Right || isInColumn(*all[i]))
      return all[i]->setFocus(Qt::TabFocusReason);
}

bool Gallery::eventFilter(QObject* watched, QEvent* event) {
  if (watched == scroll_ && (event->type() == QEvent::Resize || event->type() == QEvent::Show)) arrange();
  if (event->type() != QEvent::ShortcutOverride && event->type() != QEvent::KeyPress) return false;
  const auto& press = static_cast<QKeyEvent&>(*event);
  if ((press.modifiers() & ~(Qt::ShiftModifier | Qt::KeypadModifier)) != 0) return false;
  const int key = press.key();
  const bool isSearching = !words_->text().isEmpty(), hasCards = currentCard() != nullptr;
  const QChar typed = press.text().isEmpty() || watched == words_ ? QChar() : press.text().front();
  auto* button = qobject_cast<QAbstractButton*>(watched);
  std::function<void()> act;
  if (key == Qt::Key_Escape && (isSearching || !shelf_.isEmpty()))
    act = goingTo(shelfAbove());
  else if ((key == Qt::Key_Return || key == Qt::Key_Enter) && (button != nullptr || hasCards))
    act = [&] { (button != nullptr ? button : currentCard())->click(); };
  else if (hasCards && (key == Qt::Key_Down || (watched != words_ && key >= Qt::Key_Left && key <= Qt::Key_Down)))
    act = [&] {
      moveFocus(key);
      scroll_->ensureWidgetVisible(currentCard(), 0, scaledPixels(140));
    };
  // A letter searches, even if it is a shortcut of the window. Other characters only continue a search.
  else if (typed.isLetterOrNumber() || (isSearching && (typed.isPrint() || typed == u'\b')))
    act = [&] {
      words_->setFocus();
      words_->end(false);
      QCoreApplication::sendEvent(words_, event);
    };
  if (!act) return false;
  event->accept();
  if (event->type() == QEvent::KeyPress) act();
  return true;
}

QList<KeyHelp> Gallery::keys() {
  const auto text = [](const QKeySequence& key) { return key.toString(QKeySequence::NativeText); };
  return {{tr("letters"), tr("Type to search")},
          {text(Qt::Key_Escape), tr("Clear the search, or go back")},
          {tr("arrows"), tr("Select a card")},
          {text(Qt::Key_Tab), tr("Move to the next card or link")},
          {text(Qt::Key_Return), tr("Open the selected card, or else the first")},
          {text(Qt::CTRL | Qt::Key_E), tr("Run the selected scenario and open it in the editor")}};
}

void Gallery::focusSearch() {
  words_->setFocus();
  words_->selectAll();
}

void Gallery::editCurrent() {
  if (const GalleryCard* card = currentCard(); card != nullptr && !card->actions().isEmpty())
    card->actions().first()->trigger();
}

}  // namespace orrery::gui
