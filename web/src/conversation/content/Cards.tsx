/** A row of cards, each with a picture and actions. */

import { LinkedText } from "../text/Text.tsx";
import { Choice, keepFocus } from "./Choices.tsx";
import { PageLink, Picture } from "./Links.tsx";
import type { PartProps } from "./RichContent.tsx";

export function Cards({ content, given, pick, pictures }: PartProps) {
  return (
    <ul class="deck">
      {content.items.map(({ title, text, image, actions = [] }, at) => (
        <li key={at} class="slide">
          {pictures && <Picture url={image} />}
          <b dir="auto">{title}</b>
          {text && (
            <span class="soft" dir="auto">
              <LinkedText text={text} />
            </span>
          )}
          {actions.map(({ id = "", title = "", url }) =>
            url ? (
              <PageLink key={title} url={url} title={title} />
            ) : pick ? (
              <button key={id} type="button" class="reply" onClick={keepFocus(() => pick({ picked: [id] }))}>
                {title}
              </button>
            ) : (
              <Choice key={id} item={{ title }} isPicked={!!given?.picked?.includes(id)} />
            ),
          )}
        </li>
      ))}
    </ul>
  );
}
