// The screen "Import traces": what an import does, its progress, and then its report.
#pragma once

#include <optional>
#include <string>

#include "screens/part.h"
#include "screens/report.h"

namespace orrery::screens {

// The front end has the files, so it starts and stops each import, and tells the presenter about it.
class TraceImport {
 public:
  // What the front end is to do after a click. Closing the screen cancels an import.
  enum class Wish : std::uint8_t { try_example, choose_files, import_again, close, open_draft };

  // `has_example`: whether the front end has the shipped traces.
  explicit TraceImport(bool has_example) : has_example_(has_example) {}

  void on_start();
  // These take the lines of `orrery import --progress`, and its JSON. They are ignored unless an import is running.
  void on_progress(const Json& line);
  void on_report(const Json& report);
  void on_error(const std::string& why);
  void on_cancel() { is_running_ = false; }
  // By the id of a part of view(). There is no wish if that part is missing or disabled.
  std::optional<Wish> act(std::string_view id);

  bool is_running() const { return is_running_; }
  // Whether the next import is to keep the unknown words.
  bool keeps_names() const { return keeps_names_; }
  bool has_report() const { return !report_.is_null(); }
  const std::string& error() const { return error_; }
  // The draft's text, and the name that is suggested for its file.
  std::string scenario() const { return text_in(report_, "scenario"); }
  std::string file_name() const { return text_in(report_, "file_name"); }
  View view();

 private:
  Parts introduction() const;
  Parts report_parts() const;
  Part names_choice();
  Parts buttons();

  bool has_example_;
  bool is_running_ = false, keeps_names_ = false;
  Json progress_, report_;
  std::string error_;
  std::optional<Wish> wish_;
};

}  // namespace orrery::screens
