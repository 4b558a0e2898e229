#!/bin/sh
# isolate.sh FOLDER COMMAND…: the first process in the cluster's namespaces. It hides whatever Kubernetes would change
# on the machine, and then runs the command.
set -eu
folder=$1
shift
hostname node
hierarchies=$(awk '$3 ~ /^cgroup/ { print $2, $3, $4 }' /proc/mounts)
mount -t tmpfs tmpfs /run
mount -t sysfs sysfs /sys

# Mounted again, each hierarchy begins at the cluster's own group.
if [ "${hierarchies#/sys/fs/cgroup }" = "$hierarchies" ]; then mount -t tmpfs tmpfs /sys/fs/cgroup; fi
echo "$hierarchies" | while read -r path type options; do
  mkdir -p "$path"
  if [ "$type" = cgroup2 ]; then mount -t cgroup2 cgroup2 "$path"; else mount -t cgroup -o "$options" cgroup "$path"; fi
done
if [ -f /sys/fs/cgroup/cgroup.controllers ]; then
  # In version 2, a group with children can have no processes.
  mkdir /sys/fs/cgroup/init
  for pid in $(cat /sys/fs/cgroup/cgroup.procs); do echo "$pid" > /sys/fs/cgroup/init/cgroup.procs || :; done
  sed 's/[a-z_]*/+&/g' /sys/fs/cgroup/cgroup.controllers > /sys/fs/cgroup/cgroup.subtree_control
fi

for path in /var/lib /var/log; do
  mkdir -p "$folder$path"
  mount --bind "$folder$path" "$path"
done

# cover FILE TEXT
cover() {
  printf '%b\n' "$2" > "/run/covers/${1##*/}"
  # A symbolic link may point into /run, which is empty here.
  if [ ! -e "$1" ] && [ -L "$1" ]; then install -D /dev/null "$(readlink -m "$1")"; fi
  mount --bind "/run/covers/${1##*/}" "$1"
}
mkdir /run/covers
# The kubelet sets these for the whole machine, unless it finds the values that it wants.
cover /proc/sys/vm/overcommit_memory 1
cover /proc/sys/vm/panic_on_oom 0
cover /proc/sys/kernel/panic 10
cover /proc/sys/kernel/panic_on_oops 1
cover /proc/sys/kernel/keys/root_maxkeys 1000000
cover /proc/sys/kernel/keys/root_maxbytes 25000000
cover /etc/resolv.conf 'nameserver 10.244.0.1\nsearch cluster.local\noptions ndots:5'
mount --make-rshared /

# The network has no way out. An idle interface keeps the bridge up while there are no pods.
ip link set lo up
ip link add cni0 address 02:00:0a:f4:00:01 type bridge
ip address add 10.244.0.1/24 dev cni0
ip link add idle0 type veth peer name idle1
ip link set idle0 master cni0
for link in cni0 idle0 idle1; do ip link set "$link" up; done
ip route add default dev cni0
echo 1 > /proc/sys/net/ipv4/ip_forward
if [ -d /proc/sys/net/bridge ]; then echo 1 > /proc/sys/net/bridge/bridge-nf-call-iptables; fi

# Not `exec`: the first process has to remove zombies, and a shell does.
"$@"
exit
