# usage: inside.sh PART FOLDER …     Started by outside.sh, in new namespaces. All mounting starts here.
# Never copy lines from here into a shell: outside of these namespaces they break the machine.
. "$(dirname "$0")/common.sh" || exit 2
require_containment || exit 2

part=$1 root=$2/root log=$2/log
shift 2
mount -t proc proc /proc || broken "can't mount /proc"

install_systemd() {
  set -e
  echo force-unsafe-io >"$root/etc/dpkg/dpkg.cfg.d/no-sync"
  chroot "$root" /debootstrap/debootstrap --second-stage
  chroot "$root" useradd -m -s /bin/bash dev
  cd "$root"
  echo 'dev ALL=(ALL) NOPASSWD: ALL' >etc/sudoers.d/dev
  echo 'export LANG=C.UTF-8' >etc/profile.d/lang.sh
  echo srv >etc/hostname
  printf '%s\n' '127.0.0.1 localhost srv' '::1 localhost' >etc/hosts
  echo 'nameserver 127.0.0.1' >etc/resolv.conf
  touch etc/rediscue-guest
  # These units would act on the machine's kernel or disks.
  for unit in systemd-{sysctl,binfmt,modules-load}.service e2scrub_reap.service lib/systemd/system/*.timer; do
    ln -sf /dev/null "etc/systemd/system/${unit##*/}"
  done
  rm -f var/cache/apt/archives/*.deb
}

install_docker() {
  set -e
  mount -t proc -o ro proc "$root/proc"
  cd "$root"
  install <(printf '%s\n' '#!/bin/sh' 'exit 101') usr/sbin/policy-rc.d # no service starts during the installation
  DEBIAN_FRONTEND=noninteractive chroot . dpkg -i var/cache/apt/archives/*.deb
  chroot . usermod -aG docker dev
  chroot . systemctl disable redis-server
  mkdir -p etc/docker
  echo '{ "exec-opts": ["native.cgroupdriver=cgroupfs"], "dns": ["127.0.0.1"] }' >etc/docker/daemon.json
  rm -f usr/sbin/policy-rc.d var/cache/apt/archives/*.deb
}

# install_images NSPAWN: leaves the engine's store of images beside the guest.
install_images() {
  power_on "$1"
  in_guest bash /opt/hosts/images.sh || exit
  shut_down
  mkdir -m 710 "$root/../docker" && mv "$root"/var/lib/docker/{image,overlay2} "$root/../docker"
}

power_on() {
  hide_machine || broken "can't mount the control groups"
  trap 'thaw /sys/fs/cgroup/freezer' EXIT
  start_guest "$1"
  within 90 in_guest systemctl is-active multi-user.target || broken "systemd doesn't boot" "$log"
}

# boot NSPAWN NUMBER LAST-NUMBER SCRIPT
boot() {
  local number=$2 last=$3 script=$4
  power_on "$1"
  in_guest BOOT="$number" systemd-run --scope -q bash "/opt/hosts/$number/$script" || exit
  [ "$number" = "$last" ] || shut_down
}

# nspawn writes to /run and /sys/fs/cgroup. Mounted anew, the latter has only our own groups.
hide_machine() {
  local controllers each
  controllers=$(cut -d: -f2 /proc/self/cgroup)
  mount -t tmpfs none /run && umount -Rl /sys && mount -t sysfs -o ro none /sys || return
  [ -n "$controllers" ] || { mount -t cgroup2 none /sys/fs/cgroup; return; }
  mount -t tmpfs none /sys/fs/cgroup && mount --mkdir -t cgroup2 none /sys/fs/cgroup/unified || return
  for each in $controllers; do
    mount --mkdir -t cgroup -o "${each/#name=/none,name=}" cgroup "/sys/fs/cgroup/${each#name=}" || return
  done
}

start_guest() {
  local libraries=$1/usr/lib/$HOSTTYPE-linux-gnu
  # nspawn makes our groups read-only, but MemoryMax and Docker have to write to them.
  local init='for each in $(findmnt -rno TARGET -t cgroup); do mount -o remount,bind,rw $each; done; exec /sbin/init'
  LD_LIBRARY_PATH=$libraries/systemd:$libraries "$1/usr/bin/systemd-nspawn" -D "$root" -M srv --register=no \
    --keep-unit --private-network --console=passive --link-journal=no --resolv-conf=off --timezone=off \
    --rlimit="NOFILE=1024:$(ulimit -Hn)" --system-call-filter='@keyring bpf' sh -c "$init" >"$log" 2>&1 &
  nspawn=$!
}

guest_init() { pgrep -x -P $nspawn systemd; }

in_guest() {
  local init
  init=$(guest_init) || return 2
  nsenter -t "$init" -a env -i --default-signal -C /root \
    PATH=/usr/local/bin:/usr/sbin:/usr/bin LANG=C.UTF-8 HOME=/root "$@"
}

# Debian's unit waits for ever for a Redis that can't save.
shut_down() {
  kill -s RTMIN+4 "$(guest_init)"
  within 60 has_ended $nspawn || say "the guest didn't shut down in 60 s, so its power is cut"
}

"$part" "$@"
