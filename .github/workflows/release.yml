# A tag such as v1.2.3 publishes that version to npm, with a provenance statement, and creates a GitHub release with the SBOM.
# Publishing needs no token: the settings of the npm package name this workflow as a trusted publisher. npm allows that
# only for a package that exists, so the first release needs a step by hand (CONTRIBUTING.md).
name: release
on:
  push:
    tags: ['v*.*.*']
permissions: {}
jobs:
  # The suites of the gate, and kind-examples, which runs the official images.
  gate:
    uses: ./.github/workflows/gate.yml
    permissions: {contents: read}
  # The files that have waited longest. Their turn depends on the date, so the release does not wait for them.
  pool:
    uses: ./.github/workflows/pool.yml
    permissions: {contents: read}
  publish:
    needs: [gate]
    runs-on: ubuntu-24.04
    environment: npm
    permissions: {contents: write, id-token: write, packages: write}
    steps:
    - uses: actions/checkout@v5
    - uses: actions/setup-node@v5
      with: {node-version: 26}
    - name: The tag is the version of the package
      run: test "$GITHUB_REF_NAME" = "v$(node -p "require('./package.json').version")"
    - name: The changelog has what this version brings
      run: |
        awk -v heading="## ${GITHUB_REF_NAME#v}" '/^## / { found = $0 == heading; next } found' CHANGELOG.md > "$RUNNER_TEMP/release-notes.md"
        grep -q . "$RUNNER_TEMP/release-notes.md"
    # Fails before anything is pushed if the first version has not been published by hand.
    - run: npm view cdk8s-stateful version
    - run: npm ci --no-audit --no-fund
    # Fails if the status page shows the results of another release.
    - run: test "$GITHUB_REF_NAME" = "v$(node -p "require('./test/results.json').version")"
    - run: npm sbom --omit dev --sbom-format cyclonedx > "$RUNNER_TEMP/sbom.cdx.json"
    - uses: docker/setup-qemu-action@v3
    - uses: docker/setup-buildx-action@v3
    # The images for PostgreSQL with failover. They come before the package, which cannot be published twice.
    - run: |
        docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<< "$GH_TOKEN"
        for tag in 17-trixie 18-trixie; do
          image="ghcr.io/$GITHUB_REPOSITORY_OWNER/postgres-patroni:$tag-$GITHUB_REF_NAME"
          docker buildx build --platform linux/amd64,linux/arm64 --build-arg TAG="$tag" --tag "$image" --push integrations/patroni
        done
      env:
        GH_TOKEN: ${{ github.token }}
    # npm shows the README of the package.
    - run: node projenrc/published.js
    - run: npm publish --provenance --access public
    - run: gh release create "$GITHUB_REF_NAME" "$RUNNER_TEMP/sbom.cdx.json" --verify-tag --notes-file "$RUNNER_TEMP/release-notes.md"
      env:
        GH_TOKEN: ${{ github.token }}
    # Workflows that use the action as @v1 get its newest release.
    - run: git push --force origin "HEAD:refs/tags/${GITHUB_REF_NAME%%.*}"
    # The first release changes the pages of main, too. Later ones find nothing to change.
    - run: |
        git fetch origin main && git checkout --force FETCH_HEAD && node projenrc/published.js
        git diff --quiet && exit
        git -c user.name='github-actions[bot]' -c user.email='41898282+github-actions[bot]@users.noreply.github.com' commit -am 'Install from npm'
        git push origin HEAD:main
