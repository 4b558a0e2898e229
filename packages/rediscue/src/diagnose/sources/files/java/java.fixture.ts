import { projectsFor } from '../code/project.fixture.ts';
import { javaReader } from './index.ts';

export const main = 'src/main/java/com/acme';
export const { read, usesOf } = projectsFor(javaReader);
/** Statements within a method of a class; fields before it. */
export const body = (statements: string, fields = '') =>
  usesOf({
    [`${main}/App.java`]: `import redis.clients.jedis.*;
import io.lettuce.core.*;
class App {
${fields}
void run() throws Exception {
${statements}
}
}
`,
  });
