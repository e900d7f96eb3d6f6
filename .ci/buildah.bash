# shellcheck shell=bash
# shellcheck disable=SC2154 # The caller sets $work and $log.
# Builds container images without a container engine or a registry. Source this file after common.bash.

# Keeps the images and the build cache in the temporary directory, and any mounts in a namespace of their own.
buildah() {
  TMPDIR=$work BUILDAH_ISOLATION=chroot unshare --mount \
    buildah --root "$work/storage" --runroot "$work/run" --storage-driver vfs "$@"
}

# Creates localhost/base from a minimal Debian system.
create_base_image() {
  local base files
  base=$(buildah from scratch)
  files=$(buildah mount "$base")
  rmdir -- "$files"
  create_root "$files"
  buildah config --env PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin "$base"
  buildah commit --quiet --rm "$base" localhost/base >/dev/null
}

# Usage: build_image TAG OPTION... DIRECTORY
# Builds packaging/Dockerfile of DIRECTORY on localhost/base. Only Docker's image format has a health check.
build_image() {
  buildah build --format docker --pull-never --file "${*: -1}/packaging/Dockerfile" --tag "$1" \
    --build-arg BASE_IMAGE=localhost/base "${@:2}" >"$log" 2>&1 || fail "the image could not be built"
}
