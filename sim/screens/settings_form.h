// The settings of one item as parts: which are shown, with their labels, help and errors.
#pragma once

#include <map>
#include <set>
#include <string>

#include "screens/part.h"
#include "study/builder/part_form.h"

namespace orrery::screens {

class SettingsForm {
 public:
  // Gives a button to stand beside the field's help, or nothing.
  using FieldTool = std::function<std::optional<Part>(const builder::PartForm&, const editing::SettingField&)>;

  struct Refusal {
    std::string entered, error;
  };

  // A field's id is this, followed by its path.
  static constexpr std::string_view kFieldId = "field/";
  // The id of the field that filters the others.
  static constexpr std::string_view kFilterId = "filter";

  Parts fields(const builder::PartForm& form, const FieldTool& tool);
  // Nothing if all fields are main ones.
  std::optional<Part> more_button(const builder::PartForm& form);

  void set_filter(std::string words) { filter_ = std::move(words); }
  // The field keeps the entered text, and shows the error.
  void refuse(const std::string& path, Refusal refusal) { refusals_[path] = std::move(refusal); }
  // Forgets the field's refusal, and returns it.
  std::optional<Refusal> take_refusal(const std::string& path);

 private:
  Parts fields_within(const editing::SettingField* section, const builder::PartForm& form, const FieldTool& tool) const;
  Part field_part(const editing::SettingField& field, std::size_t omitted, const builder::PartForm& form,
                  const FieldTool& tool) const;

  bool shows_all_ = false;
  std::string filter_;
  std::set<std::string> main_;  // a field stays when its value is removed
  std::map<std::string, Refusal> refusals_;
};

}  // namespace orrery::screens
