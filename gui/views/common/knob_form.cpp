#include "views/common/knob_form.h"

#include <algorithm>
#include <cmath>

#include <QComboBox>
#include <QDoubleSpinBox>
#include <QGridLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QSignalBlocker>
#include <QSlider>
#include <QVBoxLayout>

#include "base/core/value_text.h"
#include "models/qt_text.h"
#include "views/common/look.h"
#include "views/common/pill.h"
#include "views/common/text_blocks.h"
#include "views/common/typed_value.h"

namespace orrery::gui {

namespace {

// Passes on what is not for the field: Undo and Redo belong to the document, and the wheel scrolls the form.
class KnobFieldFilter final : public QObject {
 public:
  explicit KnobFieldFilter(QWidget& field) : QObject(&field) {
    field.setFocusPolicy(Qt::StrongFocus);
    field.installEventFilter(this);
  }

  bool eventFilter(QObject* watched, QEvent* event) override {
    const auto* key = dynamic_cast<QKeyEvent*>(event);
    const bool passes = key != nullptr ? key->matches(QKeySequence::Undo) || key->matches(QKeySequence::Redo)
                                       : event->type() == QEvent::Wheel && !static_cast<QWidget*>(watched)->hasFocus();
    if (passes) event->ignore();
    return passes;
  }
};

// A spin box would silently return to its earlier value if the typed one is out of range.
void commitTypedFigure(QDoubleSpinBox& spin, QLabel& error) {
  QLineEdit* line = spin.findChild<QLineEdit*>();
  QObject::connect(&spin, &QDoubleSpinBox::editingFinished, &error, &QWidget::hide);
  const auto commit = [&spin, &error, line]() -> QWidget* {
    if (!line->isModified()) return nullptr;
    error.setVisible(!spin.hasAcceptableInput());
    if (!spin.hasAcceptableInput()) return &spin;
    line->setModified(false);
    spin.interpretText();
    return nullptr;
  };
  const auto drop = [&spin, &error] {
    const QSignalBlocker quiet(spin);
    spin.setValue(spin.value());
    error.hide();
  };
  commitBeforeActions(spin, {commit, drop});
}

}  // namespace

KnobForm::KnobForm(QString effect, QWidget* parent) : QWidget(parent), effect_(std::move(effect)) {
  setAccessibleName(tr("Settings"));
  auto* column = new QVBoxLayout(this);
  column->setContentsMargins(0, 0, 0, 0);
}

void KnobForm::setKnobs(const std::vector<editing::KnobValue>& knobs) {
  for (const editing::KnobValue& knob : knobs) {
    values_[qt(knob.knob.path)] = qt(knob.value);
    const auto scale = knob.knob.values.empty() ? editing::KnobScale::of(knob.knob, knob.parameter) : std::nullopt;
    QWidget* field = scale ? makeRange(knob, *scale) : makeChoice(knob);
    field->setEnabled(knob.missing.empty());
    const QString name = qt(knob.knob.label);
    auto* label =
        new QLabel(withoutMnemonic(knob.missing.empty() ? name : tr("%1 (no %2)").arg(name, qt(knob.missing))));
    label->setWordWrap(true);
    label->setBuddy(field);
    for (QWidget* part : {static_cast<QWidget*>(label), field}) {
      part->setToolTip(hint(knob));
      layout()->addWidget(part);
    }
  }
}

void KnobForm::turn(const QString& path, const QString& value) {
  if (std::exchange(values_[path], value) != value) emit turned(path, value);
}

QString KnobForm::hint(const editing::KnobValue& knob) const {
  QStringList lines{qt(knob.knob.path)};
  if (knob.parameter != nullptr && !knob.parameter->help.empty()) lines << qt(knob.parameter->help);
  if (!knob.knob.low.empty())
    lines << tr("from %1 to %2").arg(qt(in_prose(knob.knob.low)), qt(in_prose(knob.knob.high)));
  if (!knob.missing.empty()) {
    lines << tr("disabled: this configuration has no %1").arg(qt(knob.missing));
    return lines.join(QLatin1Char('\n'));
  }
  if (!knob.isGiven) lines << tr("default value: not set in the scenario");
  lines << tr("Changing the value %1").arg(effect_);
  return lines.join(QLatin1Char('\n'));
}

QWidget* KnobForm::makeChoice(const editing::KnobValue& knob) {
  auto* choice = new QComboBox(this);
  new KnobFieldFilter(*choice);
  choice->setAccessibleName(qt(knob.knob.label));
  choice->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
  choice->setMinimumContentsLength(8);
  QStringList values;
  for (const std::string& value : knob.knob.values) values << qt(value);
  if (values.isEmpty()) values << qt(knob.knob.low) << qt(knob.knob.high);
  // The scenario's value may be none of the choices.
  if (!knob.value.empty() && !values.contains(qt(knob.value))) values.prepend(qt(knob.value));
  for (const QString& value : values) choice->addItem(valueInWords(value.toStdString()), value);
  choice->setCurrentIndex(choice->findData(qt(knob.value)));
  connect(choice, &QComboBox::activated, this,
          [this, choice, path = qt(knob.knob.path)] { turn(path, choice->currentData().toString()); });
  return choice;
}

QWidget* KnobForm::makeRange(const editing::KnobValue& knob, const editing::KnobScale& scale) {
  auto* box = new QWidget(this);
  auto* line = new QGridLayout(box);
  line->setContentsMargins(0, 0, 0, 6);
  line->setHorizontalSpacing(14);
  line->setVerticalSpacing(0);
  constexpr int kSteps = 1000;
  auto* slider = new QSlider(Qt::Horizontal, box);
  slider->setRange(0, kSteps);
  slider->setPageStep(kSteps / 10);
  slider->setSingleStep(kSteps / 100);
  // One change for one movement of the hand.
  slider->setTracking(false);
  slider->setAccessibleName(tr("%1, slider").arg(qt(knob.knob.label)));
  auto* spin = new QDoubleSpinBox(box);
  spin->setLocale(QLocale::c());
  spin->setKeyboardTracking(false);
  spin->setSuffix(QString::fromStdString((scale.unit().empty() || scale.unit() == "%" ? "" : " ") + scale.unit()));
  spin->setSingleStep(scale.step());
  spin->setAccessibleName(qt(knob.knob.label));
  for (QWidget* field : {static_cast<QWidget*>(slider), static_cast<QWidget*>(spin)}) new KnobFieldFilter(*field);
  box->setFocusProxy(spin);
  auto* low = new QLabel(qt(in_prose(knob.knob.low)), box);
  auto* high = new QLabel(qt(in_prose(knob.knob.high)), box);
  for (QLabel* end : {low, high}) end->setForegroundRole(QPalette::PlaceholderText);
  followLook(*box, [spin, low, high] {
    for (QLabel* end : {low, high}) end->setFont(Look::instance().words(11));
    spin->setFixedWidth(QFontMetrics(Look::instance().words()).horizontalAdvance(QStringLiteral("10000 kbit/s")) + 36);
  });
  line->addWidget(slider, 0, 0, 1, 2);
  line->addWidget(low, 1, 0);
  line->addWidget(high, 1, 1, Qt::AlignRight);
  line->addWidget(spin, 0, 2, 2, 1, Qt::AlignTop);
  QLabel* error =
      makeTextLabel(tr("Enter a value from %1 to %2.").arg(low->text(), high->text()), picture::Ink::refusing);
  line->addWidget(error, 2, 0, 1, 3);
  error->hide();
  commitTypedFigure(*spin, *error);
  const std::optional<double> read = scale.read(knob.value);
  const double present = read.value_or(scale.low());
  spin->setDecimals(scale.decimalsOf(present));
  // The scenario's value may lie outside of the knob's range.
  spin->setRange(std::min(scale.low(), present), std::max(scale.high(), present));
  spin->setValue(present);
  // At its lowest figure the field shows this instead.
  spin->setSpecialValueText(read ? QString() : QStringLiteral("–"));
  slider->setValue(qRound((present - scale.low()) / (scale.high() - scale.low()) * kSteps));
  const QString path = qt(knob.knob.path);
  connect(spin, &QDoubleSpinBox::valueChanged, this,
          [this, scale, path](double figure) { turn(path, qt(scale.text(figure))); });
  // While it is dragged the figure goes along.
  connect(slider, &QSlider::sliderMoved, spin, [spin, scale](int position) {
    const QSignalBlocker quiet(spin);
    spin->setValue(scale.low() + (scale.high() - scale.low()) * position / kSteps);
  });
  connect(slider, &QSlider::valueChanged, this, [this, scale, path](int position) {
    const double exact = scale.low() + (scale.high() - scale.low()) * position / kSteps;
    const double figure = scale.low() + std::round((exact - scale.low()) / scale.step()) * scale.step();
    turn(path, qt(scale.text(std::clamp(figure, scale.low(), scale.high()))));
  });
  return box;
}

}  // namespace orrery::gui
