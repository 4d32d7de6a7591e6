import type { JSX } from 'preact';
import { useRef } from 'preact/hooks';

interface Props {
  readonly text: string;
  readonly onInput: (text: string) => void;
}

/** A text area with the line numbers that findings name. Its lines do not wrap, so each has one number. */
export function Editor({ text, onInput }: Props): JSX.Element {
  const numbers = useRef<HTMLPreElement>(null);
  return (
    <div class="editor">
      <pre ref={numbers} aria-hidden="true">
        {text
          .split('\n')
          .map((_, index) => index + 1)
          .join('\n')}
      </pre>
      <textarea
        aria-label="Manifests"
        spellcheck={false}
        wrap="off"
        value={text}
        onInput={({ currentTarget }) => onInput(currentTarget.value)}
        onScroll={({ currentTarget }) => numbers.current?.scrollTo(0, currentTarget.scrollTop)}
      />
    </div>
  );
}
