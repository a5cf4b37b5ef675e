#include "views/editor/changed_file_bar.h"

#include <QBoxLayout>
#include <QFileInfo>

#include "views/common/elided_label.h"
#include "views/common/look.h"
#include "views/common/pill.h"
#include "views/common/shape_painter.h"
#include "views/editor/editor_desk.h"
#include "views/editor/scenario_editor.h"

namespace orrery::gui {

QWidget* makeChangedFileBar(EditorDesk& desk, QWidget* parent) {
  auto* bar = new QFrame(parent);
  bar->setObjectName(QStringLiteral("changedFile"));
  followLook(*bar, [bar] {
    bar->setStyleSheet(QStringLiteral("#changedFile { background: %1 }")
                           .arg(colourOf({picture::Ink::slow, 0, 0.18}).name(QColor::HexArgb)));
  });
  auto* row = new QHBoxLayout(bar);
  row->setContentsMargins(24, 6, 14, 6);
  auto* text = new ElidedLabel(bar);
  row->addWidget(text, 1);
  for (const auto& [label, act] : {std::pair(EditorDesk::tr("Reload"), &EditorDesk::reload),
                                   {EditorDesk::tr("Keep my version"), &EditorDesk::keepEdits}}) {
    auto* button = new Pill(label, Pill::Style::outlined, bar);
    QObject::connect(button, &Pill::clicked, &desk, act);
    row->addWidget(button);
  }
  bar->hide();
  QObject::connect(&desk, &EditorDesk::changed, bar, [&desk, bar, text] {
    bar->setVisible(desk.hasConflict());
    if (!desk.hasConflict()) return;
    text->setText(EditorDesk::tr("⚠ %1 has changed on disk, and you have edited it here. If you reload it, Undo "
                                 "brings your version back.")
                      .arg(QFileInfo(desk.editor()->draft().fileName()).fileName()));
  });
  return bar;
}

}  // namespace orrery::gui
