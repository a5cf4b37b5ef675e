#include "models/glossary.h"

#include <algorithm>
#include <map>

#include <QRegularExpression>

#include "patterns/registry.h"

namespace orrery::gui {

namespace {

QStringList plainWords(const QString& text) {
  static const QRegularExpression between(QStringLiteral("[^a-z0-9]+"));
  return text.toLower().split(between, Qt::SkipEmptyParts);
}

std::map<QStringList, QString> glossary() {
  std::map<QStringList, QString> all;
  const auto add = [&](std::string_view name, const char* ending, std::string_view meaning) {
    const QString word = QString::fromUtf8(name);
    all[plainWords(word + ending)] = word + ": " + QString::fromUtf8(meaning);
  };
  // "waited" is a metric in "waited of shop", and a verb elsewhere.
  for (const Metric* metric : metrics())
    add(metric->name, metric->name.find('_') == std::string_view::npos ? " of" : "", metric->help);
  for (const Pattern* pattern : patterns())
    for (const Definition& term : pattern->terms)
      for (const char* ending : {"", "s"}) add(term.word, ending, term.means);
  return all;
}

}  // namespace

QStringList meaningsIn(const QString& text) {
  static const auto known = glossary();
  static const QRegularExpression quantile(QStringLiteral("^p[0-9]{2,}$"));
  const QStringList words = plainWords(text);
  QStringList meanings;
  for (qsizetype at = 0; at < words.size(); ++at) {
    if (words[at].contains(quantile)) meanings << QString::fromUtf8(kStatisticsHelp);
    // Backwards, a name comes before the shorter ones that it begins with.
    const auto found = std::find_if(known.rbegin(), known.rend(), [&](const auto& entry) {
      return words.mid(at, entry.first.size()) == entry.first;
    });
    if (found == known.rend()) continue;
    meanings << found->second;
    at += found->first.size() - 1;
  }
  meanings.removeDuplicates();
  return meanings;
}

}  // namespace orrery::gui
