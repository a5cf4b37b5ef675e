// Asks which setting a batch varies, over which values and seeds, and whether it searches for a limit.
#pragma once

#include <QWidget>

#include "models/variations.h"

class QComboBox;
class QLineEdit;
class QSpinBox;

namespace orrery::gui {

class VariationForm final : public QWidget {
  Q_OBJECT
 public:
  // `root` is the scenario's tree, as from treeOf().
  VariationForm(const Scenario& scenario, const YamlNode& root, QWidget* parent);

  void choose(const QString& path);
  QString path() const;
  QString values() const;
  int seeds() const;
  // Of `orrery batch`: the measures, and the target of a search.
  QStringList options() const;

 signals:
  void entered();

 private:
  void suggestValues();
  void chooseTyped();

  std::vector<Variation> variations_;
  std::vector<Target> targets_;
  std::vector<std::string> measures_;  // empty: those of the scenario's result
  QComboBox *setting_, *question_, *target_;
  QLineEdit* values_;
  QSpinBox* seeds_;
};

}  // namespace orrery::gui
