# Publishes the manual of main with GitHub Pages. In the repository's settings, the source of Pages has to be "GitHub Actions".
name: site
on:
  push:
    branches: [main]
permissions: {}
concurrency: site
jobs:
  build:
    runs-on: ubuntu-24.04
    permissions: {contents: read}
    steps:
    - uses: actions/checkout@v5
      with: {persist-credentials: false}
    - uses: actions/setup-node@v5
      with: {node-version: 26}
    - uses: mamba-org/setup-micromamba@v2
      with: {init-shell: none, post-cleanup: none}
    - run: npm ci --no-audit --no-fund
    - run: npm run site -- build
    - uses: actions/upload-pages-artifact@v4
      with: {path: dist/site}
  publish:
    needs: build
    runs-on: ubuntu-24.04
    permissions: {pages: write, id-token: write}
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
    - id: deployment
      uses: actions/deploy-pages@v4
