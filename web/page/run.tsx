import type { JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { linkTo } from './link';
import { Screen } from './screen';
import type { Lane, LaneState, Moment, RunView } from '../../src/report/html/view';

/** With more lanes than this, they are too narrow for text. */
const MOST_WIDE_LANES = 6;

interface Props {
  readonly run: RunView;
  readonly card: string;
  /** The step that is shown with its details. */
  readonly at: number;
  readonly isBesideAnother: boolean;
}

/** A run from top to bottom, with a lane for each object. */
export function Run({ run, card, at, isBesideAnother }: Props): JSX.Element {
  const { title, lanes, moments, differsFrom } = run;
  const shown = Math.min(at, moments.length - 1);
  const isNarrow = isBesideAnother || lanes.length > MOST_WIDE_LANES;
  return (
    <section class={isNarrow ? 'run narrow' : 'run'} style={{ '--lanes': String(lanes.length) }} aria-label={title}>
      <h4>{title}</h4>
      <Heads lanes={lanes} />
      <ol>
        {moments.map((moment, index) => (
          <Step
            key={index}
            moment={moment}
            before={moments[index - 1]}
            index={index}
            link={linkTo({ card, moment: index })}
            isShown={index === shown}
            differs={index === differsFrom}
          />
        ))}
      </ol>
    </section>
  );
}

const Heads = ({ lanes }: { readonly lanes: readonly Lane[] }): JSX.Element => (
  <div class="row heads" aria-hidden="true">
    <span />
    <span />
    {lanes.map(({ group, name }) => (
      <span key={name} class={group} title={`${group}: ${name}`}>
        <span>{name}</span>
      </span>
    ))}
  </div>
);

interface StepProps {
  readonly moment: Moment;
  readonly before: Moment | undefined;
  readonly index: number;
  readonly link: string;
  readonly isShown: boolean;
  readonly differs: boolean;
}

function Step({ moment, before, index, link, isShown, differs }: StepProps): JSX.Element {
  const { actor, words, changes, note, states } = moment;
  const element = useRef<HTMLLIElement>(null);
  useEffect(() => {
    if (isShown && location.hash === link) element.current?.scrollIntoView({ block: 'nearest' });
  }, [isShown, link]);
  const kind = [note === undefined ? '' : 'matters', isShown ? 'shown' : '', differs ? 'differs' : ''].join(' ').trim();
  return (
    <li ref={element} class={kind}>
      <a class="row" href={link} aria-current={isShown ? 'step' : undefined}>
        <span class="number">{index}</span>
        <span class="words">
          {actor !== undefined && <span class="actor">{actor} </span>}
          <strong>{words}</strong>
          {changes.length > 0 && <span class="changes">{changes.join('; ')}</span>}
          {note !== undefined && <span class="note">{note}</span>}
        </span>
        {states.map((state, lane) => (
          <State key={lane} state={state} before={before?.states[lane]} />
        ))}
      </a>
      {isShown && <Details moment={moment} before={before} />}
    </li>
  );
}

/** A state has its text only where it changes, and its colour below. Screen readers skip it, because the step says the same. */
const State = ({
  state: { look, word },
  before,
}: {
  readonly state: LaneState;
  readonly before: LaneState | undefined;
}): JSX.Element => (
  <span class={`state ${look}`} title={word} aria-hidden="true">
    {word === before?.word && look === before.look ? '' : <span>{breakable(word)}</span>}
  </span>
);

/** Lets a word such as `ContainerCreating` break before its second capital. */
const breakable = (word: string): (string | JSX.Element)[] =>
  word.split(/(?<=[a-z])(?=[A-Z])/).flatMap((part, at) => (at === 0 ? [part] : [<wbr key={at} />, part]));

function Details({
  moment: { screens, otherWays },
  before,
}: {
  readonly moment: Moment;
  readonly before: Moment | undefined;
}): JSX.Element {
  return (
    <div class="details">
      {screens.map((screen, index) => (
        <Screen
          key={screen.command}
          screen={screen}
          before={before?.screens.find(({ command }) => command.split(' -')[0] === screen.command.split(' -')[0])}
          isOpen={index === 0}
        />
      ))}
      {otherWays.length > 0 && (
        <details>
          <summary>other possible next steps</summary>
          <ul>
            {otherWays.map((way) => (
              <li key={way}>{way}</li>
            ))}
          </ul>
        </details>
      )}
    </div>
  );
}
