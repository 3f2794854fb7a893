# The configuration of Zensical. prepare.py adds the addresses of the site and the repository, and expands the navigation.
site_name: Anvil
site_description: S3-compatible object storage that you run yourself, from a laptop to a cluster.
copyright: Anvil is open source under the Apache License 2.0.

# A pattern stands for the pages that are not listed elsewhere. Pages from outside docs/ are in repository/.
nav:
  - Home: README.md
  - Tutorial:
      - tutorial/first-bucket.md
      - tutorial/undo.md
      - tutorial/three-machines.md
      - tutorial/*.md
      - examples/README.md
  - Guides:
      - Overview: operations/README.md
      - lists of operations/README.md
      - operations/*.md
  - Applications:
      - Overview: applications/README.md
      - applications/*.md
  - Explanations:
      - ARCHITECTURE.md
      - performance.md
      - The catalogue: CATALOGUE.md
      - The storage protocol: PROTOCOL.md
      - Model checking: models/README.md
      - INVARIANTS.md
      - Design decisions:
          - adr/README.md
          - adr/*.md
  - Reference:
      - Overview: reference/README.md
      - reference/commands.md
      - operations/settings.md
      - s3-compatibility.md
      - reference/http-api.md
      - reference/grpc.md
      - reference/*.md
      - repository/libs/client/README.md
      - GLOSSARY.md
  - Project:
      - repository/CHANGELOG.md
      - releases.md
      - repository/github/CONTRIBUTING.md
      - development/*.md
      - repository/github/SECURITY.md

theme:
  variant: classic
  logo: assets/favicon.svg
  favicon: assets/favicon.svg
  font: false
  palette:
    - media: "(prefers-color-scheme: light)"
      scheme: default
      primary: custom
      accent: custom
      toggle: {icon: material/weather-night, name: Switch to the dark theme}
    - media: "(prefers-color-scheme: dark)"
      scheme: slate
      primary: custom
      accent: custom
      toggle: {icon: material/weather-sunny, name: Switch to the light theme}
  features:
    - content.code.copy
    - navigation.footer
    - navigation.tabs
    - navigation.tabs.sticky
    - toc.follow
extra_css: [assets/site.css]

plugins:
  - search:
      separator: '[\s\-,:=\[\]()"`/]+'

markdown_extensions:
  - attr_list
  - md_in_html
  - tables
  - sane_lists
  - pymdownx.highlight
  - pymdownx.quotes: {callouts: true}
  - pymdownx.superfences:
      custom_fences:
        - name: mermaid
          class: mermaid
          format: !!python/name:pymdownx.superfences.fence_code_format
  - toc:
      permalink: true
      title: On this page
      toc_depth: 3
      # The same anchors as on GitHub.
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}
