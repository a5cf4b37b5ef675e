// What the scene does not say in words.
#pragma once

#include <QLabel>

namespace orrery::gui {

class StageLegend final : public QLabel {
  Q_OBJECT
 public:
  explicit StageLegend(QWidget* parent = nullptr);
  // The lines that contain the text; capitals do not count.
  void showOnly(const QString& text);
};

}  // namespace orrery::gui
