#!/bin/sh
# Runs a command in a network of its own. As on a machine behind a firewall, packets to other hosts get no answer.
# usage: own-network.sh NAME-SERVER COMMAND …
exec unshare --net sh -ec '
  ip link set lo up
  ip address replace "$0" dev lo
  ip link add eth0 type veth peer name nowhere
  ip address add 192.0.2.2/24 dev eth0
  ip link set eth0 arp off up
  ip link set nowhere arp off up
  ip route add default dev eth0
  exec "$@"' "$@"
