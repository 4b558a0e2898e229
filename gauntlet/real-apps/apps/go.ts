import type { App } from '../app.ts';

/** It prints nothing, so only its connections show a failure. Version 5 is the newest go-redis in Debian 12. */
export const go: App = {
  packages: { strace: '6.1', 'golang-go': '1.19', 'golang-gopkg-redis.v5-dev': '5.2.9' },
  build: ['go', 'build', '-o', 'shop', 'main.go'],
  command: ['./shop'],
  env: { GO111MODULE: 'off', GOPATH: '/usr/share/gocode' },
  urlIn: 'environment',
  hasWorker: false,
  files: {
    'main.go': `package main

import (
  "log"
  "net/http"
  "os"
  "time"

  "gopkg.in/redis.v5"
)

func main() {
  options, err := redis.ParseURL(os.Getenv("REDIS_URL"))
  if err != nil {
    log.Fatal(err)
  }
  cache := redis.NewClient(options)
  http.HandleFunc("/cache", func(response http.ResponseWriter, request *http.Request) {
    if cache.Set("item", request.FormValue("item"), time.Hour).Err() != nil {
      response.WriteHeader(500)
      return
    }
    response.Write([]byte(cache.Get("item").Val()))
  })
  log.Fatal(http.ListenAndServe("127.0.0.1:3000", nil))
}
`,
  },
};
