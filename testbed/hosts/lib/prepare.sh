# usage: prepare.sh PART FOLDER …     Started by outside.sh. Downloads and copies files into FOLDER. It mounts nothing.
set -euo pipefail
lib=$(dirname "$0") part=$1 folder=$2
shift 2
root=$folder/root
modules=$root/usr/local/lib/node_modules
export TMPDIR=$folder/tmp
mkdir "$TMPDIR"

apt_get() { apt-get "$@" || { apt-get update && apt-get "$@"; }; }

fetch_systemd() {
  cd "$TMPDIR"
  apt_get download debootstrap systemd-container libsystemd-shared libip4tc2 libkmod2 libapparmor1
  for package in ./*.deb; do dpkg -x "$package" "$folder/nspawn"; done
  # --foreign only unpacks. polkitd is left out, because it fails to configure.
  DEBOOTSTRAP_DIR=$folder/nspawn/usr/share/debootstrap "$folder/nspawn/usr/sbin/debootstrap" \
    --foreign --variant=minbase \
    --include=systemd,systemd-sysv,dbus,sudo,redis-server,procps,iproute2,libstdc++6,ca-certificates,jq bookworm "$root"
}

# Debian's own packages of Valkey, for the cases that install them.
fetch_valkey() {
  local backports=(-o Dir::Etc::SourceList="$TMPDIR/sources.list" -o Dir::Etc::SourceParts=-
    -o Dir::State::Lists="$TMPDIR/lists" -o Dir::Cache="$TMPDIR")
  sed 's/ bookworm / bookworm-backports /' "$folder/../systemd/root/etc/apt/sources.list" >"$TMPDIR/sources.list"
  mkdir "$TMPDIR/lists" && cd "$folder"
  apt-get "${backports[@]}" update
  apt-get "${backports[@]}" download valkey-server valkey-tools
}

# Debian's security update of Redis, and the Sentinel that fits the guest's older package.
fetch_updates() {
  mkdir "$folder"/{old,new}
  cd "$folder/old" && apt_get download redis-sentinel/bookworm
  cd "$folder/new" && apt_get download redis-{server,tools,sentinel}/bookworm-security
}

fetch_openssh() { fetch_packages openssh-server; }
# With what its trial needs.
fetch_haproxy() { fetch_packages haproxy python3-redis iptables; }

# These packages, with what they need beside the guest's.
fetch_packages() {
  mkdir -p "$TMPDIR/archives/partial"
  apt_get -o Dir::State::status="$folder/../systemd/root/var/lib/dpkg/status" -o Dir::Cache="$TMPDIR" \
    -o Dir::State::extended_states="$TMPDIR/states" install -y --download-only --no-install-recommends "$@"
  mv "$TMPDIR"/archives/*.deb "$folder"
}

fetch_docker() {
  local conda=$TMPDIR/conda
  cp -a "$folder/../systemd/root" "$root"
  apt_get -o Dir::State::status="$root/var/lib/dpkg/status" -o Dir::State::extended_states="$TMPDIR/states" \
    -o Dir::Cache="$root/var/cache/apt" install -y --download-only --no-install-recommends docker.io busybox-static
  CONDA_PKGS_DIRS=$TMPDIR/packages micromamba create -y -q -r "$TMPDIR/mamba" -p "$conda" \
    -c conda-forge docker-compose redis-server
  install -D "$conda/bin/docker-compose" "$root/usr/local/lib/docker/cli-plugins/docker-compose"
  # The server of the imitated image.
  mkdir -p "$root"/opt/hosts/redis/{bin,lib}
  cp -a "$conda"/bin/redis-* "$root/opt/hosts/redis/bin"
  ldd "$conda"/bin/redis-{server,cli} | awk '$3 ~ "/conda/" { print $3 }' | sort -u |
    xargs -r cp -Lt "$root/opt/hosts/redis/lib"
  micromamba env remove -y -q -r "$TMPDIR/mamba" -p "$conda"
}

# A guest with all that images.sh needs.
fetch_images() {
  local parts=$root/opt/hosts/images
  copy_with_node "$folder/../docker"
  cp -r "$lib"/images{,.sh} "$root/opt/hosts"
  gcc -shared -fPIC -nostdlib -o "$parts/redisbloom.so" "$parts/module.c"
  # An older release, for updates. It runs with the libraries of the newest.
  CONDA_PKGS_DIRS=$TMPDIR/packages micromamba create -y -q -r "$TMPDIR/mamba" -p "$TMPDIR/conda" --no-deps \
    -c conda-forge redis-server=8.6.2
  install -Dt "$parts/older" "$TMPDIR"/conda/bin/redis-server
  micromamba env remove -y -q -r "$TMPDIR/mamba" -p "$TMPDIR/conda"
  cd "$TMPDIR"
  apt_get download dumb-init
  for package in ./*.deb "$folder"/../{valkey,haproxy}/*.deb; do dpkg -x "$package" "$parts/unpacked"; done
}

copy_with_node() {
  cp -a "$1/root" "$root"
  mkdir -p "$modules"
  cp "$(node -p process.execPath)" "$root/usr/local/bin/node"
  cp -r "$(dirname "$(readlink -f "$(command -v npm)")")/.." "$modules/npm"
  for name in npm npx; do ln -s ../lib/node_modules/npm/bin/$name-cli.js "$root/usr/local/bin/$name"; done
}

# guest CACHE SCRIPT …: a copy of Debian with the machine's Node.js, the product as it is published, and the scripts.
guest() {
  local product=packages/rediscue boot=0
  [ -d $product/dist ] && [ -z "$(find $product/src -newer $product/dist -print -quit)" ] || node scripts/build.mjs
  (cd $product && npm pack --offline --ignore-scripts --cache "$TMPDIR/npm" --pack-destination "$TMPDIR")

  copy_with_node "$1"
  mkdir -p "$modules/rediscue" "$root/opt/hosts"
  tar -C "$modules/rediscue" --strip-components=1 -xzf "$TMPDIR"/*.tgz
  ln -s ../lib/node_modules/rediscue/bin/rediscue.js "$root/usr/local/bin/rediscue"

  echo "${HOSTS_ROW:-}" >"$root/opt/hosts/row"
  echo "${HOSTS_SEED:-0}" >"$root/opt/hosts/seed"
  for name in valkey openssh haproxy; do install -Dm 644 -t "$root/opt/hosts/$name" "$1"/../$name/*.deb; done
  cp -r "$1/../updates" "$root/opt/hosts" && chmod 755 "$root/opt/hosts/updates"
  for script in "${@:2}"; do
    boot=$((boot + 1))
    install -Dt "$root/opt/hosts/$boot" "$script"
    find "$(dirname "$script")/" -maxdepth 1 -name '*lib.sh' -exec cp -t "$root/opt/hosts/$boot" {} +
  done
  if [ -n "${HOSTS_FILES:-}" ]; then
    cp -a "$HOSTS_FILES/." "$root/home/dev/files"
    chown -hR --reference="$root/home/dev" "$root/home/dev/files"
  fi
}

"$part" "$@"
rm -rf "$TMPDIR"
