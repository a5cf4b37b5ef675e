// What a word means, as `orrery describe` says it.
#pragma once

#include <functional>

#include <QProcess>

namespace orrery::gui {

// `tell` is called later, unless `asker` is gone by then. Of an unknown word the text names the nearest one.
inline void explainWord(const QString& program, const QString& word, QObject& asker,
                        std::function<void(const QString& text, bool isKnown)> tell) {
  auto* process = new QProcess;
  process->setProcessChannelMode(QProcess::MergedChannels);
  QObject::connect(process, &QProcess::finished, &asker, [process, tell = std::move(tell)](int exitCode) {
    tell(QString::fromUtf8(process->readAll()).trimmed(), exitCode == 0);
  });
  QObject::connect(process, &QProcess::finished, process, &QObject::deleteLater);
  QObject::connect(process, &QProcess::errorOccurred, process, &QObject::deleteLater);
  process->start(program, {QStringLiteral("describe"), word});
}

}  // namespace orrery::gui
