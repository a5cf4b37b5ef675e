#include "views/lesson/step_forms.h"

#include <algorithm>
#include <utility>

#include <QAbstractButton>
#include <QDesktopServices>
#include <QGridLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QPainter>
#include <QUrl>

#include "models/qt_text.h"
#include "presenters/lesson_script.h"
#include "views/common/look.h"
#include "views/lesson/fitted_box.h"

namespace orrery::gui {

namespace {

QColor rightInk() { return Look::instance().isDark() ? QColor(0x3FD0A4) : QColor(0x00694D); }
QColor wrongInk() { return Look::instance().of(Tone::failing); }

// A button whose plain text wraps. `sign` stands before the text: a number key, or a tick or cross.
class SlideButton final : public QAbstractButton {
 public:
  SlideButton(const QString& name, QString sign, QString label) : sign_(std::move(sign)), label_(std::move(label)) {
    setObjectName(name);
    setAccessibleName(label_);
    setFocusPolicy(Qt::TabFocus);
    setCursor(Qt::PointingHandCursor);
    setAttribute(Qt::WA_Hover);
    QSizePolicy policy(QSizePolicy::Preferred, QSizePolicy::Preferred);
    policy.setHeightForWidth(true);
    setSizePolicy(policy);
  }

  void setSelected(bool selected) {
    setCheckable(true);
    setChecked(selected);
  }
  void setInk(const QColor& ink) { ink_ = ink; }

  int heightForWidth(int width) const override {
    const QRect room(0, 0, std::max(1, width - textLeft() - padding()), 0);
    return fontMetrics().boundingRect(room, Qt::TextWordWrap, label_).height() + 2 * padding();
  }
  QSize minimumSizeHint() const override {
    const int longestWord = fontMetrics().boundingRect(QRect(0, 0, 1, 0), Qt::TextWordWrap, label_).width();
    return {textLeft() + longestWord + padding() + 2, fontMetrics().height() + 2 * padding()};
  }
  QSize sizeHint() const override {
    return {textLeft() + fontMetrics().horizontalAdvance(label_) + padding() + 2, minimumSizeHint().height()};
  }

 protected:
  void paintEvent(QPaintEvent*) override {
    const Look& look = Look::instance();
    const bool isMarked = ink_.isValid() || isChecked();
    const QColor accent = ink_.isValid() ? ink_ : look.of(Tone::serving);
    QColor tint = accent;
    tint.setAlphaF(0.14F);
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const QColor edge = isMarked || (underMouse() && isEnabled()) ? accent
                        : isEnabled()                             ? palette().color(QPalette::Dark)
                                                                  : look.hairline();
    painter.setPen(hasFocus() ? QPen(look.ink(), 3, Qt::DotLine) : QPen(edge, isMarked ? 2 : 1));
    painter.setBrush(isMarked ? tint : look.panel());
    painter.drawRoundedRect(QRectF(rect()).adjusted(1.5, 1.5, -1.5, -1.5), padding(), padding());
    painter.setPen(isEnabled() || isMarked ? look.ink() : look.quietInk());
    painter.drawText(rect().adjusted(textLeft(), 0, -padding(), 0),
                     Qt::TextWordWrap | Qt::AlignVCenter | (sign_.isEmpty() ? Qt::AlignHCenter : Qt::AlignLeft),
                     label_);
    const double side = fontMetrics().height();
    const QRectF key(padding(), (height() - side) / 2, side, side);
    if (sign_.isEmpty()) return;
    painter.setPen(QPen(edge, 1.5));
    painter.setBrush(isMarked ? accent : look.panel());
    painter.drawEllipse(key.adjusted(2, 2, -2, -2));
    QFont small = font();
    small.setPixelSize(std::max(8, font().pixelSize() * 2 / 3));
    painter.setFont(small);
    painter.setPen(isMarked ? look.panel() : look.quietInk());
    painter.drawText(key, Qt::AlignCenter, sign_);
  }

  void keyPressEvent(QKeyEvent* event) override {
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) return click();
    QAbstractButton::keyPressEvent(event);
  }

 private:
  int padding() const { return fontMetrics().height() / 3; }
  int textLeft() const { return sign_.isEmpty() ? padding() : fontMetrics().height() + padding() * 5 / 2; }

