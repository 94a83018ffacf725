site_name: Ferry
site_url: https://example.org/ferry/
use_directory_urls: false
nav:
  - index.md
  - Travel:
      - Prices: fares.md
      - routes.md
  - Operator: https://example.org/
exclude_docs: |
  /internal/
extra:
  season: summer
plugins:
  - macros
  - redirects:
      redirect_maps:
        old.md: fares.md
markdown_extensions:
  - pymdownx.mark
  - pymdownx.arithmatex
  - pymdownx.snippets:
      base_path: [snippets]
  - toc:
      slugify: !!python/name:ferry.slugify
