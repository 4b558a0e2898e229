import { defineCommand } from '../../command.ts';
import { redisCliDetails } from '../../habits.ts';
import { options } from './options.ts';

export default defineCommand({
  name: 'diagnose',
  what: "Find out why your app can't use its Redis or Valkey.",
  details: [
    'A target is redis://, rediss://, valkey://, valkeys://, unix:///path.sock, ' +
      'sentinel://host:26379,host2:26379/primary-name, cluster://host:7000,host2:7001, or an encrypted form of the ' +
      'last two (sentinels://, clusters://), with user, password and database as in a Redis URL; or the name of a ' +
      'target in rediscue.yaml. Without a target, it checks those in rediscue.yaml, or else those in the ' +
      'environment and the files of this project.',
    redisCliDetails,
    'With `-- COMMAND`, it starts your real app, sees where it connects and what Redis answers, and stops it when ' +
      'the answer is known. It sees the connections of Node.js, Python and Ruby, and on Linux with strace those of ' +
      'any language. Otherwise it reads the output.',
    'Give a password in REDIS_PASSWORD or REDISCLI_AUTH, or in a file named by REDIS_PASSWORD_FILE. Passwords are ' +
      'never printed, logged or saved.',
    'To test writes, it sets one key of its own, which expires within a minute. --no-write skips this test. ' +
      'Nothing else is changed.',
  ],
  arguments: [{ name: 'TARGET', what: 'The URL that your app uses, or its error message in quotes.', many: true }],
  options,
  everydayUses: 5,
  examples: [
    { command: 'rediscue diagnose', what: 'Check the Redis of the project in this folder.' },
    { command: 'rediscue diagnose -- npm start', what: 'Run your app, and see what it does with Redis.' },
    { command: 'rediscue diagnose --log app.log', what: "Find the cause of an error in your app's log." },
    { command: 'rediscue diagnose -h cache.internal -p 6380', what: 'Check one server.' },
    { command: 'rediscue diagnose --fix', what: 'Show the fix as a diff, and make it after you confirm.' },
    { command: 'rediscue diagnose --service worker', what: 'Check an app that Docker Compose runs.' },
    { command: 'rediscue diagnose --env staging --log app.log', what: 'Check staging, with a log from there.' },
    { command: 'rediscue diagnose redis://cache.internal:6379/0', what: 'Check a server by its URL.' },
    {
      command: 'REDIS_PASSWORD=… rediscue diagnose rediss://app@cache.internal:6380 --json',
      what: 'Log in over TLS, and print JSON.',
    },
    {
      command: 'rediscue diagnose sentinel://10.0.0.1:26379,10.0.0.2:26379/mymaster --budget 5s',
      what: 'Check the Sentinels, and the servers that they name.',
    },
    { command: 'rediscue diagnose cache', what: 'Check the target `cache` of rediscue.yaml.' },
    {
      command: 'rediscue diagnose --project . --format sarif --output rediscue.sarif',
      what: 'Write a report for code scanning.',
    },
    {
      command:
        'gcloud redis instances describe cache --region europe-west1 --format json > cloud.json; rediscue ' +
        'diagnose --cloud-facts cloud.json',
      what: 'Include what the cloud provider reports.',
    },
    {
      command: 'rediscue diagnose redis://cache.internal --save-facts facts.json; rediscue diagnose --facts facts.json',
      what: 'Save what was measured, and get the same report anywhere.',
    },
  ],
  run: async (call, world) => (await import('./run.ts')).runDiagnose(call, world),
});
