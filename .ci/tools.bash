# shellcheck shell=bash
# shellcheck disable=SC2154 # common.bash sets $tool_cache.
# Installs the programs that the checks need, and finds out which checks this machine can run.

# Some tests need other programs. Each row lists a test tag, its Debian packages, and the commands that must exist.
# If a command is still missing after installation, the tests with that tag are skipped.
tools=(
  'go      golang                              go'         # writes the files that we import
  'office  libreoffice-calc-nogui              soffice'    # saves the spreadsheets that we export
  'strace  strace                              strace'     # makes the disk fail
  'nginx   nginx                               nginx'      # follows the links that we export
  'proxies nginx,apache2,haproxy,caddy,varnish,python3 nginx,apache2,haproxy,caddy,varnishd,python3' # reverse proxies
  'h2      python3-h2                          /usr/bin/python3' # a client that shows each frame
  'acme    pebble                              pebble,pebble-challtestsrv' # issues certificates
  'systemd systemd                             systemd-socket-activate,systemd-analyze' # pass sockets and check units
  'debian  dpkg                                dpkg'       # installs our package
  'monitoring prometheus,logrotate             promtool,logrotate' # check the alert rules and log rotation
  'curl    curl                                curl'       # runs the manual's examples
  'totp    oathtool                            oathtool'   # computes two-factor codes
  'bare    debootstrap                         debootstrap' # creates a minimal system
  'lint    shellcheck,pyflakes3                shellcheck,pyflakes3'
  'browser chromium,chromium-headless-shell    chromium'   # opens the dashboard
  'firefox firefox-esr                         firefox-esr' # runs the dashboard's main flows
  'cluster openjdk-17-jre-headless,iproute2    /usr/lib/jvm/*17*/bin/java' # runs Cassandra
  'image   buildah                             buildah'    # builds the container image
  'vm      qemu-system-x86                     qemu-system-x86_64' # runs systemd and Docker
)

# The tests with the tag s3 run against SeaweedFS and MinIO, which are installed from conda-forge.
seaweedfs_version=4.18
minio_version=2025.01.20.14.49.07
export PATH=$PATH:$tool_cache/seaweedfs-$seaweedfs_version/bin:$tool_cache/minio-server-$minio_version/bin

has_all() {
  local command
  for command in ${1//,/ }; do
    command -v "$command" >/dev/null || return 1
  done
}

install_tools() {
  install_debian_packages
  install_conda_package seaweedfs "$seaweedfs_version" weed
  install_conda_package minio-server "$minio_version" minio
}

# Usage: install_conda_package PACKAGE VERSION COMMAND
install_conda_package() {
  ! has_all "$3" || return 0
  if has_all micromamba; then
    micromamba create -y -q -p "$tool_cache/$1-$2" --override-channels -c conda-forge "$1=$2" || say "could not install: $1"
  else
    say "skipping $1: it is installed with micromamba, which is missing"
  fi
}

install_debian_packages() {
  local row packages package missing=()
  [ "$EUID" -eq 0 ] && has_all apt-get || return 0
  for row in "${tools[@]}"; do
    read -r _ packages _ <<<"$row"
    for package in ${packages//,/ }; do
      dpkg-query --show --showformat='${db:Status-Status}' "$package" 2>/dev/null | grep -qx installed || missing+=("$package")
    done
  done
  if [ "${#missing[@]}" -gt 0 ]; then
    # RUNLEVEL keeps the packages' own services from being started.
    { apt-get -qq update && RUNLEVEL=1 DEBIAN_FRONTEND=noninteractive apt-get -qq -y install "${missing[@]}"; } ||
      say "could not install: ${missing[*]}"
  fi
}

# A container can forbid mounting even for root.
can_mount() {
  [ "$EUID" -eq 0 ] && unshare --mount mount -t tmpfs -o size=1m tmpfs /mnt 2>/dev/null
}

# Sets $excluded to the tags of the tests that this machine cannot run.
find_excluded_tags() {
  local row tag commands
  excluded=none
  for row in "${tools[@]}" 'node - node,npm' 's3 - weed' 'minio - minio'; do
    read -r tag _ commands <<<"$row"
    if ! has_all "$commands"; then
      say "skipping the $tag checks, which need $commands"
      excluded+=,$tag
    fi
  done
  [ "$EUID" -eq 0 ] || excluded+=,debian
  if ! can_mount; then
    say "skipping the tests that mount a file system: mounting is not permitted"
    excluded+=,root
  fi
}

can_run() {
  local tag
  for tag; do
    [[ ,$excluded, != *,$tag,* ]] || return 1
  done
}
