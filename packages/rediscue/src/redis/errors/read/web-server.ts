// What the error logs of nginx and Apache have beside the error.
const ofWebServer = /, client: [\w.:]{1,45}, server: |\[(?:client|remote) [\da-f.:]{1,51}\] /;
/** These repeat the path that a visitor has asked for. */
const aboutPath =
  /\w\(\) "|" is (?:not found|forbidden)|File does not exist|not found or unable|client (?:sent|denied)/;

/** Such a line has a stranger's text, which may be that of any error. */
export const isAboutPath = (line: string): boolean =>
  ofWebServer.test(line) && aboutPath.test(line) && !/FastCGI sent in stderr: "PHP|\] PHP /.test(line);

/** A web server adds the request to an error. Its addresses aren't those of Redis, and its query may hold a token. */
export function withoutRequest(line: string): string {
  if (!ofWebServer.test(line)) return line;
  return line
    .replace(/, client: [\w.:]{1,45}, server: .*/, (request) => /, upstream: "[^"/]{1,100}"/.exec(request)?.[0] ?? '')
    .replace(/\[(?:client|remote) [\da-f.:]{1,51}\] |, referer: \S+$/g, '');
}
