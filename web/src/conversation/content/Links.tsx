/** Links and media. Pictures from other sites are loaded only on the customer's page. */

import { FileIcon, GlobeIcon, RightIcon } from "../../ui/index.tsx";
import { safeHref } from "../text/links.ts";
import { LinkedText } from "../text/Text.tsx";
import type { PartProps } from "./RichContent.tsx";

export function Links({ content, pictures }: PartProps) {
  return (
    <div class="rich">
      {content.items.map(({ title, text, image, url, file }, at) => (
        <div key={at} class="slide">
          {pictures && <Picture url={image ?? (content.type === "media" ? url : undefined)} />}
          {url ? <PageLink url={url} title={title || host(url)} /> : <FileLabel title={title} file={file} />}
          {text && (
            <span class="soft" dir="auto">
              <LinkedText text={text} />
            </span>
          )}
        </div>
      ))}
    </div>
  );
}

const FileLabel = ({ title, file }: { title: string | undefined; file: number | undefined }) => (
  <span class="row" data-file={file}>
    <FileIcon />
    <b dir="auto">{title}</b>
  </span>
);

const host = (url: string): string => {
  const href = safeHref(url);
  return href ? new URL(href).host : url;
};

/** Anything but https stays plain text. */
export function PageLink({ url, title }: { url: string; title: string }) {
  if (!/^https:\/\//i.test(url)) return <span dir="auto">{title}</span>;
  return (
    <a class="reply" href={url} target="_blank" rel="noopener noreferrer nofollow" title={url}>
      <GlobeIcon size="small" />
      <span class="grow" dir="auto">
        {title}
      </span>
      <RightIcon mirror />
    </a>
  );
}

/** Hidden if it fails to load. */
export function Picture({ url }: { url: string | undefined }) {
  if (!url || !/^https:\/\//i.test(url)) return null;
  return (
    <img
      src={url}
      alt=""
      loading="lazy"
      referrerpolicy="no-referrer"
      onError={({ currentTarget }) => {
        currentTarget.hidden = true;
      }}
    />
  );
}
