/**
 * The README for the published package, which has no `docs/`. Links and pictures lead to the tag of this version on
 * GitHub. Without `repository`, which the release workflow sets, pictures are left out and links become file names.
 */
export function packedReadme(text, { version, repository }) {
  const home = /^git\+(https:\/\/.+)\.git$/.exec(repository?.url ?? '')?.[1];
  const withTarget = (whole, mark, label, path) => {
    if (/^(\w+:|#)/.test(path)) return whole;
    if (home !== undefined) return `${mark}[${label}](${home}/${mark ? 'raw' : 'blob'}/v${version}/${path})`;
    return mark ? '' : `${label} (\`${path.replace(/#.*/, '')}\`)`;
  };
  const linked = text.replace(/(!?)\[([^\]]*)\]\(([^)\s]+)\)/g, withTarget).replace(/\n{3,}/g, '\n\n');
  return home === undefined ? `${linked}\nThe files that this page names are in the repository of Rediscue.\n` : linked;
}
