name: Release

on:
  push:
    tags: ["v*.*.*"]

permissions:
  contents: read

concurrency:
  group: release

jobs:
  test:
    uses: ./.github/workflows/test.yml

  packages:
    needs: test
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    environment: release
    permissions:
      contents: read
      id-token: write # npm trusts this workflow instead of a token, and signs the provenance
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 26
          package-manager-cache: false
      - run: npm ci --ignore-scripts --no-audit --no-fund
      - run: node scripts/newest-node.ts
      # npm refuses a provenance unless `repository` names this repository. The README's links lead there too.
      - name: Check the version, and name the repository
        run: |
          for folder in packages/rediscue packages/client; do
            version=$(node --print "require('./$folder/package.json').version")
            if [ "v$version" != "$GITHUB_REF_NAME" ]; then
              echo "::error::The tag is $GITHUB_REF_NAME, but $folder has version $version."
              exit 1
            fi
            npm pkg set --workspace "$folder" repository.type=git "repository.directory=$folder" \
              "repository.url=git+$GITHUB_SERVER_URL/$GITHUB_REPOSITORY.git"
          done
      - run: node scripts/build.mjs
      # A version can be published only once, so a repeated run leaves out what is already there.
      - name: Publish
        run: |
          for name in @rediscue/client rediscue; do
            if [ -z "$(npm view "$name@${GITHUB_REF_NAME#v}" version 2> /dev/null)" ]; then
              npm publish --workspace "$name" --provenance --access public --ignore-scripts
            fi
          done

  bundles:
    needs: packages
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: write # makes the release
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 26
          package-manager-cache: false
      - run: npm ci --ignore-scripts --no-audit --no-fund
      - run: node scripts/build.mjs
      - run: sudo apt-get update && sudo apt-get install --yes libatomic1 libatomic1-arm64-cross
      - run: node scripts/bundle.ts linux-x64 linux-arm64 darwin-x64 darwin-arm64
      - name: Try the bundle for this machine
        run: |
          tar -xzf bundles/*-linux-x64.tar.gz -C "$RUNNER_TEMP"
          "$RUNNER_TEMP"/rediscue-*/bin/rediscue --version
      - name: Attach them to the release
        run: |
          gh release view "$GITHUB_REF_NAME" > /dev/null 2>&1 ||
            gh release create "$GITHUB_REF_NAME" --verify-tag --notes 'See CHANGELOG.md.'
          gh release upload "$GITHUB_REF_NAME" bundles/* --clobber
        env:
          GH_TOKEN: ${{ github.token }}

  image:
    needs: packages
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: read
      packages: write
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: docker/setup-qemu-action@96fe6ef7f33517b61c61be40b68a1882f3264fb8 # v4.2.0
        with:
          cache-image: false
      - uses: docker/setup-buildx-action@37fe631027851001ddb9b187196cc803df7f5f0e # v4.3.0
        with:
          cache-binary: false
      - uses: docker/login-action@4907a6ddec9925e35a0a9e82d7399ccc52663121 # v4.1.0
        with:
          registry: ghcr.io
          username: ${{ github.actor }}
          password: ${{ github.token }}
      - id: names
        uses: docker/metadata-action@dc802804100637a589fabce1cb79ff13a1411302 # v6.2.0
        with:
          images: ghcr.io/${{ github.repository }}
          tags: type=semver,pattern={{version}}
      - uses: docker/build-push-action@53b7df96c91f9c12dcc8a07bcb9ccacbed38856a # v7.3.0
        with:
          context: .
          platforms: linux/amd64,linux/arm64
          push: true
          provenance: mode=max
          sbom: true
          tags: ${{ steps.names.outputs.tags }}
          labels: ${{ steps.names.outputs.labels }}
