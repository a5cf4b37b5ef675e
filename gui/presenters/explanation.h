// What a word means, as `orrery describe` says it.
#pragma once

#include <functional>

#include "presenters/child_command.h"

namespace orrery::gui {

// `tell` is called later, unless `asker` is gone by then. Of an unknown word the text names the nearest one.
inline void explainWord(const QString& program, const QString& word, QObject& asker,
                        std::function<void(const QString& text, bool isKnown)> tell) {
  auto* command = new ChildCommand(program);
  command->setParent(&asker);
  QObject::connect(command, &ChildCommand::finished, &asker,
                   [command, tell = std::move(tell)](const ChildCommand::Result& result) {
                     command->deleteLater();
                     tell((QString::fromUtf8(result.output) + result.errors).trimmed(), result.exitCode == 0);
                   });
  command->start({QStringLiteral("describe"), word});
}

}  // namespace orrery::gui