  QString sign_, label_;
  QColor ink_;
};

template <class Act>
SlideButton* addSlideButton(QBoxLayout& layout, LessonScript& script, const QString& name, const QString& sign,
                            const QString& label, Act act) {
  auto* button = new SlideButton(name, sign, label);
  QObject::connect(button, &QAbstractButton::clicked, &script, act);
  layout.addWidget(button);
  return button;
}

void addTable(QVBoxLayout& column, const std::vector<std::vector<std::string>>& rows) {
  auto* grid = new QGridLayout;
  column.addLayout(grid);
  grid->setHorizontalSpacing(32);
  int row = 0;
  for (const std::vector<std::string>& cells : rows) {
    int at = 0;
    for (const std::string& cell : cells) {
      QLabel* label = slideLabel(qt(cell), row == 0 ? Look::instance().of(Tone::serving) : QColor(),
                                 row == 0 || at == 0, row == 0 ? 0.75 : 0.9);
      label->setAlignment(Qt::AlignLeft | Qt::AlignTop);
      grid->addWidget(label, row, at);
      grid->setColumnStretch(at, std::max(grid->columnStretch(at), static_cast<int>(cell.size()) + 10));
      ++at;
    }
    if (&cells == &rows.back()) break;
    auto* rule = new QWidget;
    rule->setBackgroundRole(QPalette::Mid);
    rule->setAutoFillBackground(true);
    rule->setFixedHeight(1);
    grid->addWidget(rule, row + 1, 0, 1, -1);
    row += 2;
  }
}

// The address is shown too, because a class cannot click on a projector.
void addReading(QVBoxLayout& card, const lesson::Reading& reading, int number) {
  auto* link = new SlideButton(QStringLiteral("reading-%1").arg(number), {}, qt(reading.title));
  link->setAccessibleDescription(QObject::tr("Opens in your browser"));
  QObject::connect(link, &QAbstractButton::clicked, link,
                   [url = QUrl(qt(reading.url))] { QDesktopServices::openUrl(url); });
  card.addWidget(link);
  if (!reading.about.empty()) card.addWidget(slideLabel(qt(reading.about), {}, false, 0.8));
  // A zero-width space lets a long address wrap.
  const QString address = qt(reading.url).replace(u'/', QStringLiteral("/\u200B"));
  card.addWidget(slideLabel(address, Look::instance().quietInk(), false, 0.6));
}

void addControl(QVBoxLayout& column, LessonScript& script, std::size_t index) {
  const lesson::Control& control = script.step().task.controls[index];
  const std::size_t current = script.attempt().options[index];
  const QString key = QString::number(index + 1);
  if (control.is_command) {
    addSlideButton(column, script, "control-" + key, key, qt(control.label), [&script, index, current] {
      script.setOption(index, 1 - current);
    })->setSelected(current != 0);
    return;
  }
  column.addWidget(
      slideLabel(QObject::tr("%1 (key %2)").arg(qt(control.label), key), Look::instance().quietInk(), false, 0.8));
  constexpr std::size_t kCharactersInRow = 30, kCharactersOfFrame = 3;
  QHBoxLayout* row = nullptr;
  std::size_t used = 0;
  for (std::size_t option = 0; option < control.options.size(); ++option) {
    const std::size_t needed = control.options[option].size() + kCharactersOfFrame;
    used += needed;
    if (row == nullptr || used > kCharactersInRow) {
      column.addLayout(row = new QHBoxLayout);
      used = needed;
    }
    const QString text = qt(control.options[option]);
    SlideButton* button = addSlideButton(*row, script, QStringLiteral("control-%1-%2").arg(key).arg(option + 1), {},
                                         text, [&script, index, option] { script.setOption(index, option); });
    button->setSelected(option == current);
    button->setAccessibleName(QStringLiteral("%1: %2").arg(qt(control.label), text));
  }
}

}  // namespace

QString answerText(const lesson::Question& question) {
  QStringList right;
  for (const lesson::Choice& choice : question.choices)
    if (choice.is_right) right << qt(choice.text);
  return right.isEmpty() ? QObject::tr("none of these") : right.join(QLatin1String("; "));
}

void showTitle(FittedBox& box, const LessonScript& script) {
  const lesson::Lesson& whole = script.lesson();
  const QString context = script.index() > 0  ? qt(whole.title)
                          : whole.minutes > 0 ? QObject::tr("Lesson · %1 minutes").arg(whole.minutes)
                                              : QObject::tr("Lesson");
  QVBoxLayout& column = box.begin();
  column.addStretch(1);
  column.addWidget(slideLabel(context, Look::instance().of(Tone::serving), true, 0.6));
  column.addWidget(slideLabel(qt(script.step().title), {}, true, 1.4));
  column.addWidget(slideLabel(qt(script.step().say), Look::instance().quietInk(), false, 0.78));
  column.addStretch(1);
  box.finish();
}

void showCard(FittedBox& box, const lesson::Step& step, const QString& introduction, const QString& pointsHeading) {
  const Look& look = Look::instance();
  QVBoxLayout& column = box.begin();
  column.addStretch(1);
  if (!introduction.isEmpty()) column.addWidget(slideLabel(introduction));
  if (!step.points.empty() && !pointsHeading.isEmpty())
    column.addWidget(slideLabel(pointsHeading, look.quietInk(), true, 0.75));
  int number = 0;
  for (const std::string& point : step.points) {
    QVBoxLayout& card = addSlideCard(column);
    auto* row = new QHBoxLayout;
    card.addLayout(row);
    QLabel* ordinal = slideLabel(QStringLiteral("%1 ").arg(++number), look.of(Tone::serving), true);
    ordinal->setAlignment(Qt::AlignTop);
    row->addWidget(ordinal, 1);
    const std::size_t colon = point.find(": orrery ");
    row->addWidget(slideLabel(qt(point.substr(0, colon))), 24);
    if (colon == std::string::npos) continue;
    QLabel* command = slideLabel(qt(point.substr(colon + 2)), {}, false, 0.68);
    command->setObjectName(QStringLiteral("command"));
    command->setFont(QFont(look.figures().family()));
    card.addWidget(command);
  }
  for (const lesson::Reading& reading : step.readings) addReading(addSlideCard(column), reading, ++number);
  if (!step.table.empty()) addTable(addSlideCard(column), step.table);
  column.addStretch(1);
  box.finish();
}

