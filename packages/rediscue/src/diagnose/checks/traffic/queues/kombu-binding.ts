/** Kombu joins the parts of a binding with this, and a queue's name with a priority, unless `sep` is set. */
export const usualSeparator = '\x06\x16';

const maxBindingLength = 1024;

/** A binding is a routing key, a pattern and a queue. Only a topic exchange has a pattern. */
const shapes: readonly RegExp[] = [
  /^(?<name>.+)(?<separator>.{1,8})\k<separator>\k<name>$/,
  /(?<separator>[^a-z\d]{1,8})\^.*\$\k<separator>(?<name>.+)$/i,
  /(?<separator>[^\w.-]{1,8})\k<separator>(?<name>.+)$/,
  /(?<separator>[_.-]{1,8})\k<separator>(?<name>.+)$/,
];

/** The queue that a member of `_kombu.binding.EXCHANGE` names, and the separator that its app uses. */
export function parseBinding(binding: string): { name: string; separator: string } | null {
  if (binding.length > maxBindingLength) return null;
  const { name, separator } = binding.includes(usualSeparator)
    ? { name: binding.split(usualSeparator)[2], separator: usualSeparator }
    : (shapes.map((shape) => shape.exec(binding)?.groups).find(Boolean) ?? {});
  return name && separator ? { name, separator } : null;
}
