# Publishes the book to GitHub Pages on every push to `main`, with the manual under `manual/`.
# Before the first run, set Settings → Pages → Source to "GitHub Actions".
name: Pages
on:
  push:
    branches: [main]
  workflow_dispatch:
permissions:
  contents: read
concurrency:
  group: pages
  cancel-in-progress: false
jobs:
  build:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    permissions:
      contents: read
      pages: read
    steps:
      - uses: actions/checkout@v7
        with:
          # The generator reads the pages' Git history.
          fetch-depth: 0
      - id: pages
        uses: actions/configure-pages@v6
      - name: Install the toolchain in rust-toolchain.toml
        run: rustup toolchain install
      - name: Cache compiled dependencies
        uses: Swatinem/rust-cache@v2
      # The profile applies only to the generator. The demos are optimized.
      - run: cargo build --profile quick --locked --package site-gen
      - run: bash .ci/book target/quick/site-gen dist "$BASE_URL"
        env:
          BASE_URL: ${{ steps.pages.outputs.base_url }}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist
  deploy:
    needs: build
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
