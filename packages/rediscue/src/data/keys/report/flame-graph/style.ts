/** Everybody can distinguish orange from blue. */
export const style = `
:root { color-scheme: light dark; font: 15px/1.5 system-ui, sans-serif; --dim: light-dark(#566067, #a5afb5);
  --line: light-dark(#dfe3e5, #2c3337); --page: light-dark(#fff, #111417) }
body { max-width: 76rem; margin: 0 auto; padding: 1.5rem; background: var(--page); color: light-dark(#14191c, #eef1f2) }
h1 { font-size: 1.7rem; line-height: 1.2; margin: 0 } h2 { font-size: 1.15rem; margin: 2rem 0 .5rem }
h3 { font-size: 1rem; margin: 0; overflow-wrap: anywhere } p { margin: .2rem 0 }
header p, output, footer, small { color: var(--dim) } code { overflow-wrap: anywhere }
code, pre, .box, tbody th { font-family: ui-monospace, monospace; font-size: .87rem }
.never { --fill: light-dark(#ffc48a, #8f4a12) } .some { --fill: light-dark(#f0e2b8, #5f5530) }
.expires { --fill: light-dark(#b5d8f5, #1f4f78) }
.tools { display: flex; flex-wrap: wrap; gap: .5rem 1rem; align-items: center; margin: 1.2rem 0 .6rem }
.legend { display: flex; flex-wrap: wrap; gap: .2rem 1rem; list-style: none; padding: 0; margin: 0 auto 0 0 }
.legend li::before { content: ''; display: inline-block; width: .9em; height: .9em; margin-right: .4em;
  vertical-align: -.1em; border-radius: 2px; background: var(--fill) }
input, #all { font: inherit; padding: .3rem .6rem; border: 1px solid var(--dim); border-radius: 4px; color: inherit;
  background: var(--page) }
.row { display: flex } .box { flex: none; min-width: 0; container-type: inline-size }
.box > button { all: unset; box-sizing: border-box; width: 100%; height: 2.9rem; padding: .25rem .4rem; overflow: \
hidden;
  cursor: pointer; background: var(--fill); border: solid var(--page); border-width: 0 1px 1px 0; line-height: 1.2 }
.box b, .box span { display: block; overflow: hidden; white-space: nowrap; text-overflow: ellipsis }
.box b { font-weight: 600 } .box > button:hover { filter: brightness(1.08) }
.box > button:focus-visible { outline: 2px solid; outline-offset: -3px }
@container (max-width: 3.9rem) { .box b, .box span { visibility: hidden } .box > button { padding: 0 } }
.searching .box:not(.found) > button { opacity: .25 } [hidden] { display: none !important }
output { display: block; min-height: 3em; margin-top: .5rem; overflow-wrap: anywhere }
table { width: 100%; border-collapse: collapse; margin-top: .5rem }
th, td { padding: .35rem .8rem .35rem 0; border-top: 1px solid var(--line); text-align: right; white-space: nowrap;
  font-variant-numeric: tabular-nums } thead th { border: 0; color: var(--dim); font-weight: 400 } thead td { border: \
0 }
th:first-child { text-align: left; white-space: normal; overflow-wrap: anywhere } tbody th { font-weight: 400 }
.expiry { text-align: left; padding: 0 } .bar { width: 22% }
.bar i { display: block; min-width: 2px; height: .8rem; background: var(--fill); border-radius: 2px }
.advice { list-style: none; padding: 0; margin: 0 } .advice li { border-top: 1px solid var(--line); padding: .7rem 0 }
pre { margin: .4rem 0 0; padding: .6rem .8rem; white-space: pre-wrap; overflow-wrap: anywhere;
  background: light-dark(#f2f4f5, #1b2024); border-radius: 4px }
footer { margin-top: 2.5rem }
@media (max-width: 40rem) { body { padding: 1rem } .bar, .count { display: none } input { flex: 1 } }
`;
