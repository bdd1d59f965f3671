/** A chart of stacked bars or lines. Its table has the same figures, for keyboards and screen readers. */

import type { ComponentChildren, ComponentProps } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { Button, ListIcon } from "../../ui/index.tsx";
import { t } from "../i18n.ts";
import { formatShort, type Kind } from "../logic/format.ts";
import { labelStride, linePath, ticks } from "../logic/scales.ts";
import type { Cell, Column } from "../logic/table.ts";
import { Card } from "../parts/Card.tsx";
import { DefinitionTip } from "../parts/DefinitionTip.tsx";
import { Table, TableDownload, type TableProps } from "../parts/Table.tsx";

/** A position on the horizontal axis. */
export interface Slot {
  name: string;
  tick: string;
  isProvisional?: boolean;
}

export interface Series extends Column {
  /** Bars are stacked in the order of their series. `none` appears only in the legend and the table. */
  mark: "bar" | "line" | "none";
  /** A class that sets `--mark`. */
  color: string;
  /** One for each slot. */
  cells: Cell[];
}

interface PlotProps {
  slots: Slot[];
  series: Series[];
  kind: Kind;
  target?: number | null;
  /** The distances between labels that suit the slots. */
  strides: readonly number[];
  /** Pixels that a label needs. */
  labelWidth?: number;
}

type ChartProps = Omit<ComponentProps<typeof Card>, "children"> & PlotProps & { axis: string } & Pick<TableProps, "download">;

export function Chart({ axis, controls, download, ...props }: ChartProps) {
  const { slots, series, title, target, kind } = props;
  const [isTable, setTable] = useState(false);
  const [hovered, setHovered] = useState(-1);
  const nameOf = ({ name, isProvisional }: Slot) => (isProvisional ? `${name} (${t("chart.provisional")})` : name);
  const slot = slots[hovered];
  const toggle = (
    <Button small bare icon={ListIcon} aria-pressed={isTable} onClick={() => setTable(!isTable)}>
      {t("chart.table")}
    </Button>
  );
  const rows = slots.map((one, at) => ({
    key: String(at),
    name: nameOf(one),
    cells: series.flatMap(({ cells }) => cells[at] ?? []),
  }));
  const table = { label: title, name: axis, columns: series, rows, download };
  return (
    <Card {...props} note={slot ? nameOf(slot) : props.note} controls={[controls, toggle]}>
      {isTable ? (
        <div class="chart">
          <Table {...table} />
        </div>
      ) : (
        <div class="chart">
          <TableDownload {...table} />
          <ul class="legend">
            {series.map(({ key, title, definition, mark, color, cells }) => (
              <li key={key} class={`key-${mark} ${color}`}>
                <DefinitionTip definition={definition}>{title}</DefinitionTip> <b>{cells[hovered]?.text}</b>
              </li>
            ))}
            {target != null && <li class="key-line target">{t("target.is", { target: formatShort(target, kind) })}</li>}
          </ul>
          <Plot {...props} label={t("chart.image", { title })} onHover={setHovered} />
        </div>
      )}
    </Card>
  );
}

const HEIGHT = 184;
const MARGIN = { top: 8, right: 12, bottom: 22, left: 52 };
const MAX_BAR_WIDTH = 44;
/** Narrower slots have a dot only where there is no line. */
const MIN_DOT_SPACING = 12;

function Plot(props: PlotProps & { label: string; onHover: (slot: number) => void }) {
  const { slots, series, kind, target, strides, labelWidth = 64, label, onHover } = props;
  const box = useRef<HTMLDivElement>(null);
  const [width, setWidth] = useState(600);
  useLayoutEffect(() => {
    const observer = new ResizeObserver(([entry]) => entry && setWidth(entry.contentRect.width));
    if (box.current) observer.observe(box.current);
    return () => observer.disconnect();
  }, []);

  const bars = series.filter(({ mark }) => mark === "bar");
  const lines = series.filter(({ mark }) => mark === "line");
  const stacked = (at: number, count: number) =>
    bars.slice(0, count).reduce((sum, { cells }) => sum + (cells[at]?.value ?? 0), 0);
  const peaks = slots.map((_, at) => Math.max(stacked(at, bars.length), ...lines.map(({ cells }) => cells[at]?.value ?? 0)));
  const scale = ticks(Math.max(target ?? 0, ...peaks), kind === "decimal" ? "count" : kind);
  const [left, right, bottom] = [MARGIN.left, width - MARGIN.right, HEIGHT - MARGIN.bottom];
  const band = Math.max(0, right - left) / slots.length;
  const barWidth = Math.min(MAX_BAR_WIDTH, band * 0.72);
  const x = (at: number) => left + (at + 0.5) * band;
  const y = (value: number) => bottom - (value / (scale.at(-1) ?? 1)) * (bottom - MARGIN.top);
  const stride = labelStride(slots.length, Math.floor((right - left) / labelWidth), strides);

  const bar = ({ key, color, cells }: Series, index: number, at: number) => {
    const top = y(stacked(at, index + 1));
    const height = y(stacked(at, index)) - top;
    return (
      <Link key={key} href={cells[at]?.href}>
        <rect class={color} x={x(at) - barWidth / 2} y={top} width={barWidth} height={height} />
      </Link>
    );
  };
  const line = ({ key, color, cells }: Series) => {
    const points = cells.map(({ value }, at) => (value === null ? null : ([x(at), y(value)] as const)));
    const hasDot = (at: number) => (band >= MIN_DOT_SPACING && color !== "previous") || !(points[at - 1] || points[at + 1]);
    return (
      <g key={key} class={`trace ${color}`}>
        <path d={linePath(points)} />
        {points.map(
          (point, at) =>
            point &&
            hasDot(at) && (
              <circle
                key={at}
                class={`${cells[at]?.heat} ${slots[at]?.isProvisional ? "provisional" : ""}`}
                cx={point[0]}
                cy={point[1]}
                r={3}
              />
            ),
        )}
      </g>
    );
  };
  return (
    <div ref={box} class="plot" role="img" aria-label={label} onPointerLeave={() => onHover(-1)}>
      <svg width={width} height={HEIGHT} aria-hidden="true">
        {scale.map((value) => (
          <g key={value} class="grid">
            <path d={`M${left} ${Math.round(y(value)) + 0.5}H${right}`} />
            <text x={left - 6} y={y(value) + 4} text-anchor="end">
              {formatShort(value, kind)}
            </text>
          </g>
        ))}
        {slots.map(({ tick, isProvisional }, at) => (
          <g key={at} class={`slot ${isProvisional ? "provisional" : ""}`} onPointerEnter={() => onHover(at)}>
            <Link href={series[0]?.cells[at]?.href}>
              <rect class="band" x={x(at) - band / 2} y={MARGIN.top} width={band} height={bottom - MARGIN.top} />
            </Link>
            {bars.map((one, index) => bar(one, index, at))}
            {at % stride === 0 && (
              <text x={x(at)} y={HEIGHT - 5} text-anchor="middle">
                {tick}
              </text>
            )}
          </g>
        ))}
        {target != null && (
          <g class="trace target">
            <path d={`M${left} ${y(target)}H${right}`} />
          </g>
        )}
        {[...lines].reverse().map(line)}
      </svg>
    </div>
  );
}

function Link({ href, children }: { href: string | undefined; children: ComponentChildren }) {
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the table has the same links for the keyboard.
    <g class={href && "opens"} onClick={() => href && location.assign(href)}>
      {children}
    </g>
  );
}
