/**
 * A gallery of the components: run `npm run dev` and open /stories. Each `NAME.story.tsx` beside a component
 * exports its stories by name, and the fragment selects one: /stories#conversation/Timeline.
 */

import { signal } from "@preact/signals";
import { type ComponentType, render } from "preact";
import { CUSTOMER_LANGUAGES, setLanguage } from "../src/i18n/index.ts";

import "../src/ui/index.tsx";
import "./stories.css";

type Stories = Record<string, ComponentType>;

const files = import.meta.glob<Stories>("../src/**/*.story.tsx", { eager: true });
const stories = Object.entries(files).map(([path, story]) => ({
  name: path.replace(/^\.\.\/|\.story\.tsx$/g, ""),
  story,
}));
const chosen = signal(decodeURIComponent(location.hash.slice(1)));
const theme = signal("");
window.addEventListener("hashchange", () => {
  chosen.value = decodeURIComponent(location.hash.slice(1));
});

function Page() {
  const one = stories.find(({ name }) => name === chosen.value) ?? stories[0];
  document.documentElement.className = theme.value;
  return (
    <>
      <nav aria-label="Stories">
        {stories.map(({ name }) => (
          <a key={name} href={`#${name}`} aria-current={name === one?.name ? "page" : undefined}>
            {name}
          </a>
        ))}
        <select aria-label="Theme" onChange={({ currentTarget }) => (theme.value = currentTarget.value)}>
          <option value="">as the system</option>
          <option value="light">light</option>
          <option value="dark">dark</option>
        </select>
        <select
          aria-label="Language"
          onChange={({ currentTarget }) => void setLanguage([currentTarget.value], CUSTOMER_LANGUAGES)}
        >
          {CUSTOMER_LANGUAGES.map((code) => (
            <option key={code}>{code}</option>
          ))}
        </select>
      </nav>
      <main>
        {Object.entries(one?.story ?? {}).map(([name, Story]) => (
          <section key={name}>
            <h2>{name}</h2>
            <Story />
          </section>
        ))}
      </main>
    </>
  );
}

const page = document.getElementById("page");
if (page) render(<Page />, page);
