// The knobs of a scenario: each with its label, its value with the unit beside it, and the range or choice it has.
#pragma once

#include <map>
#include <vector>

#include <QWidget>

#include "scenario/editing/knob_scale.h"
#include "scenario/editing/knob_values.h"

namespace orrery::gui {

class KnobForm final : public QWidget {
  Q_OBJECT
 public:
  // `effect` ends the tool tips: "runs the scenario again".
  explicit KnobForm(QString effect, QWidget* parent = nullptr);

  // Call it once: each run has a form of its own.
  void setKnobs(const std::vector<editing::KnobValue>& knobs);

 signals:
  // By hand. The value is in the scenario language.
  void turned(const QString& path, const QString& value);

 private:
  QWidget* makeChoice(const editing::KnobValue& knob);
  QWidget* makeRange(const editing::KnobValue& knob, const editing::KnobScale& scale);
  // Emits turned() if the value is new.
  void turn(const QString& path, const QString& value);
  QString hint(const editing::KnobValue& knob) const;

  QString effect_;
  std::map<QString, QString> values_;  // by path
};

}  // namespace orrery::gui
