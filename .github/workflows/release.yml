# Tests and builds a version tag, and creates a draft release. A maintainer publishes it; see CONTRIBUTING.md.
name: Release

on:
  push:
    tags: ["v[0-9]+.[0-9]+.[0-9]+*"]

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/ci.yml

  draft:
    needs: test
    runs-on: ubuntu-latest
    timeout-minutes: 60
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 17
      - uses: actions/setup-node@v6
        with:
          node-version: 24
      - name: Build the packages and the Helm chart
        run: |
          version=${GITHUB_REF_NAME#v}
          printf '%s\n' "VERSION=$version" "OUT=$RUNNER_TEMP/release" >>"$GITHUB_ENV"
          bin/release "$version" --out "$RUNNER_TEMP/release" --url "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
      # With Docker, because only the Dockerfile can create the class archives.
      - name: Build and start the container image
        run: |
          tar -xzf "$OUT/latchkey-$VERSION.tar.gz" -C "$RUNNER_TEMP"
          docker build -t "latchkey:$VERSION" "$RUNNER_TEMP/latchkey-$VERSION"
          docker run -d --name latchkey --read-only --tmpfs /tmp:exec "latchkey:$VERSION"
          timeout 120 sh -c 'until docker exec latchkey latchkey status; do sleep 1; done' || { docker logs latchkey; exit 1; }
          cd "$OUT"
          docker save -o "latchkey-$VERSION-image.tar" "latchkey:$VERSION"
          sha256sum "latchkey-$VERSION-image.tar" >>SHA256SUMS
      - name: Create the draft release
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          options=(--draft --verify-tag --title "Latchkey $VERSION" --notes-file "$OUT/release-notes.md")
          if [[ $VERSION == *-* ]]; then options+=(--prerelease); fi
          mapfile -t files < <(find "$OUT" -maxdepth 1 -type f)
          gh release create "$GITHUB_REF_NAME" "${options[@]}" "${files[@]}"
