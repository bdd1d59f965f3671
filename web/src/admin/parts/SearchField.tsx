import { useEffect, useRef } from "preact/hooks";

/** The pause in typing after which the server is asked. */
const DELAY_MS = 200;

export function SearchField({ label, onSearch }: { label: string; onSearch: (text: string) => void }) {
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined);
  useEffect(() => () => clearTimeout(timer.current), []);
  return (
    <input
      type="search"
      class="field"
      dir="auto"
      aria-label={label}
      placeholder={label}
      onInput={({ currentTarget: { value } }) => {
        clearTimeout(timer.current);
        timer.current = setTimeout(() => onSearch(value.trim()), DELAY_MS);
      }}
    />
  );
}
