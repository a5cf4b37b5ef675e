// The column beside the stage while a system is edited: the document, what can be added to it, and the next step.
#pragma once

#include <optional>

#include <QWidget>

#include "builder/blocks.h"

class QGridLayout;
class QLabel;
class QScrollArea;
class QVBoxLayout;

namespace orrery::gui {

class SettingsCard;

class BlockPalette final : public QWidget {
  Q_OBJECT
 public:
  // `ofDocument` are buttons at the top, and `ofTests` tiles at the end. `moreKinds` follows the groups, and
  // `morePatterns` the patterns. `text` becomes its child.
  BlockPalette(const QList<QAction*>& ofDocument, QAction* moreKinds, QAction* morePatterns,
               const QList<QAction*>& ofTests, QWidget& text, QWidget* parent);

  // While the text is shown, it replaces the tiles, and the column is wider and can be resized.
  void followText();

  // The card replaces the tiles and the note until it closes.
  void showCard(SettingsCard& card);
  void setDocument(const QString& name, bool isModified);
  void setNote(const QString& note, bool isError = false);

 signals:
  // Positions are on the screen. A click or Return gives none.
  void dragged(QPoint position);
  void dropped(const orrery::gui::Block& block, std::optional<QPoint> position);

 protected:
  void paintEvent(QPaintEvent*) override;

 private:
  QGridLayout& addSection(QVBoxLayout& column, const QString& title);

  QLabel *name_, *note_;
  QWidget& text_;
  QScrollArea* tiles_;
  bool showsText_ = false, showsCard_ = false;
};

}  // namespace orrery::gui
