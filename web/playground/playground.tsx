import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { Editor } from './editor';
import type { Example, Question } from './example';
import { useProver } from './prover';
import { FAIL_ON, type FailOn } from '../../src/manifest/diagnostic';
import { Report } from '../page/report';

interface Props {
  readonly examples: readonly Example[];
  /** The example in the address, or the default one. */
  readonly chosen: Example;
  readonly versions: readonly string[];
}

export function Playground({ examples, chosen, versions }: Props): JSX.Element {
  const [question, setQuestion] = useState<Question>(chosen);
  const { answer, isRunning, prove, stop } = useProver();
  useEffect(() => prove(chosen), [chosen]);
  const change = (news: Partial<Question>): void => setQuestion({ ...question, ...news });
  return (
    <>
      <h1>Prove a StatefulSet</h1>
      <p>Paste your manifests, or change the example. Nothing leaves this browser.</p>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          prove(question);
        }}
      >
        <Editor text={question.text} onInput={(text) => change({ text })} />
        <p class="buttons">
          <button type="submit">Prove</button>
          <button type="button" disabled={!isRunning} onClick={stop}>
            Stop
          </button>
          <Choice
            label="Kubernetes"
            all={versions}
            value={question.kubernetes}
            onChoice={(kubernetes) => change({ kubernetes })}
          />
          <Choice
            label="Fail on"
            all={FAIL_ON}
            value={question.failOn}
            onChoice={(failOn) => change({ failOn: failOn as FailOn })}
          />
          <output>{isRunning ? (answer && 'progress' in answer ? answer.progress : 'proving ...') : ''}</output>
        </p>
      </form>
      <details>
        <summary>{examples.length} examples, one for each broken rule</summary>
        <ul class="examples">
          {examples.map(({ id, rule, title }) => (
            <li key={id}>
              <a href={`?${id}`}>{rule}</a> {title}
            </li>
          ))}
        </ul>
      </details>
      {answer && 'refusal' in answer && (
        <p class="result bad" role="alert">
          {answer.refusal}
        </p>
      )}
      {answer && 'view' in answer && <Report view={answer.view} />}
    </>
  );
}

const Choice = ({
  label,
  all,
  value,
  onChoice,
}: {
  readonly label: string;
  readonly all: readonly string[];
  readonly value: string | undefined;
  readonly onChoice: (value: string | undefined) => void;
}): JSX.Element => (
  <label>
    {label}{' '}
    <select value={value ?? ''} onChange={({ currentTarget }) => onChoice(currentTarget.value || undefined)}>
      <option value="">default</option>
      {all.map((each) => (
        <option key={each}>{each}</option>
      ))}
    </select>
  </label>
);