void showQuestion(FittedBox& box, LessonScript& script) {
  const lesson::Question& question = script.step().question;
  const Look& look = Look::instance();
  const bool isOpen = script.isOpen(), isJudged = !isOpen && !script.isPlaying();
  QVBoxLayout& column = box.begin();
  if (isOpen && script.isPlaying()) return box.finish();
  column.addWidget(slideLabel(qt(question.text), {}, true));
  if (question.is_multiple) column.addWidget(slideLabel(QObject::tr("Choose all that apply."), look.quietInk()));
  // Many short choices stand in two columns.
  const bool arePaired = question.choices.size() > 6 &&
                         std::ranges::all_of(question.choices, [](const auto& one) { return one.text.size() <= 12; });
  QHBoxLayout* row = nullptr;
  // The number of a key would be read as part of a numeric choice.
  const bool hasNumbers =
      std::ranges::any_of(question.choices, [](const auto& one) { return one.text.find_first_of("0123456789") == 0; });
  QStringList feedback;
  for (std::size_t i = 0; i < question.choices.size(); ++i) {
    const lesson::Choice& choice = question.choices[i];
    const bool isChosen = script.chosen().contains(i), isMarked = isJudged && (isChosen || choice.is_right);
    const QString key = QString::number(i + 1);
    if (!arePaired || i % 2 == 0) column.addLayout(row = new QHBoxLayout);
    const QString sign = isMarked     ? QString(QChar(choice.is_right ? 0x2713 : 0x2717))
                         : hasNumbers ? QStringLiteral(" ")
                                      : key;
    SlideButton* button =
        addSlideButton(*row, script, "choice-" + key, sign, qt(choice.text), [&script, i] { script.choose(i); });
    row->setStretchFactor(button, 1);
    button->setSelected(isChosen);
    button->setEnabled(isOpen);
    if (!isMarked) continue;
    button->setInk(choice.is_right ? rightInk() : wrongInk());
    button->setAccessibleDescription(choice.is_right ? QObject::tr("right") : QObject::tr("wrong"));
    if (isChosen && !choice.feedback.empty()) feedback << qt(choice.feedback);
  }
  if (isOpen && question.is_multiple)
    addSlideButton(column, script, QStringLiteral("check"), {}, QObject::tr("Check"), [&script] { script.next(); });
  if (!isOpen && !isJudged) column.addWidget(slideLabel(QObject::tr("Watch what happens."), look.quietInk()));
  if (isJudged) {
    const bool isRight = script.isChoiceRight(), isUnanswered = script.chosen().empty();
    const QString correctness = isUnanswered ? QObject::tr("Answer: %1").arg(answerText(question))
                                : isRight    ? QObject::tr("Right.")
                                             : QObject::tr("Not quite.");
    column.addWidget(slideLabel(correctness, isRight || isUnanswered ? rightInk() : wrongInk(), true));
    for (const QString& text : feedback) column.addWidget(slideLabel(text));
  }
  column.addStretch(1);
  box.finish();
}

void showTask(FittedBox& box, LessonScript& script) {
  const lesson::Task& task = script.step().task;
  QVBoxLayout& column = box.begin();
  column.addWidget(slideLabel(QObject::tr("Try it"), {}, true));
  for (std::size_t i = 0; i < task.controls.size(); ++i) addControl(column, script, i);
  column.addSpacing(12);
  if (script.isPlaying())
    column.addWidget(slideLabel(QObject::tr("Running…"), Look::instance().quietInk(), true, 0.85));
  else if (script.isOpen())
    column.addWidget(slideLabel(QObject::tr("✗ The goal is not met yet."), wrongInk(), true, 0.85));
  else
    column.addWidget(slideLabel(QObject::tr("✓ The goal is met."), rightInk(), true, 0.85));
  if (script.isHintShown())
    column.addWidget(slideLabel(QObject::tr("Hint: %1").arg(qt(task.hint))));
  else if (!task.hint.empty() && (script.isOpen() || script.isPlaying()))
    addSlideButton(column, script, QStringLiteral("hint"), QStringLiteral("H"), QObject::tr("Show a hint"),
                   [&script] { script.showHint(); });
  column.addStretch(1);
  box.finish();
}

}  // namespace orrery::gui
