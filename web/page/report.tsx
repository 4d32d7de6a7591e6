import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { linkTo, type Position, positionIn } from './link';
import { Mark, Overview } from './overview';
import { Run } from './run';
import type {
  Card as CardView,
  CardRow,
  GuaranteesView,
  Section as SectionView,
  TableView,
  View,
} from '../../src/report/html/view';

/** Keys for the previous and the next step. */
const STEPS: { readonly [key: string]: number } = { ArrowLeft: -1, k: -1, ArrowRight: 1, j: 1 };

const lastOf = ({ runs }: CardView): number => Math.max(0, ...runs.map(({ moments }) => moments.length - 1));

/** Reads the position from the address, and changes it by keys. */
function usePosition(cards: readonly CardView[]): Position | undefined {
  const [position, setPosition] = useState(() => positionIn(location.hash));
  useEffect(() => {
    const follow = (): void => setPosition(positionIn(location.hash));
    addEventListener('hashchange', follow);
    return () => removeEventListener('hashchange', follow);
  }, []);
  useEffect(() => {
    const step = (event: KeyboardEvent): void => {
      const by = STEPS[event.key];
      const isTyping = event.target instanceof HTMLElement && event.target.matches('textarea, input, select');
      if (by === undefined || isTyping || event.ctrlKey || event.metaKey || event.altKey) return;
      const card = cards.find(({ id }) => id === position?.card) ?? cards.find(({ runs }) => runs.length > 0);
      if (card === undefined) return;
      const from = position?.card === card.id ? Math.min(position.moment, lastOf(card)) : lastOf(card);
      event.preventDefault();
      location.replace(linkTo({ card: card.id, moment: Math.min(Math.max(from + by, 0), lastOf(card)) }));
    };
    addEventListener('keydown', step);
    return () => removeEventListener('keydown', step);
  }, [cards, position]);
  return position;
}

export function Report({ view }: { readonly view: View }): JSX.Element {
  const { title, tone, result, remarks, overview = [], sections } = view;
  const cards = sections.flatMap((section) => section.cards);
  const position = usePosition(cards);
  const hasRuns = cards.some(({ runs }) => runs.length > 0);
  return (
    <>
      <header>
        <h1>{title}</h1>
        <p class={`result ${tone}`}>{result}</p>
        {hasRuns && (
          <p class="keys">
            <kbd>←</kbd> <kbd>→</kbd> step through a run; each step is a link.
          </p>
        )}
      </header>
      {overview.length > 0 && <Overview rows={overview} />}
      {sections.map((section) => (
        <Section key={section.id ?? section.title} section={section} position={position} />
      ))}
      <footer>
        {remarks.map((remark) => (
          <p key={remark}>{remark}</p>
        ))}
      </footer>
    </>
  );
}

const Section = ({
  section,
  position,
}: {
  readonly section: SectionView;
  readonly position: Position | undefined;
}): JSX.Element => (
  <section class="set" id={section.id}>
    <h2>
      {section.title}
      {section.status !== undefined && <span class={`status ${section.tone}`}>{section.status}</span>}
      {section.what !== '' && <small>{section.what}</small>}
      {section.place !== undefined && <small class="place">{section.place}</small>}
    </h2>
    {section.guarantees !== undefined && <Guarantees guarantees={section.guarantees} />}
    {section.cards.map((card) => (
      <Card key={card.id} card={card} at={position?.card === card.id ? position.moment : undefined} />
    ))}
    {section.table !== undefined && <Table table={section.table} />}
    {section.remarks.length > 0 && (
      <ul class="remarks">
        {section.remarks.map((each) => (
          <li key={each}>{each}</li>
        ))}
      </ul>
    )}
  </section>
);

const Guarantees = ({ guarantees: { lines, notes } }: { readonly guarantees: GuaranteesView }): JSX.Element => (
  <div class="guarantees">
    <dl>
      {lines.map((line) => (
        <div key={line.text}>
          <dt>
            <Mark line={line} />
            {line.topic}
          </dt>
          <dd>{line.text}</dd>
        </div>
      ))}
    </dl>
    {notes.map((note) => (
      <p key={note} class="remarks">
        {note}
      </p>
    ))}
  </div>
);

const Table = ({ table }: { readonly table: TableView }): JSX.Element => (
  <table class="prose">
    <caption>{table.legend}</caption>
    <thead>
      <tr>
        {table.heading.map((title) => (
          <th key={title} scope="col">
            {title}
          </th>
        ))}
      </tr>
    </thead>
    <tbody>
      {table.rows.map(({ tone, cells: [title, ...cells] }) => (
        <tr key={title} class={tone}>
          <th scope="row">{title}</th>
          {cells.map((cell) => (
            <td key={cell}>{cell}</td>
          ))}
        </tr>
      ))}
    </tbody>
  </table>
);

/** @param at the step in the address. By default the last one is shown, where the guarantee breaks */
const Card = ({ card, at }: { readonly card: CardView; readonly at: number | undefined }): JSX.Element => {
  const { id, tone, title, rows, runs, more, isFolded } = card;
  const shown = (
    <div class="runs">
      {runs.map((run) => (
        <Run key={run.title} run={run} card={id} at={at ?? lastOf(card)} isBesideAnother={runs.length > 1} />
      ))}
    </div>
  );
  return (
    <article class={tone} id={id}>
      <h3>{title}</h3>
      <Rows rows={rows} />
      {isFolded && runs.length > 0 ? (
        <details open={at !== undefined}>
          <summary>show the steps</summary>
          {shown}
        </details>
      ) : (
        shown
      )}
      <Rows rows={more} />
    </article>
  );
};

const Rows = ({ rows }: { readonly rows: readonly CardRow[] }): JSX.Element => (
  <dl>
    {rows.map(({ label, lines, isCode }) => (
      <div key={`${label} ${lines[0]}`}>
        <dt>{label}</dt>
        <dd>{isCode ? <pre>{lines.join('\n')}</pre> : lines.map((line) => <p key={line}>{line}</p>)}</dd>
      </div>
    ))}
  </dl>
);
