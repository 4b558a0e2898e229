# Runs in the guest. Imitates the official images with busybox, the programs and their libraries: it can't pull any.
[ -f /etc/rediscue-guest ] || { echo "This runs only in the guest." >&2; exit 2; }
set -euo pipefail
docker version || { journalctl -n 15 -u docker -u containerd; exit 2; }

# begin USER UID GID
begin() {
  cd "$(mktemp -d)"
  chmod 755 .
  mkdir -p bin etc root usr/bin usr/local/{bin,lib} var/lib "home/$1"
  mkdir -m 1777 tmp
  chown "$2:$3" "home/$1"
  cp /bin/busybox bin
  for name in $(busybox --list); do [ -e "bin/$name" ] || ln -s busybox "bin/$name"; done
  ln -s /bin/env usr/bin/env
  cp -r --parents /usr/lib/locale/C.utf8 .
  printf '%s\n' root:x:0:0::/root:/bin/sh "$1:x:$2:$3::/home/$1:/bin/sh" >etc/passwd
  printf '%s\n' root:x:0: "$1:x:$3:" >etc/group
}

libraries_of() { ldd "$@" | grep -oE '\s/(usr/)?lib\S+' | sort -u | xargs cp -L --parents -t .; }
add() { cp -L --parents "$@" . && libraries_of "$@"; }

# finish NAME 'TAG …' [OPTIONS OF docker import]: the entry point is on standard input.
finish() {
  install /dev/stdin usr/local/bin/docker-entrypoint.sh
  tar -c . |
    docker import -c 'ENV PATH=/usr/local/bin:/usr/bin:/bin' -c 'ENTRYPOINT ["docker-entrypoint.sh"]' "${@:3}" - "$1"
  for tag in $2; do docker tag "$1" "$1:$tag"; done
  cd / && rm -rf "$OLDPWD"
}

# finish_server NAME 'TAG …'
finish_server() {
  local brand=${1#*/}
  add /usr/bin/{install,setpriv}
  install -d -o 999 -g 1000 data
  finish "$@" -c "CMD [\"$brand-server\"]" -c 'VOLUME /data' -c 'WORKDIR /data' -c 'EXPOSE 6379' \
    <<<"${server_entry//redis/$brand}"
}
server_entry=$(cat <<'END'
#!/bin/sh
case $1 in -* | *.conf) set -- redis-server "$@" ;; esac
[ "$1" = redis-server ] || exec "$@"
shift
# The official build has protected mode off, unless a file or an option turns it on.
case ${1:--} in
  -*) set -- --protected-mode no "$@" ;;
  *) file=$1; grep -qsi '^ *protected-mode' "$file" || { shift; set -- "$file" --protected-mode no "$@"; } ;;
esac
[ "$(id -u)" = 0 ] || exec /usr/local/bin/redis-server "$@"
chown -R redis .
exec /usr/bin/setpriv --reuid 999 --regid 1000 --clear-groups redis-server "$@"
END
)

begin redis 999 1000
cp -a /opt/hosts/redis/. usr/local
libraries_of /opt/hosts/redis/bin/redis-{server,cli}
version=$(/opt/hosts/redis/bin/redis-server --version | grep -oP ' v=\K\S+')
finish_server redis "alpine 8 8-alpine 8.10.2-alpine $version"

begin valkey 999 1000
for package in /opt/hosts/valkey/*.deb; do dpkg -x "$package" unpacked; done
mv unpacked/usr/bin/valkey-* usr/local/bin && rm -r unpacked
for name in server cli check-aof check-rdb; do ln -s valkey-$name usr/local/bin/redis-$name; done
libraries_of usr/local/bin/valkey-{server,cli}
version=$(usr/local/bin/valkey-server --version | grep -oP ' v=\K\S+')
finish_server valkey/valkey "alpine 8 8-alpine $version"

begin node 1000 1000
add /usr/bin/install /usr/local/bin/node
cp -a --parents /usr/local/bin/np[mx] /usr/local/lib/node_modules/npm .
finish node 'alpine 20 20-alpine 24 24-alpine 24-slim' -c 'CMD ["node"]' <<'END'
#!/bin/sh
case $1 in -* | *.js | *.[cm]js) exec node "$@" ;; esac
exec "$@"
END
