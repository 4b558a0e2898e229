# Runs in the guest. Imitates the published images with busybox, the programs and their libraries: it can't pull any.
# Their start scripts are in images/, written from what the real ones do.
[ -f /etc/rediscue-guest ] || { echo "This runs only in the guest." >&2; exit 2; }
set -euo pipefail
docker version || { journalctl -n 15 -u docker -u containerd; exit 2; }
parts=/opt/hosts/images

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

# begin_server debian|alpine USER: unlike busybox, dash stays between the engine and the command of `sh -c`.
begin_server() {
  if [ "$1" = alpine ]; then begin "$2" 999 1000; else
    begin "$2" 999 999
    rm bin/{sh,nc,wget}
    add /bin/{dash,bash} /usr/bin/perl
    cp -a --parents /usr/lib/*/perl-base .
    ln -s dash bin/sh
  fi
  add /usr/bin/{install,setpriv}
}

# add_redis_8 PREFIX, and so on: the server and its tools.
add_redis_8() { mkdir -p "$1" && cp -a /opt/hosts/redis/. "$1" && libraries_of /opt/hosts/redis/bin/redis-{server,cli}; }
add_redis_7() { add_packaged /usr/bin redis "$1"; }
add_valkey() {
  add_packaged $parts/unpacked/usr/bin valkey "$1"
  for name in server cli benchmark sentinel check-{aof,rdb}; do ln -s valkey-$name "$1/bin/redis-$name"; done
}
add_packaged() {
  install -Dt "$3/bin" "$1/$2"-{server,cli,benchmark}
  libraries_of "$1/$2"-{server,cli,benchmark}
  for name in sentinel check-{aof,rdb}; do ln -s "$2-server" "$3/bin/$2-$name"; done
}
version() { usr/local/bin/redis-server --version | grep -oP ' v=\K\S+'; }

# finish NAME 'TAG …' [LINE OF A Dockerfile …]
finish() {
  local lines=('ENV PATH=/usr/local/bin:/usr/bin:/bin' "${@:3}") id
  id=$(tar -c . | docker import "${lines[@]/#/--change=}" -)
  for tag in $2; do docker tag "$id" "$1:$tag"; done
  cd / && rm -rf "$OLDPWD"
}

# finish_official SCRIPT NAME 'TAG …' [LINE …]: for the current $base.
finish_official() {
  local brand=${2#*/} tags=$3
  [ $base = debian ] || tags=$(printf '%s-alpine\n' $3 | sed s/^latest-//)
  node $parts/unprotect.mjs "usr/local/bin/$brand-server"
  install "$parts/$1" usr/local/bin/docker-entrypoint.sh
  mkdir data && chown --reference="home/$brand" data
  finish "$2" "$tags" "$entry_point" "${@:4}" "CMD [\"$brand-server\"]" 'WORKDIR /data' 'EXPOSE 6379'
}
entry_point='ENTRYPOINT ["docker-entrypoint.sh"]'

for base in debian alpine; do
  begin_server $base redis
  add_redis_8 usr/local
  install -Dt usr/local/lib/redis/modules $parts/redisbloom.so
  finish_official redis-8.sh redis "latest 8 8.10.2 8.10.5 $(version)"

  begin_server $base redis
  add_redis_7 usr/local
  finish_official redis-7.sh redis "7 7.0 $(version)" 'VOLUME /data'

  begin_server $base valkey
  add_valkey usr/local
  add /usr/bin/tini
  finish_official valkey.sh valkey/valkey "latest 8 $(version)" 'ENTRYPOINT ["tini", "--", "docker-entrypoint.sh"]'
done

base=alpine
begin_server $base redis
add_redis_8 usr/local
install -t usr/local/bin $parts/older/redis-server && libraries_of usr/local/bin/redis-server
install -Dt usr/local/lib/redis/modules $parts/redisbloom.so
finish_official redis-8.sh redis "$(version)"

begin_server debian redis
add_redis_7 opt/redis-stack
for program in opt/redis-stack/bin/*; do ln -s "/$program" usr/bin; done
install -Dt opt/redis-stack/lib $parts/redisbloom.so
install $parts/unpacked/usr/bin/dumb-init usr/bin
install $parts/stack.sh entrypoint.sh
mkdir -p data/redis{,insight}
finish redis/redis-stack-server latest 'ENV REDIS_ARGS=' 'CMD ["/entrypoint.sh"]' 'EXPOSE 6379'

# Its user has no name, and may write through the group of root.
begin_server debian redis
home=opt/bitnami/redis scripts=opt/bitnami/scripts/redis
add_redis_8 $home
mkdir -p $home/{etc,tmp,logs} bitnami/redis/data
printf '%s\n' 'dir /bitnami/redis/data' "pidfile /$home/tmp/redis.pid" 'logfile ""' 'save ""' >$home/etc/redis.conf
chmod -R g+rwX $home bitnami
install -D $parts/bitnami.sh $scripts/entrypoint.sh
install $parts/bitnami-run.sh $scripts/run.sh
ln -s /$scripts/{entrypoint,run}.sh .
finish bitnami/redis latest "ENV PATH=/$home/bin:/usr/bin:/bin HOME=/ BITNAMI_APP_NAME=redis" 'USER 1001' \
  "ENTRYPOINT [\"/$scripts/entrypoint.sh\"]" "CMD [\"/$scripts/run.sh\"]" 'EXPOSE 6379'
docker tag bitnami/redis bitnamilegacy/redis

# Debian's HAProxy, whatever the tag says.
begin haproxy 99 99
cp -an $parts/unpacked/usr/lib/*-linux-gnu /usr/lib
install $parts/unpacked/usr/sbin/haproxy usr/local/bin
libraries_of usr/local/bin/haproxy
finish haproxy 'alpine 3.4.11-alpine' 'USER haproxy' 'CMD ["haproxy"]'

begin node 1000 1000
add /usr/bin/install /usr/local/bin/node
cp -a --parents /usr/local/bin/np[mx] /usr/local/lib/node_modules/npm .
install $parts/node.sh usr/local/bin/docker-entrypoint.sh
finish node 'latest alpine 20 20-alpine 24 24-alpine 24-slim' "$entry_point" 'CMD ["node"]'
