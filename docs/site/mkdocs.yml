# The manual as a static site. `mkdocs build -f docs/site/mkdocs.yml` writes it to target/site; docs/CONTRIBUTING.md has the details.
site_name: Milena
# The pages stay where GitHub shows them. The hook adds them, and takes the navigation from docs/README.md.
docs_dir: theme
site_dir: ../../target/site
hooks: [manual.py]
use_directory_urls: false

strict: true
validation:
  omitted_files: warn
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn
not_in_nav: |
  /docs/decisions/0*
  /arquillian-tests/

theme:
  name: material
  font: false # The default loads fonts from another host.
  logo: web-admin/src/main/webapp/resources/milena/logo.svg
  favicon: web-admin/src/main/webapp/resources/milena/logo.svg
  palette:
    - {media: "(prefers-color-scheme: light)", scheme: default, primary: white}
    - {media: "(prefers-color-scheme: dark)", scheme: slate, primary: black}
  features: [navigation.tabs, navigation.sections, navigation.top, navigation.footer, search.highlight, content.code.copy]
extra:
  generator: false
extra_css: [manual.css]

plugins:
  - search:
      # A config key or metric name stays one word, so that a search for it does not match each of its parts.
      separator: '[\s\-/,:=()\[\]"`]+'

markdown_extensions:
  - tables
  - toc:
      permalink: true
      toc_depth: 3
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}} # as GitHub does
  - pymdownx.highlight
  - pymdownx.superfences:
      custom_fences:
        - {name: mermaid, class: mermaid, format: !!python/name:pymdownx.superfences.fence_code_format ''}
