#include "models/glossary.h"

#include <algorithm>

#include <QRegularExpression>

#include "parts/kit/metric.h"
#include "scenario/reference/lookup.h"
#include "scenario/reference/words.h"

namespace orrery::gui {

namespace {

// The metric with this name, or else the glossary terms. A single word is often ordinary English, so it must be a
// term's own name, and it is a metric only before "of": "waited of shop".
QStringList definitionsOf(const QStringList& words, const QString& nextWord) {
  const std::string name = words.join(u' ').toStdString();
  QStringList definitions;
  for (const reference::Entry* entry : reference::named(name)) {
    const QString definition = QString::fromStdString(entry->name + ": " + entry->summary);
    if (entry->category == reference::Category::metric && (words.size() > 1 || nextWord == u"of")) return {definition};
    if (entry->category == reference::Category::term &&
        (words.size() > 1 || reference::search_key(entry->name) == reference::search_key(name)))
      definitions << definition;
  }
  return definitions;
}

}  // namespace

QStringList meaningsIn(const QString& text) {
  constexpr qsizetype kLongestName = 5;  // in words
  static const QRegularExpression quantile(QStringLiteral("^(p[0-9]{2,}|stddev)$"));
  QStringList words;
  for (const std::string& word : reference::split_words(text.toStdString())) words << QString::fromStdString(word);
  QStringList meanings;
  for (qsizetype at = 0; at < words.size(); ++at) {
    if (words[at].contains(quantile)) meanings << QString::fromUtf8(kStatisticsHelp);
    for (qsizetype length = std::min(kLongestName, words.size() - at); length > 0; --length) {
      const QStringList definitions = definitionsOf(words.mid(at, length), words.value(at + length));
      if (definitions.isEmpty()) continue;
      meanings << definitions;
      at += length - 1;
      break;
    }
  }
  meanings.removeDuplicates();
  return meanings;
}

}  // namespace orrery::gui
