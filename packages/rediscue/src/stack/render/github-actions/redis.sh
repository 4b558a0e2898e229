#!/usr/bin/env bash
# Starts the same Redis as in production for tests, and passes its address to the next steps.
set -euo pipefail
cd "$(dirname "$0")"
mkdir -p secrets
for user in app replication sentinel metrics admin proxy postgres; do openssl rand -hex 32 > "secrets/$user"; done
password=$(cat secrets/app)
echo "::add-mask::$password"

if grep -q '^REDIS_TLS_ENABLED=true' variables; then
  names=$(awk '{ printf "%sDNS:%s", NR == 1 ? "" : ",", $2 }' hosts)
  openssl req -x509 -newkey rsa:2048 -nodes -days 2 -subj '/CN=Test authority' \
    -keyout secrets/ca.key -out secrets/ca.crt 2> /dev/null
  openssl req -newkey rsa:2048 -nodes -subj '/CN=redis' -keyout secrets/tls.key -out secrets/tls.csr 2> /dev/null
  openssl x509 -req -in secrets/tls.csr -CA secrets/ca.crt -CAkey secrets/ca.key -CAcreateserial -days 2 \
    -extfile <(echo "subjectAltName=$names,IP:127.0.0.1") -out secrets/tls.crt 2> /dev/null
fi

# The servers run as another user, who has to read these files.
chmod 644 secrets/*
docker compose up --detach --wait --wait-timeout 180
# Clients get the names of the containers. Each listens on its own port, so all names can resolve to this machine.
sudo tee --append /etc/hosts < hosts > /dev/null
{
  sed "s|^REDIS_TLS_CA_FILE=.*|REDIS_TLS_CA_FILE=$PWD/secrets/ca.crt|" variables
  echo "REDIS_PASSWORD=$password"
  # Tests also get the primary as a URL, from the argument. An image gets only what production gives it.
  if [ $# -gt 0 ]; then
    echo "REDIS_URL=${1%%//*}//app:$password@${1#*//}"
    if [ -e secrets/ca.crt ]; then echo "NODE_EXTRA_CA_CERTS=$PWD/secrets/ca.crt"; fi
  fi
} >> "$GITHUB_ENV"
