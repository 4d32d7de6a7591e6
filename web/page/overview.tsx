import type { JSX } from 'preact';
import type { MarkedLine, OverviewRow } from '../../src/report/html/view';

export const Mark = ({ line: { tone, mark, meaning } }: { readonly line: MarkedLine }): JSX.Element => (
  <span class={`mark result ${tone}`} role="img" aria-label={meaning} title={meaning}>
    {mark}
  </span>
);

export function Overview({ rows }: { readonly rows: readonly OverviewRow[] }): JSX.Element {
  const hasLosses = rows.some(({ losses }) => losses.length > 0);
  return (
    <table class="prose overview" aria-label="Overview">
      <thead>
        <tr>
          <th scope="col">StatefulSet</th>
          <th scope="col">result</th>
          <th scope="col">stated guarantees</th>
          {hasLosses && <th scope="col">what can be lost</th>}
        </tr>
      </thead>
      <tbody>
        {rows.map(({ section, title, units, tone, status, what, stated, losses }) => (
          <tr key={section}>
            <th scope="row">
              <a href={`#${section}`}>{title}</a>
              <small>{units}</small>
            </th>
            <td>
              <span class={`status ${tone}`}>{status}</span>
              <small>{what}</small>
            </td>
            <td>
              {stated.length === 0 && <small>none stated</small>}
              {stated.map((line) => (
                <p key={line.text} class="marked">
                  <Mark line={line} />
                  {line.text}
                </p>
              ))}
            </td>
            {hasLosses && <td>{losses.join(' ')}</td>}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
