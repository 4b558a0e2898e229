const waits = /(?:\w+ wait \S+ \| grep -qx 0 && )*/.source;
const upCall = /[^&|;]* compose [^&|;]*?up -d(?: --(?!scale)[\w-]+)+/.source;
/** The call with its flags and the jobs that it waits for, the `--scale` options, and the services. */
const upAlone = new RegExp(String.raw`^(${waits}${upCall})((?: --scale \S+)*)((?: \w[\w.-]*)+)$`);

/** Commands that follow each other, and differ only in their compose service, become one command for all of them. */
export function withOneUp(lines: readonly string[]): string[] {
  const all: { call: string; scales: Set<string>; services: Set<string> }[] = [];
  // No command is moved past another kind of command, which it may depend on.
  let start = 0;
  for (const line of lines) {
    const [, call = line, scales = '', services = ''] = upAlone.exec(line) ?? [];
    const same = services === '' ? undefined : all.slice(start).find((each) => each.call === call);
    const up = same ?? { call, scales: new Set<string>(), services: new Set<string>() };
    if (same === undefined) all.push(up);
    if (services === '') start = all.length;
    for (const scale of scales.match(/ --scale \S+/g) ?? []) up.scales.add(scale);
    for (const service of services.match(/ \S+/g) ?? []) up.services.add(service);
  }
  return all.map(({ call, scales, services }) => [call, ...scales, ...services].join(''));
}
