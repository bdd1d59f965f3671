/** Turns the figures of a loaded report into the columns and cells of tables and charts. */

import type { MetricCatalog, MetricInfo, ReportFigures } from "../api/index.ts";
import { inboxAddress, waitAge } from "../staff/index.ts";
import { commonTarget, heatOf } from "../staff/serviceLevel.ts";
import { type Metric, t, translatedDefinition } from "./i18n.ts";
import type { LoadedReport } from "./load.ts";
import { formatValue, type Kind } from "./logic/format.ts";
import { isBacklogMetric } from "./logic/overview.ts";
import { baseQuery, queryString } from "./logic/selection.ts";
import type { Cell, Column } from "./logic/table.ts";
import { TABS, type Tab } from "./tabs.ts";

const KINDS: Record<MetricInfo["unit"], Kind> = { count: "count", milliseconds: "duration", ratio: "ratio", number: "decimal" };

/** These rates open the conversations that they count, rather than all that they are divided by. */
const DRILL_DOWN_METRICS: Partial<Record<Metric, string>> = { abandon_rate: "abandoned", transfer_rate: "transfers" };

/** Narrows the report's query to one figure. */
type Scope = Record<string, string | undefined>;

export class View {
  readonly data: LoadedReport;
  readonly tab: Tab;
  /** The service level target, as a fraction, if all queues of the report have the same one. */
  readonly target: number | null;
  /** The scope of `data.total`. */
  readonly totalScope: Scope;
  private readonly metrics: Map<string, MetricInfo>;

  constructor(data: LoadedReport, catalog: MetricCatalog) {
    this.data = data;
    this.tab = TABS[data.selection.tab];
    this.metrics = new Map([...catalog.metrics, ...catalog.breakdowns].map((info) => [info.name, info]));
    this.target = commonTarget(data.table.rows.map((row) => this.targetOf(row)));
    this.totalScope = this.tab.tilesFromTable ? { of: data.selection.group } : {};
  }

  /** A queue's target holds only for its configured threshold. */
  targetOf({ service_level_target: percent }: { service_level_target?: number }): number | null {
    return percent === undefined || this.data.selection.threshold ? null : percent / 100;
  }

  kind(metric: Metric): Kind {
    if (isBacklogMetric(metric)) return metric === "backlog" ? "count" : "duration";
    return KINDS[this.metrics.get(metric)?.unit ?? "number"];
  }

  column(metric: Metric): Column {
    const definition = isBacklogMetric(metric)
      ? t(`defined.${metric}`)
      : translatedDefinition(metric) || this.metrics.get(metric)?.definition;
    return { key: metric, title: t(`metric.${metric}`), definition };
  }

  cell(metric: Metric, figures: ReportFigures | undefined, scope: Scope, target = this.target): Cell {
    const value = figures?.metrics[metric] ?? null;
    if (metric === "oldest_wait" && value !== null) return { value, text: waitAge(value / 1000) };
    return { ...this.linkedCell(metric, value, scope), heat: metric === "service_level" ? heatOf(value, target) : "" };
  }

  /** A value with a link to its conversations in the inbox, if it has any. */
  linkedCell(metric: Metric, value: number | null, scope: Scope): Cell {
    const kind = this.kind(metric);
    const opens = DRILL_DOWN_METRICS[metric];
    const hasConversations = value !== null && (value > 0 || (kind !== "count" && !opens));
    const label = t(`metric.${metric}`);
    const query = { metric: opens ?? metric, label, ...baseQuery(this.data.selection), ...scope };
    const isLinked = hasConversations && this.metrics.get(metric)?.drill_down;
    return {
      value,
      text: formatValue(value, kind),
      href: isLinked ? `${inboxAddress({ view: "all" })}&${queryString(query)}` : undefined,
    };
  }

  /** One part of a breakdown of the total. */
  partCell(breakdown: Metric, part: string, name: string): Cell {
    const label = `${t(`metric.${breakdown}`)}: ${name}`;
    return this.linkedCell(breakdown, this.data.total.breakdowns[breakdown]?.[part] ?? 0, { ...this.totalScope, part, label });
  }
}
