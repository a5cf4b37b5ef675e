#include "editing/completion.h"

#include <algorithm>

#include <QMap>
#include <QRegularExpression>

#include "core/form.h"
#include "models/qt_text.h"
#include "patterns/registry.h"
#include "scenario/language/language.h"
#include "services/calls/policies.h"

namespace orrery::gui {

namespace {

// Where a text ends, by its indentation and brackets: a parser refuses a text that is being written.
class TextOutline {
 public:
  explicit TextOutline(const QString& text) {
    const QStringList lines = text.split(u'\n');
    for (qsizetype i = 0; i < lines.size(); ++i) {
      const QString line = lines[i].section(u'#', 0, 0);
      if (i + 1 == lines.size() || !line.trimmed().isEmpty()) read(line);
    }
    isProse |= lines.back().contains(u'#');
  }

  QStringList path() const {
    QStringList keys;
    for (const Open& one : open_) keys << one.key;
    return keys;
  }

  bool isValue = false;             // of the last key of the path; otherwise a key under it comes next
  bool isProse = false;             // a comment, or a text of several lines
  QMap<QString, QString> kinds;     // by group
  const FaultVerb* verb = nullptr;  // of the latest fault

 private:
  struct Open {
    QString key;
    qsizetype column;
    int brackets;
  };

  void read(const QString& line) {
    static const QRegularExpression kIndentation("^ *(- +)?"), kToken(R"(([\w.-]+):(?: +([\w>|-]*)|$)|[][{},])");
    const QRegularExpressionMatch indentation = kIndentation.match(line);
    const qsizetype column = indentation.capturedLength();
    if (isProse && !open_.isEmpty() && column > open_.back().column) return;
    isProse = isValue = false;
    if (indentation.capturedLength(1) > 0) verb = nullptr;
    if (column == 0) brackets_ = 0;  // one that was left open
    if (brackets_ == 0) open_.removeIf([&](const Open& one) { return one.column >= column; });
    for (const QRegularExpressionMatch& token : kToken.globalMatch(line)) {
      const QString key = token.captured(1), value = token.captured(2), sign = token.captured();
      if (!key.isEmpty()) {
        if (std::exchange(isValue, true)) continue;
        open_ << Open{key, column, brackets_};
        isProse = value.startsWith(u'>') || value.startsWith(u'|');
        if (open_.size() == 3 && open_[0].key == u"system" && key == u"kind") kinds[open_[1].key] = value;
        if (verb == nullptr) verb = find_fault_verb(key.toStdString());
      } else if (sign == u"{" || sign == u"[") {
        ++brackets_;
        isValue = false;
      } else if (brackets_ > 0) {
        open_.removeIf([&](const Open& one) { return one.brackets >= brackets_; });
        if (sign != u",") --brackets_;
        isValue = false;
      }
    }
  }

  QList<Open> open_;
  int brackets_ = 0;
};

class Offers {
 public:
  Offers(const TextOutline& here, const TextOutline& whole) : here_(here), kinds_(whole.kinds) {
    if (!here.isProse) inSection(language::scenario, here.path(), nullptr);
  }
  QList<Completion> all;

 private:
  void offer(const QString& word, const QString& help) {
    const QString text = here_.isValue ? word : word + ": ";
    if (std::ranges::find(all, text, &Completion::text) == all.end()) all << Completion{text, help};
  }
  void offerGroups() {
    for (const QString& group : kinds_.keys()) offer(group, QObject::tr("a group of kind %1").arg(kinds_[group]));
  }
  void offerValues(const Parameter& parameter) {
    const QString help = qt(parameter.help);
    if (parameter.type == ParameterType::group_name) return offerGroups();
    if (parameter.type == ParameterType::boolean)
      for (const char* word : {"true", "false"}) offer(word, help);
    if (parameter.type == ParameterType::choice)
      for (const std::string_view word : choice_words(parameter)) offer(qt(word), help);
    if (parameter.forms != nullptr)
      for (const Form& form : parameter.forms->list)
        offer(qt(form.name), qt(arguments_text(form)) + "  " + qt(form.help));
    if (!parameter.default_text.empty()) offer(qt(parameter.default_text), QObject::tr("the default"));
  }

  void inParameters(const Parameters& parameters, const QStringList& path) {
    for (const Parameter& parameter : parameters) {
      const QStringList keys = qt(parameter.path).split(u'.');
      if (keys.mid(0, path.size()) != path) continue;
      if (here_.isValue && keys == path) offerValues(parameter);
      if (!here_.isValue && keys != path) offer(keys[path.size()], qt(parameter.help));
    }
  }

  // `own`: what a node kind, a verb or a call adds to the section's keys.
  void inSection(const language::Section& section, const QStringList& path, const Parameters* own) {
    const bool isFault = &section == &language::fault;
    if (isFault && here_.verb != nullptr) own = here_.verb->options;
    if (path.isEmpty()) {
      for (const language::Key& key : section.keys) offer(qt(key.name()), qt(key.parameter.help));
      if (isFault && here_.verb == nullptr)
        for (const FaultVerb& verb : fault_verbs()) offer(qt(verb.name.text()), qt(verb.help));
    } else if (const language::Key* key = section.find(path.front().toStdString())) {
      return behindKey(*key, path.mid(1));
    } else if (isFault && here_.isValue && find_fault_verb(path.back().toStdString()) != nullptr) {
      return offerGroups();
    }
    if (own != nullptr) inParameters(*own, path);
  }

  void behindKey(const language::Key& key, const QStringList& rest) {
    if (rest.isEmpty() && here_.isValue) return offerValuesOf(key);
    if (key.section == nullptr) return;
    if (key.shape != language::Shape::section_map) return inSection(*key.section, rest, nullptr);
    const bool isCall = key.section == &language::call;
    if (rest.isEmpty()) return isCall ? offerGroups() : void();
    if (rest.size() == 1 && here_.isValue) return;
    const NodeKind* kind =
        key.section == &language::group ? find_node_kind(kinds_.value(rest.front()).toStdString()) : nullptr;
    inSection(*key.section, rest.mid(1), isCall ? &call_policies : kind != nullptr ? kind->parameters : nullptr);
  }

  void offerValuesOf(const language::Key& key) {
    if (key.name() == "kind")
      for (const NodeKind& kind : node_kinds()) offer(qt(kind.name), qt(kind.help));
    if (key.name() == "metric")
      for (const Metric* metric : metrics()) offer(qt(metric->name), qt(metric->help));
    if (key.shape == language::Shape::selector || key.shape == language::Shape::link) offerGroups();
    if (key.shape == language::Shape::value) offerValues(key.parameter);
  }

  const TextOutline& here_;
  const QMap<QString, QString>& kinds_;
};

}  // namespace

Completions completionsAt(const QString& text, qsizetype cursor) {
  qsizetype begin = cursor;
  while (begin > 0 && (text[begin - 1].isLetterOrNumber() || QStringView(u"_-").contains(text[begin - 1]))) --begin;
  const QString typed = text.mid(begin, cursor - begin);
  Completions found{typed.size(), Offers(TextOutline(text.left(begin)), TextOutline(text)).all};
  found.all.removeIf([&](const Completion& one) { return !one.text.startsWith(typed); });
  return found;
}

}  // namespace orrery::gui
