// The programs that the user has chosen, with --node or in a file dialogue, for the file that is open. Every command
// that the window starts gets its --node options from here.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include <QObject>
#include <QStringList>

#include "parts/kit/program_report.h"

namespace orrery::gui {

struct RunOrder;

class ProgramChoices final : public QObject {
  Q_OBJECT
 public:
  struct Choice {
    QString path;
    std::string digest = {};  // when it was last run
  };
  // Gives the file for a group; empty if the user declines.
  using Chooser = std::function<QString(const QString& group)>;

  static ProgramChoices& instance();

  // Without one, a run whose program is not chosen fails with a hint.
  void setChooser(Chooser chooser) { chooser_ = std::move(chooser); }
  // The values of --node, for the next file that is opened and no other.
  void preset(const QStringList& bindings) { preset_ = bindings; }
  // Another file is opened: what was chosen so far is forgotten.
  void openAnother();
  // Asks for the group's program. False if the user declines.
  bool choose(const QString& group);

  // The options for the scenario's program groups. With `mayAsk` a dialogue may open, and events are handled meanwhile.
  QStringList argumentsFor(const RunOrder& order, bool mayAsk = true);
  QStringList argumentsForExperiment(const QString& subject);

  const std::map<QString, Choice>& chosen() const { return chosen_; }  // by group
  QStringList files() const;          // of the programs, with the modules that they import
  QStringList changedGroups() const;  // whose files differ from those that were last run
  bool differFrom(const std::vector<ProgramUse>& recorded) const;

 signals:
  void changed();

 private:
  QStringList arguments(const QString& subject, const std::vector<std::string>& groups, bool mayAsk);

  Chooser chooser_;
  QStringList preset_;
  QString subject_;  // that the choices belong to; empty until they are first used
  std::map<QString, Choice> chosen_;
};

}  // namespace orrery::gui
