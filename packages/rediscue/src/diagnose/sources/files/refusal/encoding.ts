import { isUtf8 } from 'node:buffer';
import { decodeText, getBOMEncoding } from '../../../../common/files/text-file.ts';
import type { Declarations, Files, FileUser, ReadingProblem } from '../reading.ts';
import { faultAt } from './refusal.ts';

type Encoding = 'utf-16' | 'not-utf-8';

interface Program extends Omit<FileUser, 'variant'> {
  /** Its files among those of the reader; left out: all. */
  files?: RegExp;
  refuses: readonly Encoding[];
  /** A setting that makes it read an encoding other than UTF-8. */
  unless?: RegExp;
}

const code = (by: string, files?: RegExp): Program => ({
  by,
  format: 'source code',
  starts: true,
  refuses: ['utf-16'],
  ...(files && { files }),
});
const application = { by: 'the application', starts: true };
const yaml = { format: 'YAML', refuses: ['not-utf-8'], files: /\.(?:ya?ml|rules)$/i } as const;

/**
 * The encodings that programs refuse, by reader. YAML may be UTF-16, and kubectl takes everything. Programs that aren't
 * listed accept other encodings, or their behaviour is unknown.
 */
const programs: Readonly<Record<string, readonly Program[]>> = {
  compose: [{ ...yaml, by: 'Docker Compose', starts: true }],
  dockerfile: [{ by: 'Docker', format: 'Dockerfile', starts: true, refuses: ['utf-16'] }],
  dotenv: [{ ...application, format: 'env file', refuses: ['utf-16'] }],
  go: [code('Go')],
  ini: [{ ...application, format: 'INI', refuses: ['utf-16'] }],
  java: [code('Java')],
  javascript: [code('Node.js', /\.[cm]?js$/)],
  json: [{ ...application, format: 'JSON', refuses: ['utf-16'] }],
  'package-scripts': [{ by: 'npm', format: 'JSON', starts: true, refuses: ['utf-16'] }],
  php: [code('PHP', /\.php$/i)],
  procfile: [{ by: 'the process manager', format: 'Procfile', starts: true, refuses: ['utf-16'] }],
  python: [
    {
      by: 'Python',
      format: 'source code',
      starts: true,
      refuses: ['utf-16', 'not-utf-8'],
      unless: /^(?:.*\n)?[ \t\f]*#.*?coding[:=]/,
    },
  ],
  ruby: [code('Ruby', /\.(?:rb|ru|rake)$/)],
  spring: [
    { ...yaml, ...application },
    { ...application, format: 'properties', refuses: ['utf-16'], files: /\.properties$/i },
  ],
  systemd: [{ by: 'systemd', format: 'unit', starts: true, refuses: ['utf-16'] }],
  terraform: [{ by: 'Terraform', format: 'HCL', starts: true, refuses: ['utf-16'] }],
  toml: [{ ...application, format: 'TOML', refuses: ['utf-16', 'not-utf-8'] }],
  yaml: [{ ...yaml, ...application }],
};

/** Files in which a reader found something, and whose own program refuses them for their encoding. */
export function encodingRefusals(reader: string, reading: Declarations, files: Files): ReadingProblem[] {
  const known = Object.hasOwn(programs, reader) ? (programs[reader] ?? []) : [];
  if (known.length === 0) return [];
  return [...variants(reading)].flatMap(([file, variant]) => {
    const program = known.find((each) => each.files?.test(file) ?? true);
    const bytes = program && files.bytes(file);
    if (!program || !bytes) return [];
    const fault: Encoding = getBOMEncoding(bytes)?.startsWith('utf-16') ? 'utf-16' : 'not-utf-8';
    if (isUtf8(bytes) || !program.refuses.includes(fault)) return [];
    const text = decodeText(bytes);
    if (fault === 'not-utf-8' && program.unless?.test(text)) return [];
    const { by, format, starts } = program;
    const { line, column } = faultAt(text, fault === 'not-utf-8' ? text.indexOf('\uFFFD') : 0, fault);
    return {
      place: { file, line, column },
      why: fault === 'utf-16' ? 'it is saved as UTF-16' : 'it is not saved as UTF-8',
      refusal: { by, format, starts, variant, fault },
    };
  });
}

/** The files in which something is declared, each with the one environment that it is for. */
function variants(reading: Declarations) {
  const { programs: started = [], variables = [], uses = [], objects = [], profiles = [], files = [] } = reading;
  const found = new Map<string, string | null>();
  const ofProfiles = profiles.flatMap((profile) => profile.uses.slice(0, 1));
  for (const { place } of [...uses, ...objects, ...ofProfiles]) found.set(place.file, null);
  for (const file of files) found.set(file, null);
  for (const { place, variant } of started) found.set(place.file, variant);
  for (const { file, variant } of variables) found.set(file, variant === 'local' ? null : variant);
  return found;
}
