# build.py appends `nav`, from the contents in docs/README.md. Use only what MkDocs 1.4 and 1.6 share.
site_name: Orrery manual
docs_dir: pages
# A browser does not open index.html for a folder on a disk.
use_directory_urls: false
theme:
  name: null
  custom_dir: theme
  include_search_page: true
plugins: [search]
markdown_extensions:
  - toc: { permalink: "#", toc_depth: 3 }
  - codehilite: { guess_lang: false }
  - sane_lists
