# shellcheck shell=bash
# Functions for the scripts in this directory. Source this file from the repository root.

# shellcheck disable=SC2034 # It has the programs and results that all checkouts share.
tool_cache=${XDG_CACHE_HOME:-$HOME/.cache}/goto-ci

say() {
  printf '.ci/%s: %s\n' "${0##*/}" "$1" >&2
}

# Prints the message and the server's log, if there is one, and exits.
fail() {
  say "$1"
  [ ! -s "${log:-}" ] || cat -- "$log" >&2
  exit 1
}

# Usage: await_server PID SECONDS
# Waits until the server that writes to $log accepts connections, and sets $address.
await_server() {
  local deadline=$((SECONDS + $2))
  until grep -qs '^Server listening at' "$log"; do
    kill -0 "$1" 2>/dev/null || fail "the server exited before it accepted connections"
    [ "$SECONDS" -lt "$deadline" ] || fail "the server did not start within $2 seconds"
    sleep 0.2
  done
  address=$(sed -n 's/.* cli: listening on //p' "$log")
}

# Usage: expect_redirect CODE URL
# Follows a short link on the server at $address. It uses only Bash, because a minimal system has no curl.
expect_redirect() {
  local location
  location=$(
    exec 3<>"/dev/tcp/${address%:*}/${address##*:}"
    printf 'GET /%s HTTP/1.1\r\nHost: %s\r\nConnection: close\r\n\r\n' "$1" "$address" >&3
    tr -d '\r' <&3 | sed -n 's/^[Ll]ocation: //p'
  ) || fail "could not request /$1 from $address"
  [ "$location" = "$2" ] || fail "/$1 redirects to \"$location\" instead of \"$2\""
}

# Prints why this machine cannot create and enter a minimal Debian system, or nothing if it can.
root_obstacle() {
  if [ "$EUID" -ne 0 ]; then
    echo "only root can create a minimal system"
  elif ! command -v debootstrap >/dev/null; then
    echo "debootstrap is not installed"
  elif ! unshare --mount --pid --fork --mount-proc true 2>/dev/null; then
    echo "unshare is missing or not permitted"
  fi
}

# Usage: create_root DIRECTORY
# Copies a minimal Debian system without Java to DIRECTORY. The original is created once in the temporary directory.
create_root() {
  local suite=bookworm cache=${TMPDIR:-/tmp}/goto-minimal-debian
  mkdir -m 700 -- "$cache" 2>/dev/null || true
  # Root runs the programs in this directory, and any user could have created it.
  [ -O "$cache" ] && [ ! -L "$cache" ] || fail "$cache is not a directory that belongs to root"
  (
    flock 9
    if [ ! -d "$cache/$suite" ]; then
      say "creating a minimal Debian system in $cache"
      rm -rf --one-file-system -- "$cache/new"
      umask 022
      # The namespace keeps an interrupted debootstrap from leaving its mounts behind.
      unshare --mount debootstrap --variant=minbase "$suite" "$cache/new" >"$cache/log" 2>&1 ||
        fail "debootstrap failed: $(tail -n 20 -- "$cache/log")"
      rm -f -- "$cache"/new/var/cache/apt/archives/*.deb
      mv -- "$cache/new" "$cache/$suite"
    fi
  ) 9>"$cache/lock"
  cp -a -- "$cache/$suite" "$1"
  cp --remove-destination /etc/hosts /etc/resolv.conf "$1/etc/"
}

# Usage: copy_jdk ROOT
# Installs the JDK in a minimal system. Symbolic links are resolved, because distributions keep parts of it in /etc.
copy_jdk() {
  local jdk
  jdk=$(bash goto java-home)
  mkdir -p -- "$1/usr/lib/jvm/${jdk##*/}"
  (cd -- "$jdk" && find -L . ! -type l -print0 | tar --create --dereference --no-recursion --null --files-from -) |
    tar --extract --directory "$1/usr/lib/jvm/${jdk##*/}"
}

# Builds the packages from target/goto.jar unless they are up to date. Sets $archive and $deb to their files, and $name
# to the directory that the archive unpacks to.
build_packages() {
  local version inputs pattern
  [ -f target/goto.jar ] || fail "target/goto.jar is missing; build it with ./mvnw package"
  version=$(packaging/version "$(sed -n 's|^  <version>\(.*\)</version>$|\1|p' pom.xml)")
  name=goto-$version
  [[ $version == *-SNAPSHOT* ]] || name=${name%%+*}
  archive=target/$name.tar.gz
  inputs=(target/goto.jar goto packaging docs README.md CHANGELOG.md LICENSE pom.xml)
  pattern="target/goto_${version/-SNAPSHOT/\~SNAPSHOT}_*.deb"
  # The Debian package is written last, so the archive is complete if the package is newer.
  if ! deb=$(compgen -G "$pattern") || [ ! -f "$archive" ] ||
    [ -n "$(find "${inputs[@]}" "$archive" -newer "$deb" -print -quit)" ]; then
    packaging/build "$version" "$(sed -n 's|.*<project.build.outputTimestamp>\(.*\)</.*|\1|p' pom.xml)"
    deb=$(compgen -G "$pattern") || fail "there is no Debian package for this architecture"
  fi
}

# Usage: copy_sources DIRECTORY
# Copies the checkout without its history and build output. Modification times are kept to the nanosecond.
copy_sources() {
  mkdir -p -- "$1"
  tar --create --format=posix --exclude=./{.git,goto-data,target} --exclude=node_modules . |
    tar --extract --directory "$1"
}

export PATH=$PATH:/usr/sbin:/sbin # where Debian keeps debootstrap and chroot
