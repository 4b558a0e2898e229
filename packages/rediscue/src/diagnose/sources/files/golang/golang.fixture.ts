import { projectsFor } from '../code/project.fixture.ts';
import { golangReader } from './index.ts';

export const { read, usesOf } = projectsFor(golangReader);

export const imports = `package main
import (
  "os"
  "github.com/redis/go-redis/v9"
  redigo "github.com/gomodule/redigo/redis"
  "github.com/redis/rueidis"
  valkey "github.com/valkey-io/valkey-go"
  "github.com/hibiken/asynq"
)
`;
export const body = (statements: string, beside = '') =>
  usesOf({ 'main.go': `${imports}${beside}\nfunc main() {\n${statements}\n}\n` });
