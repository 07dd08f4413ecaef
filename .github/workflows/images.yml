# Builds and starts the container images, from the archive in the caller's release-packages artifact. Each architecture
# has its own runner, because the Dockerfile runs the JVM to create the AOT caches.
name: Images

on:
  workflow_call:

permissions:
  contents: read

jobs:
  image:
    name: ${{ matrix.architecture }}
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 20
    strategy:
      fail-fast: false
      matrix:
        include:
          - {architecture: amd64, runner: ubuntu-24.04, file: image.tar}
          - {architecture: arm64, runner: ubuntu-24.04-arm, file: image-arm64.tar}
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: release-packages
      - name: Build and start the image
        run: |
          directory=$(basename latchkey-*.tar.gz .tar.gz)
          image=latchkey:${directory#latchkey-}
          tar -xzf "$directory.tar.gz"
          docker build -t "$image" "$directory"
          docker run -d --name latchkey --read-only --tmpfs /tmp:exec -e LATCHKEY_CLIENT_SIGN_IN_REQUIRED=false "$image"
          timeout 120 sh -c 'until docker exec latchkey latchkey status; do sleep 1; done' || { docker logs latchkey; exit 1; }
          docker exec latchkey latchkey lock check -- true
          docker save -o "$directory-${{ matrix.file }}" "$image"
      - uses: actions/upload-artifact@v7
        with:
          name: release-image-${{ matrix.architecture }}
          path: latchkey-*-${{ matrix.file }}
          retention-days: 1
