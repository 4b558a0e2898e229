/** A call that hands a Redis package to a framework, which creates the client later, with no frame of the app. */
export interface PluginCall {
  line: number;
  /** False if its options are written out, and none of them says where Redis is. */
  mayHaveAddress: boolean;
}

const redisPackage = String.raw`["'](?![.#~/]|@/)[^"'\n]{0,60}(?:redis|valkey)[^"'\n]{0,60}["']`;
const loaded = String.raw`(?:require|import)\(${redisPackage}\)`;
const named = new RegExp(String.raw`\b(?:import|const|let|var) (\w+) (?:from ${redisPackage}|= ${loaded})`, 'g');
const writtenOptions = /^\s*(?:\)|,\s*\{[^{}]*\})/;
const addressOption = /url|uri|host|port|path|socket|sentinel|\bclient|connection|\.\.\./i;
const maxOptionsLength = 1000;

/** Such calls in JavaScript: `app.register(redis, { … })`. */
export function pluginCalls(source: string): PluginCall[] {
  const text = source.replace(/^[ \t]*(?:\/\/|\/?\*).*/gm, '');
  const plugins = [loaded, ...[...text.matchAll(named)].map(([, name]) => name)];
  const call = new RegExp(String.raw`\.(?:register|use)\(\s*(?:${plugins.join('|')})(?=\s*[,)])`, 'g');
  return [...text.matchAll(call)].map(({ 0: start, index }) => {
    const options = writtenOptions.exec(text.slice(index + start.length, index + maxOptionsLength))?.[0];
    return {
      line: text.slice(0, index).split('\n').length,
      mayHaveAddress: options === undefined || addressOption.test(options),
    };
  });
}
