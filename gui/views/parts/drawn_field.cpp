#include "views/parts/drawn_field.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QComboBox>
#include <QKeyEvent>
#include <QLineEdit>

#include "models/qt_text.h"
#include "scenario/editing/stepped_value.h"
#include "views/common/pill.h"
#include "views/common/setting_editor.h"
#include "views/common/text_blocks.h"
#include "views/common/typed_value.h"

namespace orrery::gui {

namespace {

// Decides which events belong to a field's control, and which to the window.
class FieldEvents final : public QObject {
 public:
  explicit FieldEvents(QWidget& control) : QObject(&control) { control.installEventFilter(this); }

 protected:
  bool eventFilter(QObject* watched, QEvent* event) override {
    // The wheel scrolls the form.
    if (event->type() == QEvent::Wheel) {
      event->ignore();
      return true;
    }
    if (event->type() != QEvent::ShortcutOverride) return false;
    const auto& press = static_cast<QKeyEvent&>(*event);
    const QLineEdit* line = lineOfEditor(static_cast<QWidget*>(watched));
    const bool hasModifier = (press.modifiers() & (Qt::ControlModifier | Qt::AltModifier)) != 0;
    // Undo is the document's, unless something has been typed.
    if (hasModifier && (press.key() != Qt::Key_Z || (line != nullptr && line->isModified()))) return false;
    event->setAccepted(!hasModifier && press.key() != Qt::Key_Escape &&
                       (press.key() < Qt::Key_F1 || press.key() > Qt::Key_F35));
    return true;
  }
};

class DrawnField final : public DrawnPart {
 public:
  DrawnField(const screens::Part& part, QWidget& parent, const PartActions& actions)
      : DrawnPart(part, new QWidget(&parent)),
        field_(part.field.value_or(editing::SettingField())),
        enter_([enter = actions.enter, id = qt(part.id)](const std::string& value, bool insists) {
          enter(id, value, insists);
        }),
        label_(makeTextLabel({}, picture::Ink::text, true)),
        control_(makeSettingEditor(field_)),
        below_(new QWidget(&widget())),
        parts_(*new QVBoxLayout(below_), actions) {
    const bool isSwitch = field_.parameter.type == ParameterType::section;
    auto* column = new QVBoxLayout(&widget());
    auto* row = new QHBoxLayout;
    for (QLayout* layout : std::initializer_list<QLayout*>{column, row, below_->layout()}) {
      layout->setContentsMargins(0, 0, 0, 0);
      layout->setSpacing(3);
    }
    column->setContentsMargins(0, scaledPixels(6), 0, 0);
    if (isSwitch) below_->layout()->setContentsMargins(scaledPixels(20), 0, 0, 0);
    row->addWidget(control_, isSwitch ? 0 : 1);
    isSwitch ? row->addWidget(label_, 1) : column->addWidget(label_);
    for (const int direction : {-1, 1}) row->addWidget(steppers_.emplace_back(makeStepper(direction)));
    column->addLayout(row);
    column->addWidget(below_);
    connectControl();
  }

  // A control that loses the focus as it is deleted must not report what was typed.
  ~DrawnField() override {
    if (QLineEdit* line = lineOfEditor(control_)) line->blockSignals(true);
  }

  void update(const screens::Part& part) override {
    const std::string before = std::exchange(field_, part.field.value_or(editing::SettingField())).value;
    label_->setText(qt(part.text));
    label_->setToolTip(Qt::convertFromPlainText(qt(part.tip), Qt::WhiteSpaceNormal));
    const QLineEdit* line = lineOfEditor(control_);
    const bool isBeingTyped = line != nullptr && line->isModified() && before == field_.value;
    if (!isBeingTyped && enteredIn(control_) != field_.value) showInEditor(control_, field_);
    int start = 0;
    for (Pill* stepper : steppers_) stepper->setVisible(!editing::steppedValue(field_, 1, start).empty());
    parts_.update(part.parts);
  }

 private:
  Pill* makeStepper(int direction) {
    auto* stepper = new Pill(direction < 0 ? QObject::tr("−") : QObject::tr("+"), Pill::Style::outlined, &widget());
    stepper->setFixedHeight(scaledPixels(28));
    markAsPartOfField(*stepper);
    stepper->setInk(picture::Ink::serving);
    stepper->setAccessibleName(
        (direction < 0 ? QObject::tr("Decrease %1") : QObject::tr("Increase %1")).arg(qt(field_.path)));
    stepper->setToolTip(stepper->accessibleName());
    QObject::connect(stepper, &Pill::clicked, stepper, [this, direction] { step(direction); });
    return stepper;
  }

  void connectControl() {
    new FieldEvents(*control_);
    const auto choose = [this] { enter_(enteredIn(control_), true); };
    if (auto* choice = qobject_cast<QComboBox*>(control_))
      QObject::connect(choice, &QComboBox::activated, choice, choose);
    if (auto* box = qobject_cast<QCheckBox*>(control_)) QObject::connect(box, &QCheckBox::clicked, box, choose);
    if (QLineEdit* line = lineOfEditor(control_))
      QObject::connect(line, &QLineEdit::editingFinished, line, [this, line] {
        const bool wasTyped = line->isModified();
        line->setModified(false);
        // Return in a field that still has its refused value insists on it.
        if (wasTyped || (line == control_ && line->hasFocus())) enter_(enteredIn(control_), !wasTyped);
      });
  }

  // The cursor chooses among several numbers of one value.
  void step(int direction) {
    QLineEdit* line = lineOfEditor(control_);
    editing::SettingField stepped = field_;
    stepped.value = enteredIn(control_);
    int at = line == nullptr || line->hasSelectedText() ? 0 : line->cursorPosition();
    stepped.value = editing::steppedValue(stepped, direction, at);
    if (stepped.value.empty()) return;
    showInEditor(control_, stepped);
    if (line != nullptr) line->setCursorPosition(at);
    enter_(stepped.value, false);
  }

  editing::SettingField field_;
  std::function<void(const std::string& value, bool insists)> enter_;
  QLabel* label_;
  QWidget *control_, *below_;
  std::vector<Pill*> steppers_;
  DrawnParts parts_;
};

}  // namespace

std::unique_ptr<DrawnPart> makeDrawnField(const screens::Part& part, QWidget& parent, const PartActions& actions) {
  return std::make_unique<DrawnField>(part, parent, actions);
}

void finishEntering(const QWidget& view) {
  for (QLineEdit* line : view.findChildren<QLineEdit*>())
    if (line->isModified()) emit line->editingFinished();
}

}  // namespace orrery::gui
