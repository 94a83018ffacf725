# Publishes the site to GitHub Pages on every push to `main`.
# Before the first run, set Settings → Pages → Source to "GitHub Actions",
# and set SITE_GEN below to the URL of the site-gen repository.
name: Pages
on:
  push:
    branches: [main]
permissions:
  contents: read
  pages: write
  id-token: write
env:
  SITE_GEN: https://github.com/OWNER/REPOSITORY
jobs:
  publish:
    runs-on: ubuntu-latest
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/checkout@v4
      - uses: actions/cache@v4
        with:
          path: ~/.cargo/bin
          key: site-gen
      - run: command -v site-gen || cargo install --locked --git "$SITE_GEN" site-gen
      - run: site-gen build --base-url "https://${{ github.repository_owner }}.github.io/${{ github.event.repository.name }}/"
      - uses: actions/upload-pages-artifact@v3
        with:
          path: dist
      - id: deployment
        uses: actions/deploy-pages@v4
