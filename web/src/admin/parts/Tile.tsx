/** A large button with a description. Put several into a `<div class="admin-choice-tiles">`. */

import { useId } from "preact/hooks";
import type { Icon } from "../../ui/index.tsx";

import "./tile.css";

interface TileProps {
  icon: Icon;
  title: string;
  detail: string;
  /** Without it, the tile is disabled, and `detail` should say why. */
  onSelect: (() => void) | undefined;
}

export function Tile({ icon: TileIcon, title, detail, onSelect }: TileProps) {
  const id = useId();
  return (
    <div>
      <TileIcon />
      <button type="button" aria-describedby={id} aria-disabled={!onSelect} onClick={onSelect}>
        {title}
      </button>
      <span id={id}>{detail}</span>
    </div>
  );
}
