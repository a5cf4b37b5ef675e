#include "screens/settings_form.h"

#include <algorithm>

#include "base/core/form.h"
#include "base/text/ascii.h"

namespace orrery::screens {

namespace {

// The innermost one of the form; null if there is none.
const editing::SettingField* section_around(const editing::SettingField& field, const builder::PartForm& form) {
  const editing::SettingField* found = nullptr;
  for (const editing::SettingField& other : form.fields)
    if (other.parameter.type == ParameterType::section && field.path.starts_with(other.path + ".") &&
        (found == nullptr || other.path.size() > found->path.size()))
      found = &other;
  return found;
}

std::string path_in_words(std::string path) {
  std::ranges::replace_if(path, [](char letter) { return letter == '_' || letter == '.'; }, ' ');
  return path;
}

// Without the asides in parentheses.
std::string first_sentence_of(std::string help) {
  std::erase(help, '`');
  for (std::size_t from = 0; (from = help.find(" (")) != std::string::npos;)
    help.erase(from, std::min(help.find(')', from), help.size() - 1) + 1 - from);
  help.resize(std::min(help.size(), help.find(". ")));
  return ascii::capitalised(help) + (help.empty() || help.ends_with('.') ? "" : ".");
}

// The summary of a chosen form, such as a load-balancing algorithm, is the meaning of that form.
std::string short_help_of(const editing::SettingField& field, const builder::PartForm& form) {
  if (field.parameter.forms != nullptr)
    for (const Form& one : field.parameter.forms->list)
      if (one.name == field.value.substr(0, field.value.find(' '))) return first_sentence_of(std::string(one.help));
  std::string help = first_sentence_of(std::string(field.parameter.help));
  constexpr std::string_view kOwnName = "GROUP";
  for (std::size_t at = 0; field.path == "count" && (at = help.find(kOwnName, at)) != std::string::npos;
       at += form.title.size())
    help.replace(at, kOwnName.size(), form.title);
  return help;
}

}  // namespace

Parts SettingsForm::fields(const builder::PartForm& form, const FieldTool& tool) {
  for (const editing::SettingField& field : form.fields)
    if (field.isMain) main_.insert(field.path);
  if (!shows_all_) return fields_within(nullptr, form, tool);
  const editing::SettingField filter{std::string(kFilterId), {"", ParameterType::text, "", "", ""}, filter_};
  Parts parts{{.type = Part::Type::field, .text = "Find a setting", .id = filter.path, .field = filter}};
  if (filter_.empty()) {
    std::ranges::move(fields_within(nullptr, form, tool), std::back_inserter(parts));
    return parts;
  }
  for (const editing::SettingField& field : form.fields)
    if (path_in_words(field.path).find(path_in_words(ascii::lower(filter_))) != std::string::npos)
      parts.push_back(field_part(field, 0, form, tool));
  if (parts.size() == 1) parts.push_back(text("No setting has this name.", Shade::quiet));
  return parts;
}

Parts SettingsForm::fields_within(const editing::SettingField* section, const builder::PartForm& form,
                                  const FieldTool& tool) const {
  Parts parts;
  for (const editing::SettingField& field : form.fields) {
    if (section_around(field, form) != section || !(shows_all_ || main_.contains(field.path))) continue;
    Part& part = parts.emplace_back(field_part(field, section == nullptr ? 0 : section->path.size() + 1, form, tool));
    if (field.parameter.type == ParameterType::section && !field.value.empty())
      std::ranges::move(fields_within(&field, form, tool), std::back_inserter(part.parts));
  }
  return parts;
}

// The label lacks the first `omitted` characters of the path, which name the section above it.
Part SettingsForm::field_part(const editing::SettingField& field, std::size_t omitted, const builder::PartForm& form,
                              const FieldTool& tool) const {
  Part part{.type = Part::Type::field,
            .text = ascii::capitalised(field.label.empty() ? path_in_words(field.path.substr(omitted)) : field.label),
            .id = std::string(kFieldId) + field.path,
            .tip = editing::helpOf(field),
            .field = field};
  if (const auto refusal = refusals_.find(field.path); refusal != refusals_.end()) {
    const bool is_typed = field.choices.empty() || field.hasOpenChoices();
    if (is_typed) part.field->value = refusal->second.entered;
    part.parts.push_back(with_id(text(refusal->second.error, Shade::bad), "error/" + field.path));
  }
  Parts help{text(short_help_of(field, form), Shade::quiet)};
  if (std::optional<Part> beside = tool ? tool(form, field) : std::nullopt) help.push_back(*std::move(beside));
  part.parts.push_back(group(Part::Type::line, std::move(help)));
  return part;
}

std::optional<Part> SettingsForm::more_button(const builder::PartForm& form) {
  if (!shows_all_ && std::ranges::all_of(form.fields, &editing::SettingField::isMain)) return std::nullopt;
  return button("more-settings", shows_all_ ? "Fewer settings" : "More settings", {}, [this] {
    shows_all_ = !shows_all_;
    filter_.clear();
  });
}

std::optional<SettingsForm::Refusal> SettingsForm::take_refusal(const std::string& path) {
  const auto taken = refusals_.extract(path);
  return taken.empty() ? std::nullopt : std::optional(taken.mapped());
}

}  // namespace orrery::screens
