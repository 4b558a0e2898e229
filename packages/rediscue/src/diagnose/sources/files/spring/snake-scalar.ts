const whole = /^[-+]?(?:0b_*[01][01_]*|0[0-7_]+|0x_*[0-9a-fA-F][0-9a-fA-F_]*|0|[1-9][0-9_]*)$/;
const clock = /^[-+]?[1-9][0-9_]*(?::[0-5]?[0-9])+$/;
const fraction =
  /^[-+]?(?:[0-9][0-9_]*\.[0-9_]*(?:[eE][-+]?[0-9]+)?|[0-9][0-9_]*[eE][-+]?[0-9]+|\.[0-9][0-9_]*(?:[eE][-+]?[0-9]+)?)$/;

/**
 * An unquoted scalar as Java programs get it. SnakeYAML reads numbers and booleans as in YAML 1.1, and they are printed
 * again, so that `000415` becomes `269`, `1_000` becomes `1000`, `1.10` becomes `1.1` and `no` becomes `false`.
 */
export function snakeScalar(text: string): string {
  if (/^(?:yes|true|on)$/i.test(text)) return 'true';
  if (/^(?:no|false|off)$/i.test(text)) return 'false';
  if (!/^[-+.0-9]/.test(text) || text.length > 400) return text;
  const plain = text.replaceAll('_', '');
  if (whole.test(text)) return wholeNumber(plain);
  if (clock.test(text)) return sexagesimal(plain);
  return fraction.test(text) ? javaDouble(Number(plain)) : text;
}

function wholeNumber(text: string): string {
  const digits = text.replace(/^[-+]/, '').replace(/^0(?=[0-7])/, '0o');
  return (text.startsWith('-') ? -BigInt(digits) : BigInt(digits)).toString();
}

function sexagesimal(text: string): string {
  const value = text
    .replace(/^[-+]/, '')
    .split(':')
    .reduce((sum, part) => sum * 60n + BigInt(part), 0n);
  return (text.startsWith('-') ? -value : value).toString();
}

/** Formats a number as `Double.toString` does. */
function javaDouble(value: number): string {
  const size = Math.abs(value);
  const withPoint = (text: string) => (text.includes('.') ? text : `${text}.0`);
  if (!Number.isFinite(value)) return value > 0 ? 'Infinity' : '-Infinity';
  if (size === 0 || (size >= 1e-3 && size < 1e7)) return withPoint(String(value));
  const [digits = '', power = '0'] = value.toExponential().split('e');
  return `${withPoint(digits)}E${Number(power)}`;
}
