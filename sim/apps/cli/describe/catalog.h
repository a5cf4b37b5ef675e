// Prints catalog entries (scenario/reference/catalog.h) and other named things as two-column tables.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "apps/cli/common/console.h"
#include "scenario/reference/catalog.h"
#include "scenario/reference/products.h"

namespace orrery::cli {

// Like reference::entries_of(), but also for the categories that are read from files.
reference::Entries listed(reference::Category category);
reference::Entries all_listed();

// The name of each entry, and its summary followed by any names that Kubernetes has for it.
std::vector<CatalogEntry> summary_rows(const reference::Entries& entries);

// Prints nothing if there are no rows.
void print_entries(std::string_view title, const std::vector<CatalogEntry>& entries);
void print_products(std::span<const FollowedProduct> products);
void print_paragraph(std::string_view text, std::string_view indent = "  ");

}  // namespace orrery::cli
